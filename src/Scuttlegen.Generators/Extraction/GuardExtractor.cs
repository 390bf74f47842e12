using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads a <c>[Guard]</c> method into its model, or reports why generated code cannot call it.</summary>
internal static class GuardExtractor
{
    public static GuardModel? Extract(IMethodSymbol method, Compilation compilation, Problems problems)
    {
        if (method.IsImplicitlyDeclared) return null;
        var (reason, location) = method.ContainingType is { IsExtension: true } ? (HookExtractor.InExtensionBlock, null)
            : DirectCalls.IsBroken(method) ? default
            : FindFault(method);
        if (reason is not null) problems.Add(Descriptors.InvalidGuard, location ?? method.Locations.FirstOrDefault(), method.Name, reason);
        if (reason is not null || DirectCalls.IsBroken(method)) return null;

        var state = method.Parameters[0].Type;
        var action = (INamedTypeSymbol)method.Parameters[1].Type;
        var isWide = !HookExtractor.IsAction(action);
        var attribute = Attributes.Find(method, Attributes.Guard);
        return new GuardModel(
            "guard " + TypeNames.Metadata(method.ContainingType) + "." + method.Name,
            TypeNames.InCode(method.ContainingType) + "." + TypeNames.Escape(method.Name),
            TypeNames.Short(method.ContainingType) + "." + method.Name,
            TypeNames.Fact(state),
            AcceptsNullState: method.Parameters[0].NullableAnnotation != NullableAnnotation.NotAnnotated,
            TypeNames.InCode(action),
            isWide,
            isWide ? null : HookExtractor.KnownFacts(action, compilation),
            attribute.Named("Slice") as string,
            TakesContext: method.Parameters.Length == 3,
            ReducerExtractor.KeptDrawsOf(method),
            VersionUses.RangeOf(attribute),
            VersionUses.MayReadVersion(method),
            StateUses.ReadsOf(method),
            DirectCalls.CodeHash(method),
            TypeNames.Fact(method.ContainingType))
        {
            GivesReason = IsReason(method.ReturnType),
            ComesAlong = BroughtMembers.ComesAlong(method),
        };
    }

    public static bool IsReason(ITypeSymbol type) => type.IsReferenceType
        && (Attributes.Find(type, Attributes.Reason) is not null
            || type.AllInterfaces.Append(type).Any(static contract => contract.Is(Attributes.Namespace + ".Sync", "IReason")));

    private static (string? Reason, Location? Location) FindFault(IMethodSymbol method)
    {
        if (DirectCalls.FindFault(method, "a guard") is { Reason: not null } fault) return fault;
        if (method.Parameters.Length is < 2 or > 3)
            return ($"it has {method.Parameters.Length} parameters; a guard takes the state, the action and, if it asks for it, a ReplayContext", null);
        var attribute = Attributes.Find(method, Attributes.Guard);
        if (VersionUses.FindFault(attribute, method.Parameters[1].Type) is { } nonsense) return (nonsense, Attributes.LocationOf(attribute));
        var action = method.Parameters[1];
        if (ActionParameters.FindFault(action) is { } reason) return (reason, action.Locations.FirstOrDefault());

        if (method.Parameters.Length == 3 && !method.Parameters[2].Type.Is(Attributes.Namespace, "ReplayContext"))
            return ($"its third parameter '{method.Parameters[2].Name}' is no ReplayContext; remove it, or carry its value in the action", method.Parameters[2].Locations.FirstOrDefault());
        if (method.ReturnType.SpecialType != SpecialType.System_Boolean && !IsReason(method.ReturnType))
            return ($"it returns '{TypeNames.Short(method.ReturnType)}'; a guard returns bool, or IReason? to say why it refuses", null);
        var state = method.Parameters[0].Type;
        return state.IsRefLikeType || state.TypeKind is TypeKind.Pointer or TypeKind.FunctionPointer
            ? ($"its state '{TypeNames.Short(state)}' cannot be kept", null)
            : (null, null);
    }
}
