using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads a <c>[GossipStore]</c> class into its model, or reports why it cannot be a store.</summary>
internal static class StoreExtractor
{
    public static StoreModel? Extract(INamedTypeSymbol store, Compilation compilation, Problems problems)
    {
        var attribute = Attributes.Find(store, Attributes.Store);
        if (!TypeNames.IsNamed(store)
            || attribute is not { ConstructorArguments.Length: 1 }
            || attribute.ConstructorArguments[0].Value is not ITypeSymbol state
            || state.TypeKind == TypeKind.Error) return null;

        var reason = FindFault(store, state)
            ?? (StateVersionOf(attribute) < 0 ? "its StateVersion is negative; versions begin with 1" : null)
            ?? (VersionOf(attribute) < 1 ? $"its Version is {VersionOf(attribute)}; versions begin with 1" : null)
            ?? (VersionOf(attribute) > VersionRange.Latest
                ? $"its Version is {VersionOf(attribute)}; the last version is {VersionRange.Latest}, so count up by 1"
                : null)
            ?? FindUnreachedVersion(attribute, "AllRulesSince")
            ?? FindUnreachedVersion(attribute, "KeepsPlacesSince")
            ?? (attribute.Named("AllMembersSince") is int whole && (whole < 0 || whole > Math.Max(StateVersionOf(attribute), 1))
                ? $"its AllMembersSince is {whole}, which is not a version that its state has reached; raise the StateVersion"
                : null);
        if (reason is not null) problems.Add(Descriptors.UnsupportedStore, store.Locations.FirstOrDefault(), store.Name, reason);
        if (!ActionExtractor.IsPartial(store, "store", problems) || reason is not null) return null;

        var name = attribute.NamedArguments.FirstOrDefault(a => a.Key == "Name").Value.Value as string ?? store.Name;
        var stateVersion = StateVersionOf(attribute);
        var stateCodec = StateExtractor.Extract(state, store, compilation, problems, stateVersion);
        var migrations = MigrationExtractor.Extract(store, state, stateVersion, compilation, problems).ToEquatableArray();
        if (stateCodec is null && stateVersion > 0)
        {
            problems.Add(
                Descriptors.UnsupportedStore, store.Locations.FirstOrDefault(), store.Name,
                $"it has a StateVersion, and its state '{TypeNames.Short(state)}' has no canonical form; "
                + "change what SCUT4001 reports, or remove StateVersion");
        }

        var identity = new IdentityExtractor(store, compilation);
        var stateIdentity = identity.Check(state);
        var slices = Slices(state, store, compilation, identity);
        var parts = NamePartsOf(store);
        var model = new StoreModel(
            TypeNames.Declaration(store) with { Marks = CompilerMarks.Of(store) },
            TypeNames.InCode(store),
            TypeNames.Escape(store.Name),
            parts,
            name,
            ActionExtractor.UnusedMemberName(store, "GossipTable"),
            TypeNames.IsPublic(store),
            Registration(store, string.Concat(parts), compilation),
            OwnMembers(store).Select(m => m.Model).ToEquatableArray(),
            DeclaresCanDispatch: store.GetMembers("CanDispatch").Any(member => !member.DeclaringSyntaxReferences.Any(IsGenerated)),
            TypeNames.Fact(state),
            StateCanBeCopied: state.IsRecord || state.IsValueType,
            InitialStates.Find(state, store, compilation),
            slices.ToEquatableArray(),
            Composition(state, store, compilation, out var canCompose).ToEquatableArray(),
            canCompose,
            AutoProperties.IsCopiedPlainly(state),
            stateIdentity,
            identity.Helpers.ToEquatableArray(),
            BroughtMembers.Of(state, store, compilation),
            stateCodec,
            VersionOf(attribute),
            stateCodec is null ? 0 : stateVersion,
            stateCodec is null ? [] : migrations,
            HasAuthority: attribute.Named("HasAuthority") is true,
            NamedOrder: attribute.Named("OrdersByClock") as bool?,
            RequiresRights: attribute.Named("RequireRights") is true,
            AllRulesSince: attribute.Named("AllRulesSince") is int first and > 0 ? first : attribute.Named("HasAuthority") is true ? 1 : 0,
            KeepsPlacesSince: attribute.Named("KeepsPlacesSince") as int? ?? 0,
            DispatchClass: TypeNames.IsInternal(store) ? DispatchClassOf(store) : null);
        if (model is { KeepsPlacesSince: > 0, Access: null })
        {
            problems.Add(
                Descriptors.UnsupportedStore, store.Locations.FirstOrDefault(), store.Name,
                "it has KeepsPlacesSince, and its state has no AccessControl to keep the places in; add one, or remove KeepsPlacesSince");
            return null;
        }

        return StoreTables.AddTo(model, StoreSymbols.SlicesOf(state, store, compilation), compilation, problems);
    }

