using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads <c>[DispatchedBy]</c> and <c>[EditedBy]</c>, and makes their guards.</summary>
internal static class Rights
{
    private const string OpenAction = "global::Scuttlegen.IOpenAction";

    private static readonly string[] AccessRoles = ["None", "Reader", "Writer", "Owner"];

    /// <summary>The declarations of an action, of its base classes and of its interfaces.</summary>
    public static EquatableArray<RightModel> Of(INamedTypeSymbol action)
    {
        var types = new List<INamedTypeSymbol>(action.AllInterfaces);
        for (var part = action; part is not null; part = part.BaseType) types.Add(part);
        var rights =
            from type in types
            let attribute = TypeNames.Assembly(type).IsPlatform ? null : Attributes.Find(type, Attributes.DispatchedBy)
            where attribute is not null
            select Read(attribute, type.Name + ".DispatchedBy");
        return rights.OrderBy(static right => right.Name + right.Text, StringComparer.Ordinal).ToEquatableArray();
    }

    /// <summary>Arguments that name nobody give an empty access, which <see cref="FindFault"/> reports.</summary>
    public static RightModel Read(AttributeData attribute, string name)
    {
        var since = attribute.Named("Since") as int? ?? 1;
        if (attribute.ConstructorArguments is [{ Kind: TypedConstantKind.Enum, Value: int access }])
            return new RightModel(name, AccessRoles.ElementAtOrDefault(access) ?? "", Roles: default, since);
        var roles = attribute.Strings().OrderBy(static role => role, StringComparer.Ordinal).ToEquatableArray();
        return new RightModel(name, roles.Count == 0 || roles.Contains("") ? "" : "Writer", roles, since);
    }

    /// <summary>Why a store cannot enforce a declaration, with the way out.</summary>
    public static string? FindFault(RightModel right, ActionFacts action, StoreModel store) => right switch
    {
        { Access: "" } => "it names nobody; pass an AccessRole, or one or more roles",
        _ when right.Since < 1 || right.Since > store.Version => "its Since is not a version that the store has reached; raise the Version",
        { NeedsAccessControl: true } when store.Access is null => $"'{store.State.ShortName}' has no member of type AccessControl; add one",
        { Access: "None" or "Reader" } when !action.Supertypes.Contains(OpenAction) =>
            "only writers can dispatch an action that is no IOpenAction; use AccessRole.Writer",
        _ => null,
    };

    /// <summary>The guard of a declaration; <see langword="null"/> if the store's own check for writers does all.</summary>
    public static GuardModel? GuardOf(RightModel right, ActionFacts action, StoreModel store)
    {
        if (store.Access is not { } slice || FindFault(right, action, store) is not null) return null;
        if (!right.NeedsAccessControl && !action.Supertypes.Contains(OpenAction)) return null;

        var access = "current." + slice.Access;
        var roles = string.Concat(right.Roles.Select(role => $" || {access}.PersonOf(context).IsInRole({Defaults.Literal(role)})"));
        var isAllowed = $"{access}.RoleOf(context) >= global::Scuttlegen.AccessRole.{right.Access}"
            + (roles.Length == 0 ? "" : $" && ({access}.IsOwner(context){roles})");
        var refusal = $"({isAllowed} ? null : {Defaults.Literal(right.Name)})";
        return GuardModel.Generated($"access {right.Name} {right.Text}", slice, action.Type, refusal) with
        {
            TakesContext = true,
            Versions = VersionRange.All with { Since = right.Since },
        };
    }
}
