using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Reads the outline of a type. Returns <see langword="null"/> if generated members would only add errors.</summary>
internal static class OutlineExtractor
{
    private static readonly string[] StoreMembers = [.. Binding.OwnMembers.GeneratedMethods, "CanDispatch"];

    public static StoreOutline? OfStore(INamedTypeSymbol store, Compilation compilation, Problems problems)
    {
        if (Attributes.Find(store, Attributes.Store) is not { ConstructorArguments: [{ Value: ITypeSymbol state }] }) return null;
        if (store.TypeKind != TypeKind.Class || !IsSeenByOtherFiles(store)) return null;
        if (SymbolEqualityComparer.Default.Equals(state, store)) return null;
        if (!StoreExtractor.CanBeState(state) || !TypeNames.IsInternal(state)) return null;

        var parts = StoreExtractor.NamePartsOf(store);
        var canDerive = StoreExtractor.CanDeriveFromStore(store, state);
        var registration = canDerive && !store.IsGenericType
            ? StoreExtractor.Registration(store, string.Concat(parts), compilation)
            : RegistrationKind.None;
        var declaration = TypeNames.Declaration(store) with { Marks = CompilerMarks.Of(store) };
        return new StoreOutline(
            declaration, TypeNames.InCode(store), parts, registration, TypeNames.InCode(state), TypeNames.IsPublic(state))
        {
            CanDerive = canDerive,
            LibraryErrors = LibraryErrors.Of(state, store, compilation),
            TakenNames = StoreMembers.Where(name => store.Name == name || store.GetMembers(name).Any(ClashesInStore)).ToEquatableArray(),
        };
    }

    // Most uses of an action need no generated member, so a missing 'partial' gets no second error.
    public static ActionOutline? OfAction(INamedTypeSymbol action, string reason)
    {
        if (!CanGetMembers(action) || !IsPartial(action)) return null;
        if (ActionExtractor.HasCodec(action) || ImplementsOursExplicitly(action)) return null;

        var kind = ActionExtractor.KindOf(action, Problems.Ignored) ?? action.Name;
        var isReason = Attributes.Find(action, Attributes.Reason) is not null;
        return new ActionOutline(TypeNames.Declaration(action), TypeNames.InCode(action), kind, isReason) { Reason = reason };
    }

    public static CrdtOutline? OfCrdtState(INamedTypeSymbol state, Compilation compilation, string? reason)
    {
        if (state.TypeKind != TypeKind.Class || !CanGetMembers(state) || ImplementsOursExplicitly(state)) return null;

        var taken = state.GetMembers().Where(CrdtStateExtractor.IsGenerated).Concat(state.TypeParameters).Append(state)
            .Select(static symbol => symbol.Name)
            .ToEquatableArray();
        if (taken.Contains(CrdtTypes.DeltaName)) return null;

        var members = CrdtStateExtractor.OutlineMembers(state, compilation, out var refused);
        return new CrdtOutline(TypeNames.Declaration(state), TypeNames.InCode(state), members)
        {
            Reason = reason ?? $"'{state.Name}.{refused}' cannot be part of a [CrdtState]. Build with the analyzers to see why.",
            TakenNames = taken,
        };
    }

    public static bool IsSeenByOtherFiles(INamedTypeSymbol type) =>
        TypeNames.IsNamed(type) && !type.IsFileLocal && (type.ContainingType is null || IsSeenByOtherFiles(type.ContainingType));

    private static bool CanGetMembers(INamedTypeSymbol type) =>
        type is { TypeKind: TypeKind.Class or TypeKind.Struct, IsStatic: false, IsRefLikeType: false }
        && IsSeenByOtherFiles(type)
        && !KnownSyntax.IsNewer(type);

    private static bool IsPartial(INamedTypeSymbol type) => ActionExtractor.IsPartial(type, "type", Problems.Ignored);

    // The outline's methods for actions are generic, so they can stand beside the user's overloads.
    private static bool ClashesInStore(ISymbol member) => member switch
    {
        IMethodSymbol { Name: "OpenAsync" } open => open.Parameters is [{ Type.Name: "Func" }, { Type.Name: "CancellationToken" }],
        IMethodSymbol method => method.Arity == 1,
        _ => true,
    };

    // Only an explicit implementation has a dot within its name.
    private static bool ImplementsOursExplicitly(INamedTypeSymbol type) => type.GetMembers().Any(static member =>
        member.Name.StartsWith("Scuttlegen.", StringComparison.Ordinal)
        || member.Name.StartsWith("System.IEquatable", StringComparison.Ordinal));
}