    private static string DispatchClassOf(INamedTypeSymbol store) =>
        FormattableString.Invariant($"{store.Name}Dispatch{StableHash.Fnv1A(TypeNames.Metadata(store)):X8}");

    private static int VersionOf(AttributeData attribute) => attribute.Named("Version") is int version ? version : 1;

    private static string? FindUnreachedVersion(AttributeData attribute, string name) =>
        attribute.Named(name) is int since && (since < 0 || since > VersionOf(attribute))
            ? $"its {name} is {since}, which is not a version that it has reached; raise the Version"
            : null;

    private static int StateVersionOf(AttributeData attribute) =>
        attribute.Named("StateVersion") is int version ? version : 0;

    private static string? FindFault(INamedTypeSymbol store, ITypeSymbol state)
    {
        if (store.IsStatic) return "a static class cannot be opened; remove 'static'";
        if (store.IsAbstract) return "it is abstract; remove 'abstract'";
        if (store.IsRecord) return "it is a record, and a store has an identity rather than a value; declare it as a class";
        if (store.IsFileLocal) return "it is local to its file, and its members are generated into another; remove 'file'";
        if (Chain(store).Any(t => t.Arity > 0)) return "it is generic, or in a generic type; declare one store for each state";
        if (store.BaseType is { SpecialType: not SpecialType.System_Object } parent && !IsStoreOf(parent, state))
            return $"it derives from '{TypeNames.Short(parent)}', and its base class is Store<{TypeNames.Short(state)}>; remove the base class";
        if (store.Name is "OpenAsync" or "Dispatch" or "DispatchAsync") return "a method of that name is generated into it; give it another name";
        if (DeclaresConstructor(store)) return "it declares a constructor, and only OpenAsync may create it; remove the constructor";
        if (SymbolEqualityComparer.Default.Equals(state, store)) return "its typeof names the store itself; name its state there";
        if (!CanBeState(state))
            return $"'{TypeNames.Short(state)}' cannot be a state; name a concrete record, class or struct";
        if (HidesState(store, state))
            return $"its state '{TypeNames.Short(state)}' is less accessible than itself; give both the same accessibility";
        return null;
    }

    public static EquatableArray<string> NamePartsOf(INamedTypeSymbol store) => Chain(store).Select(t => t.Name).ToEquatableArray();

    public static bool CanDeriveFromStore(INamedTypeSymbol store, ITypeSymbol state) =>
        store is { IsStatic: false, IsRecord: false, BaseType: { } parent }
        && (parent.SpecialType == SpecialType.System_Object || IsStoreOf(parent, state));

    /// <summary>Whether the state is less accessible than its store.</summary>
    private static bool HidesState(INamedTypeSymbol store, ITypeSymbol state) =>
        !TypeNames.IsInternal(state) || (TypeNames.IsPublic(store) && !TypeNames.IsPublic(state));

    public static bool CanBeState(ITypeSymbol state) =>
        state is { IsStatic: false, IsRefLikeType: false, TypeKind: not TypeKind.Error, SpecialType: not SpecialType.System_Void }
            and not INamedTypeSymbol { IsUnboundGenericType: true };

    private static bool IsStoreOf(INamedTypeSymbol type, ITypeSymbol state) =>
        type.OriginalDefinition.Is(Attributes.Namespace, "Store`1") && SymbolEqualityComparer.Default.Equals(type.TypeArguments[0], state);

