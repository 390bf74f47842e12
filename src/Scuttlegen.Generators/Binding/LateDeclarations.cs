using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Finds what the generator did not see: marked types and methods, and data of what they hold.</summary>
internal sealed class LateDeclarations(Compilation compilation, GeneratorView view, Action<Diagnostic> report)
{
    private const string OwnProject = "in a project of its own, which this one refers to";

    private static readonly string[] Methods =
        [Attributes.Reducer, Attributes.Guard, Attributes.Verifier, Attributes.Signer, Attributes.Admission, Attributes.Upcast];

    private readonly HashSet<ISymbol> _reported = new(SymbolEqualityComparer.Default);
    private readonly UnseenAttributes _attributes = new(compilation, report);

    public void Find(CancellationToken cancellationToken) => Visit(compilation.Assembly.GlobalNamespace, cancellationToken);

    private void Visit(INamespaceOrTypeSymbol container, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var member in container.GetMembers())
        {
            if (member is INamedTypeSymbol type) VisitType(type);
            if (member is INamespaceOrTypeSymbol inner) Visit(inner, cancellationToken);
            if (member is IMethodSymbol { MethodKind: MethodKind.Ordinary, IsImplicitlyDeclared: false } method) VisitMethod(method);
        }
    }

    private void VisitType(INamedTypeSymbol type)
    {
        if (Attributes.Find(type, Attributes.Store) is { } store)
        {
            if (!IsSeen(type, store, "nothing is generated for it")) return;
            if (SeenExtractor.StateOf(type) is { } state && !CompareData(state, type, store)) CompareInitial(state, type, store);
        }
        else if ((Attributes.FindKind(type) ?? Attributes.Find(type, Attributes.CrdtState) ?? Attributes.Find(type, Attributes.Row)) is { } attribute
            && IsSeen(type, attribute, "it has no codec"))
        {
            if (!CompareData(type, type, attribute)) CompareParts(type, attribute);
        }
    }

    private bool IsSeen(INamedTypeSymbol type, AttributeData attribute, string consequence)
    {
        if (!TypeNames.IsNamed(type)) return true;
        if (view.Seen.TryGetValue(TypeNames.Metadata(type), out var declaration))
        {
            _attributes.Compare(type, declaration);
            return true;
        }

        Report(
            type, LocationOf(type, attribute), $"'{type.Name}', or its attribute,", consequence,
            $"declare '{type.Name}' by hand, with its attribute");
        return false;
    }

    private void VisitMethod(IMethodSymbol method)
    {
        if (!Methods.Any(name => Attributes.Find(method, name) is not null) || DirectCalls.IsBroken(method)) return;
        if (view.Seen.TryGetValue(SeenExtractor.NameOf(method), out var declaration))
        {
            _attributes.Compare(method, declaration);
            return;
        }

        Report(
            method, method.Locations.FirstOrDefault(), $"'{method.Name}', or a type in its signature,", "it is never called",
            $"declare '{method.Name}' and the types in its signature by hand; it may call what is generated");
    }

    /// <summary>Reports what was added to the data of an action or a state.</summary>
    /// <returns>Whether anything was.</returns>
    private bool CompareData(ITypeSymbol root, INamedTypeSymbol owner, AttributeData attribute)
    {
        var isFound = false;
        foreach (var (type, holder) in DataTypes.Of(root, compilation))
        {
            // What a late member leads to goes with it.
            if (holder is not null && _reported.Contains(holder))
            {
                isFound = true;
                continue;
            }

            var location = holder?.Locations.FirstOrDefault() ?? LocationOf(owner, attribute);
            var place = holder is null ? $"'{type.Name}'" : $"'{holder.ContainingSymbol.Name}.{holder.Name}'";
            if (!view.Seen.TryGetValue(TypeNames.Metadata(type), out var declaration))
            {
                isFound = true;
                Report(type, location, $"'{type.Name}'", $"{place} cannot be sent or compared", WayToSee(type));
                continue;
            }

            if (holder is not null && IsReportedAsUnsent(type, owner))
            {
                isFound = true;
                continue;
            }

            // One codec mends all that is added to a member's type.
            foreach (var (name, member) in LateData(type, declaration).Take(holder is null ? int.MaxValue : 1))
            {
                isFound = true;
                var first = holder is null ? "declare it by hand" : CodecAdvice.For(type);
                var second = SymbolEqualityComparer.Default.Equals(type, owner) ? "" : $", or declare '{type.Name}' {OwnProject}";
                Report(member, location, NameOf(type, member, name), $"peers neither send nor compare it in {place}", first + second, type);
            }
        }

        return isFound;
    }

    /// <summary>Whether SCUT3001 advises a codec for the type already. Editors show that rule without a build.</summary>
    private bool IsReportedAsUnsent(INamedTypeSymbol type, INamedTypeSymbol owner) =>
        Attributes.FindKind(owner) is not null && !LayoutExtractor.HasOwnCodec(type) && !type.IsAbstract
        && ObjectShape.Of(type, owner, compilation, allMembers: false).Unsent
            .Any(data => !data.IsMadeAgain && CodecAdvice.IsOutOfReach(data.Field));

    private List<(string Name, ISymbol Member)> LateData(INamedTypeSymbol type, SeenDeclaration declaration)
    {
        if (declaration.HasCodec) return [];
        var late = DataTypes.DataOf(type).Where(data => !declaration.Data.Contains(data.Name) && HoldsData(type, data.Member)).ToList();

        // A codec that came late was not used. That matters where the members do not show all.
        if (late.Count == 0 && LayoutExtractor.HasOwnCodec(type)
            && DataTypes.DataOf(type).Any(data => data.Member is IFieldSymbol { DeclaredAccessibility: Accessibility.Private }))
            late.Add((type.Name, type));
        return late;
    }

    private static string NameOf(INamedTypeSymbol type, ISymbol late, string name) =>
        SymbolEqualityComparer.Default.Equals(late, type) ? $"the codec of '{type.Name}'"
        : late is INamedTypeSymbol parent ? $"the base type '{parent.Name}' of '{type.Name}'"
        : $"'{type.Name}.{name}'";

    private bool HoldsData(INamedTypeSymbol type, ISymbol member) => member switch
    {
        IParameterSymbol parameter => IsCaptured(type, parameter),
        IFieldSymbol field => !IsStorageOfPartialProperty(type, field) && !StaysAtHome(type, field),
        INamedTypeSymbol parent =>
            !SymbolEqualityComparer.Default.Equals(parent.ContainingAssembly, compilation.Assembly) || DataTypes.DataOf(parent).Count > 0,
        _ => true,
    };

    /// <summary>Whether peers work the field out by themselves.</summary>
    private static bool StaysAtHome(INamedTypeSymbol type, IFieldSymbol field) =>
        InstanceStorage.Of(type).Fields.FirstOrDefault(f => SymbolEqualityComparer.Default.Equals(f.Symbol, field)) is { } stored
        && (stored.IsExempt
            || new Construction(constructor: null, members: [], new SourceView(type.ContainingAssembly)).MakesAgain(stored));

    /// <summary>
    /// Whether a parameter of the primary constructor is used where only a field of its own can keep it: outside of initializers and of
    /// the base type's arguments.
    /// </summary>
    private bool IsCaptured(INamedTypeSymbol type, IParameterSymbol parameter) =>
        type.DeclaringSyntaxReferences.Select(r => r.GetSyntax()).OfType<TypeDeclarationSyntax>().SelectMany(part => part.Members)
            .SelectMany(member => member.DescendantNodes(node =>
                node is not EqualsValueClauseSyntax
                || node.Parent is VariableDeclaratorSyntax { Parent.Parent: LocalDeclarationStatementSyntax }))
            .OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == parameter.Name)
            .Select(name => compilation.GetSemanticModel(name.SyntaxTree).GetSymbolInfo(name).Symbol)
            .Any(symbol => SymbolEqualityComparer.Default.Equals(symbol, parameter));

    /// <summary>Whether the field belongs to a partial property that the generator saw: its value travels through the property.</summary>
    private static bool IsStorageOfPartialProperty(INamedTypeSymbol type, IFieldSymbol field) =>
        type.GetMembers().OfType<IPropertySymbol>()
            .Where(property => property is { IsPartialDefinition: true, SetMethod: not null })
            .SelectMany(property => property.PartialImplementationPart?.DeclaringSyntaxReferences ?? [])
            .Any(part => part.GetSyntax().DescendantTokens()
                .Any(token => token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText == field.Name));

    /// <summary>
    /// Reports an action without a codec to which nothing is wrong now: the generator could not lay it out because it missed a
    /// constructor, a base type or the like.
    /// </summary>
    private void CompareParts(INamedTypeSymbol action, AttributeData attribute)
    {
        if (Attributes.Find(action, Attributes.Action) is null || ActionExtractor.HasCodec(action)
            || view.ValidTypes.Contains(TypeNames.InCode(action))
            || ActionExtractor.Extract(action, compilation, Problems.Ignored) is null) return;
        foreach (var (type, holder) in DataTypes.Of(action, compilation))
        {
            if (!view.Seen.TryGetValue(TypeNames.Metadata(type), out var declaration)
                || SeenExtractor.Parts(type) <= declaration.Parts) continue;
            Report(
                type,
                holder?.Locations.FirstOrDefault() ?? LocationOf(action, attribute),
                $"a part of '{type.Name}'",
                $"'{action.Name}' has no codec",
                holder is null
                    ? "declare by hand what the codec needs"
                    : $"{CodecAdvice.For(type)}, or declare '{type.Name}' {OwnProject}",
                type);
            return;
        }

        if (DataTypes.Of(action, compilation).FirstOrDefault(found => CrdtTypes.IsDelta(found.Type)) is var (delta, member))
            Report(delta, member?.Locations.FirstOrDefault(), $"'{delta.Name}'", $"'{action.Name}' has no codec", WayToSee(delta));
    }

    /// <summary>Reports a store whose initial state is there now, although the generator has missed it.</summary>
    private void CompareInitial(ITypeSymbol state, INamedTypeSymbol store, AttributeData attribute)
    {
        if (view.ValidTypes.Contains(TypeNames.InCode(store)) || InitialStates.Find(state, store, compilation) is null) return;
        var wasMissing = Outlines.Reasons.DeclaredIn(store)?.Contains(RuleIds.MissingInitialState) == true;
        if (!wasMissing && !MayHaveBegunWithDefaults(state, store)) return;
        var consequence = wasMissing ? $"'{store.Name}' cannot open" : $"'{store.Name}' does not begin with it";
        Report(state, LocationOf(store, attribute), $"the initial '{state.Name}'", consequence, "declare it by hand");
    }

    /// <summary>Whether the generator has used zeros and nulls, if it has missed a part of the state.</summary>
    private bool MayHaveBegunWithDefaults(ITypeSymbol state, INamedTypeSymbol store) => state.DeclaringSyntaxReferences.Length > 1
        && Findings.For(compilation).Bindings.Any(bound => bound.Store.Type == TypeNames.InCode(store) && StoreBinder.NeedsDefaults(bound));

    private static string WayToSee(INamedTypeSymbol type) => CrdtTypes.IsDelta(type)
        ? $"write its name after that of its record, as '{TypeNames.Short(type)}'"
        : $"declare '{type.Name}' by hand, or {OwnProject}";

    // The part with the attribute is the one that the user wrote.
    private static Location? LocationOf(INamedTypeSymbol type, AttributeData attribute) =>
        attribute.ApplicationSyntaxReference?.GetSyntax().FirstAncestorOrSelf<BaseTypeDeclarationSyntax>()?.Identifier.GetLocation()
        ?? type.Locations.FirstOrDefault();

    private void Report(ISymbol late, Location? location, string name, string consequence, string wayOut, ITypeSymbol? type = null)
    {
        if (!_reported.Add(late)) return;
        var adder = late is ITypeSymbol added && CrdtTypes.IsDelta(added) ? "[CrdtState]" : "Another source generator";
        var properties = type is null ? null : CodecAdvice.PropertiesOf(type, wayOut);
        report(Diagnostic.Create(Descriptors.LateDeclaration, location, properties, adder, name, consequence, wayOut));
    }
}
