using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads <c>[DispatchedBy]</c> and <c>[EditedBy]</c>, and makes their guards.</summary>
internal static class Rights
{
    private const string OpenAction = "global::Scuttlegen.IOpenAction";

    private static readonly string[] AccessRoles = ["None", "Reader", "Writer", "Owner"];

    public static bool IsRight(AttributeData attribute) =>
        attribute.AttributeClass.Is("Scuttlegen.People", Attributes.DispatchedBy)
        || attribute.AttributeClass.Is(TableTypes.Namespace, "EditedByAttribute");

    /// <summary>The declarations of an action, of its base classes and of its interfaces.</summary>
    public static IEnumerable<(INamedTypeSymbol Owner, AttributeData Attribute)> DeclarationsOf(INamedTypeSymbol action) =>
        from type in action.AllInterfaces.Concat(action.WithBases())
        let attribute = TypeNames.Assembly(type).IsPlatform ? null : Attributes.Find(type, Attributes.DispatchedBy)
        where attribute is not null
        select (type, attribute);

    public static EquatableArray<RightModel> Of(INamedTypeSymbol action, Compilation compilation) => DeclarationsOf(action)
        .Select(declared => Read(declared.Attribute, declared.Owner, compilation))
        .OrderBy(static right => right.Name + right.Text, StringComparer.Ordinal).ToEquatableArray();

    /// <summary>Arguments that name nobody give an empty access, which <see cref="FindFault"/> reports.</summary>
    /// <param name="attribute">The declaration.</param>
    /// <param name="owner">The type or table that has it.</param>
    /// <param name="compilation">The compilation.</param>
    public static RightModel Read(AttributeData attribute, ISymbol owner, Compilation compilation)
    {
        var name = $"{owner.Name}.{ValidationRules.NameOf(attribute)}";
        var late = LateRights.Of(attribute, owner.OriginalDefinition, compilation);
        var since = late?.Since ?? attribute.Named("Since") as int? ?? 1;
        if (attribute.ConstructorArguments is [{ Kind: TypedConstantKind.Enum, Value: int access }])
            return new RightModel(name, AccessRoles.ElementAtOrDefault(access) ?? "", Roles: default, since, late);
        var roles = attribute.Strings().OrderBy(static role => role, StringComparer.Ordinal).ToEquatableArray();
        return new RightModel(name, roles.Count == 0 || roles.Contains("") ? "" : "Writer", roles, since, late);
    }

    /// <summary>Reports a right that Scuttlegen 0.4.0 missed, unless the store says from which version on it holds.</summary>
    public static void ReportIfKept(
        RightModel right, ActionFacts action, string owner, StoreModel store, Location? location, Problems problems)
    {
        if (right.Late is null || store.AllRulesSince > 0 || !NeedsGuard(right, action)) return;
        if (store.RequiresRights)
        {
            var fault = $"{UndatedRules.ReasonIn(store)}; {UndatedRules.AdviceFor(store)}";
            problems.Add(Descriptors.InvalidRights, location, store.Identifier, owner, fault);
        }
        else
        {
            problems.Add(UndatedRules.Describe(store, location, right.Name.Split('.')[1], owner));
        }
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
        if (store.Access is not { } slice) return null;
        if (right.Late is { } late) return store.AllRulesSince == 0 ? null : GuardOf(right, late, action, slice, store);
        if (FindFault(right, action, store) is not null || !NeedsGuard(right, action)) return null;

        var access = "current." + slice.Access;
        var roles = string.Concat(right.Roles.Select(role => $" || {access}.PersonOf(context).IsInRole({Defaults.Literal(role)})"));
        var isAllowed = $"{access}.RoleOf(context) >= global::Scuttlegen.AccessRole.{right.Access}"
            + (roles.Length == 0 ? "" : $" && ({access}.IsOwner(context){roles})");
        return Guard(right, action, slice, isAllowed, right.Since);
    }

    private static bool NeedsGuard(RightModel right, ActionFacts action) =>
        right.NeedsAccessControl || action.Supertypes.Contains(OpenAction);

    private static GuardModel GuardOf(RightModel right, LateRight late, ActionFacts action, SliceModel slice, StoreModel store)
    {
        var (access, declared) = ("current." + slice.Access, late.Type + ".Value");
        var isAllowed = $"{access}.RoleOf(context) >= {declared}.Access && ({declared}.Roles.Count == 0 || {access}.IsOwner(context)"
            + $" || global::System.Linq.Enumerable.Any({declared}.Roles, {access}.PersonOf(context).IsInRole))";
        return Guard(right, action, slice, isAllowed, Math.Max(right.Since, store.AllRulesSince));
    }

    private static GuardModel Guard(RightModel right, ActionFacts action, SliceModel slice, string isAllowed, int since)
    {
        var refusal = $"({isAllowed} ? null : {Defaults.Literal(right.Name)})";
        return GuardModel.Generated($"access {right.Name} {right.Text}", slice, action.Type, refusal) with
        {
            TakesContext = true,
            Versions = VersionRange.All with { Since = since },
        };
    }
}