    /// <summary>The members of the user's own that bear the name of a generated method.</summary>
    public static IEnumerable<(OwnMember Model, ISymbol Symbol)> OwnMembers(INamedTypeSymbol store) =>
        from name in Binding.OwnMembers.GeneratedMethods
        from member in store.GetMembers(name)
        where !member.DeclaringSyntaxReferences.Any(IsGenerated)
        where member is not IMethodSymbol { Arity: > 1 }
        select (new OwnMember(name, member is IMethodSymbol method ? SignatureOf(method) : null), member);

    private static EquatableArray<string> SignatureOf(IMethodSymbol method) => method.Parameters
        .Select(parameter => parameter.Type switch
        {
            ITypeParameterSymbol => Binding.OwnMembers.AnyAction,
            INamedTypeSymbol { Name: "Func", TypeArguments: [var state, ITypeParameterSymbol] } =>
                $"global::System.Func<{TypeNames.InSignature(state)}, {Binding.OwnMembers.AnyAction}>",
            var type => TypeNames.InSignature(type),
        })
        .ToEquatableArray();

    private static bool DeclaresConstructor(INamedTypeSymbol store) => store.InstanceConstructors.Any(c =>
        c.DeclaringSyntaxReferences.Any(r => !IsGenerated(r) && r.GetSyntax() is ConstructorDeclarationSyntax or ClassDeclarationSyntax { ParameterList: not null }));

    // The analyzer sees the constructor that the generator made.
    private static bool IsGenerated(SyntaxReference reference) =>
        reference.SyntaxTree.FilePath.EndsWith(GossipGenerator.StoreSuffix, StringComparison.Ordinal);

    private static Stack<INamedTypeSymbol> Chain(INamedTypeSymbol type)
    {
        var chain = new Stack<INamedTypeSymbol>();
        for (var part = type; part is not null; part = part.ContainingType) chain.Push(part);
        return chain;
    }

    public static RegistrationKind Registration(INamedTypeSymbol store, string joinedName, Compilation compilation)
    {
        if (!TypeNames.IsInternal(store) || compilation.GetTypeByMetadataName("Microsoft.Extensions.DependencyInjection.IServiceCollection") is null)
            return RegistrationKind.None;

        // The user may have written a registration of their own.
        var extensions = store.ContainingNamespace.GetTypeMembers(joinedName + "ServiceCollectionExtensions", 0);
        if (extensions.Any(e => e.DeclaringSyntaxReferences.Any(r => !IsGenerated(r)))) return RegistrationKind.None;
        return TypeNames.IsPublic(store) ? RegistrationKind.Public : RegistrationKind.Internal;
    }

    private static List<SliceModel> Slices(ITypeSymbol state, INamedTypeSymbol store, Compilation compilation, IdentityExtractor identity)
    {
        return StoreSymbols.SlicesOf(state, store, compilation).OrderBy(s => s.Name, StringComparer.Ordinal).Select(property => new SliceModel(
            property.Name,
            TypeNames.Escape(property.Name),
            TypeNames.Fact(property.Type),
            property.Type is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated },
            property is { IsVirtual: false, IsOverride: false } && AutoProperties.IsAuto(property),
            Attributes.IsLocalSlice(property),
            identity.Check(property.Type))).ToList();
    }

    private static List<PartModel> Composition(ITypeSymbol state, INamedTypeSymbol store, Compilation compilation, out bool canCompose)
    {
        canCompose = false;
        if (state is not INamedTypeSymbol { IsRecord: true, IsAbstract: false } record || InitialStates.HasRequiredMember(record)) return [];
        var constructor = StoreSymbols.ComposerOf(record, store, compilation);
        canCompose = constructor is not null && constructor.Parameters.All(p => p.Name.Length > 0);
        return (constructor?.Parameters ?? [])
            .Select(p => new PartModel(
                p.Name, TypeNames.Escape(p.Name), InitialOf(p), IsOwn(p.Type), p.HasExplicitDefaultValue,
                StoreSymbols.MayBeginWithDefault(p)))
            .ToList();

        bool IsOwn(ITypeSymbol type) =>
            type.SpecialType == SpecialType.None && InitialStates.Find(type, store, compilation)?.StartsWith("default(", StringComparison.Ordinal) == false;

        // What may be null begins so.
        string? InitialOf(IParameterSymbol parameter) => parameter.Type is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated }
            ? "null"
            : InitialStates.Find(parameter.Type, store, compilation);
    }
}
