using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>
/// Finds the types that code puts into CRDTs, also through its own generic types and methods. It binds only the names that can lead to a
/// CRDT, so most files cost nothing.
/// </summary>
internal sealed class UseFinder
{
    private readonly Compilation _compilation;
    private readonly HashSet<string> _leads = new(LibraryCrdts.Names, StringComparer.Ordinal) { LibraryCrdts.Provide };

    // The names of the types of libraries that use CRDTs. Their generic types may hold one.
    private readonly List<ICollection<string>> _ofLibraries;

    // Each model has symbols of its own for local functions.
    private readonly ConcurrentDictionary<SyntaxTree, SemanticModel> _semantics = new();

    public UseFinder(Compilation compilation)
    {
        _compilation = compilation;
        _ofLibraries = [.. LibraryCrdts.UsersIn(compilation).Select(static assembly => assembly.TypeNames)];
        Files = [.. compilation.SyntaxTrees.Where(static tree => !GossipGenerator.IsGenerated(tree))];

        var generics = Files.SelectMany(static file => FileNames.Of(file).Generics).ToList();
        int known;
        do
        {
            known = _leads.Count;
            _leads.UnionWith(generics.FindAll(LeadsToCrdt).Select(static generic => generic.Name));
        }
        while (_leads.Count > known);
    }

    /// <summary>All files but those of this generator.</summary>
    public IReadOnlyList<SyntaxTree> Files { get; }

    public bool LeadsToCrdt(GenericDeclaration generic) => generic.Applied.Any(LeadsToCrdt);

    /// <summary>The names in a file that may lead to a CRDT, with their types or methods.</summary>
    public IEnumerable<(SimpleNameSyntax Name, ISymbol Symbol)> NamesIn(SyntaxTree file, CancellationToken cancellation) =>
        FileNames.Of(file).Applied.Any(LeadsToCrdt) ? NamesIn(file.GetRoot(cancellation), cancellation) : [];

    /// <summary>The uses behind one result of <see cref="NamesIn(SyntaxTree, CancellationToken)"/>.</summary>
    public IReadOnlyList<ValueUse> UsesOf(ISymbol named, CancellationToken cancellation)
    {
        var held = new HeldValues(_compilation);
        var entered = new HashSet<string>(StringComparer.Ordinal);
        var open = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        Visit(named, RuntimeTypes.NoArguments);
        return held.Uses;

        void Visit(ISymbol symbol, ImmutableDictionary<ISymbol, ITypeSymbol> outer)
        {
            if (symbol is ITypeSymbol type) held.Visit(RuntimeTypes.Of(type, outer, _compilation));
            if (symbol is IMethodSymbol { Name: LibraryCrdts.Provide, TypeArguments: [var value] } method && LibraryCrdts.Declares(method))
            {
                var role = method.Parameters.IsEmpty ? ValueRole.ProvidedItself : ValueRole.ProvidedCodec;
                held.Add(RuntimeTypes.Of(value, outer, _compilation), role);
            }

            var definition = DefinitionOf(symbol);
            if (!new SourceView(_compilation.Assembly).Shows(definition)) return;
            var arguments = ArgumentsOf(symbol, outer).ToList();
            if (!arguments.Exists(static argument => RuntimeTypes.IsKnown(argument.Value))) return;

            // Code that uses itself may do so with ever larger type arguments.
            var instance = $"{definition.Locations[0]} {string.Join(", ", arguments.Select(static argument => argument.Value))}";
            if (!entered.Add(instance) || !open.Add(definition)) return;
            foreach (var part in definition.DeclaringSyntaxReferences.Where(static part => !GossipGenerator.IsGenerated(part.SyntaxTree)))
            {
                foreach (var inner in NamesIn(part.GetSyntax(cancellation), cancellation)) Visit(inner.Symbol, outer.SetItems(arguments));
            }

            open.Remove(definition);
        }
    }

    private bool LeadsToCrdt(string name) => _leads.Contains(name) || _ofLibraries.Exists(names => names.Contains(name));

    private IEnumerable<(SimpleNameSyntax Name, ISymbol Symbol)> NamesIn(SyntaxNode code, CancellationToken cancellation)
    {
        foreach (var name in FileNames.AppliedIn(code))
        {
            if (!LeadsToCrdt(name.Identifier.ValueText) || NeedsNoCodec(name)) continue;
            var semantics = _semantics.GetOrAdd(code.SyntaxTree, tree => _compilation.GetSemanticModel(tree));

            // Arguments may use generated members, which do not exist yet. The method is then only a candidate.
            var info = semantics.GetSymbolInfo(name, cancellation);
            if ((info.Symbol ?? info.CandidateSymbols.FirstOrDefault()) is { } symbol) yield return (name, symbol);
        }
    }

    private static bool NeedsNoCodec(SimpleNameSyntax name) => name switch
    {
        // Only ValueCodec<T>.Default needs one, and not a class that derives from it.
        { Identifier.ValueText: LibraryCrdts.Codec } => name.Parent is not MemberAccessExpressionSyntax,

        // This spares the binding of the code around ORSet<string>.
        GenericNameSyntax { TypeArgumentList.Arguments: [PredefinedTypeSyntax { Keyword.Text: not "object" }] } =>
            LibraryCrdts.Names.Contains(name.Identifier.ValueText, StringComparer.Ordinal),
        _ => false,
    };

    private static ISymbol DefinitionOf(ISymbol symbol) => ((symbol as IMethodSymbol)?.ReducedFrom ?? symbol).OriginalDefinition;

    private IEnumerable<KeyValuePair<ISymbol, ITypeSymbol>> ArgumentsOf(ISymbol symbol, ImmutableDictionary<ISymbol, ITypeSymbol> outer)
    {
        for (var part = symbol; part is not null; part = part.ContainingType)
        {
            var parameters = TypeArgumentsOf(DefinitionOf(part));
            var arguments = TypeArgumentsOf(part);
            for (var i = 0; i < arguments.Length; i++) yield return new(parameters[i], RuntimeTypes.Of(arguments[i], outer, _compilation));
        }
    }

    private static ImmutableArray<ITypeSymbol> TypeArgumentsOf(ISymbol symbol) => symbol switch
    {
        IMethodSymbol method => method.TypeArguments,
        INamedTypeSymbol type => type.TypeArguments,
        _ => [],
    };
}
