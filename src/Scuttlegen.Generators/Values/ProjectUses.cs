using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Values;

/// <summary>A use, and the name in the source that leads to it.</summary>
/// <param name="IsDirect">Whether the name is that of the CRDT itself.</param>
internal sealed record PlacedUse(ValueUse Use, Location? Place, bool IsDirect);

/// <summary>The uses of values in one compilation, for analyzers. Each file is read when it is first needed.</summary>
internal sealed class ProjectUses
{
    private static readonly ConditionalWeakTable<Compilation, ProjectUses> Known = new();

    private readonly Compilation _compilation;
    private readonly UseFinder _finder;
    private readonly ConcurrentDictionary<SyntaxTree, List<PlacedUse>> _byFile = new();

    private ProjectUses(Compilation compilation)
    {
        _compilation = compilation;
        _finder = new UseFinder(compilation);
    }

    public IEnumerable<PlacedUse> All => _finder.Files.SelectMany(In);

    public static ProjectUses Of(Compilation compilation) => Known.GetValue(compilation, static key => new ProjectUses(key));

    public IReadOnlyList<PlacedUse> In(SyntaxTree file) => _byFile.GetOrAdd(file, Read);

    /// <summary>Whether this project, or one that it refers to, calls <c>ValueCodec.Provide</c> for the type in this way.</summary>
    public bool Provides(ITypeSymbol type, ValueRole role) =>
        ValueManifest.Of(type, _compilation).Any(entry => entry.Text == ValueManifest.TextOf(role))
        || Of(type, role).Any();

    public IEnumerable<PlacedUse> Of(ITypeSymbol type, ValueRole role) =>
        All.Where(placed => placed.Use.Role == role && SymbolEqualityComparer.Default.Equals(placed.Use.Type, type));

    private List<PlacedUse> Read(SyntaxTree file) =>
    [
        .. from same in _finder.NamesIn(file, CancellationToken.None).GroupBy(static found => found.Symbol, SymbolEqualityComparer.Default)
           let first = same.OrderBy(static found => IsInCode(found.Name)).First()
           from use in _finder.UsesOf(first.Symbol, CancellationToken.None)
           select new PlacedUse(use, first.Name.GetLocation(), Holds(first.Symbol, use.Type)),
    ];

    // The declaration of a member is a better place for a finding than ORSet<Card>.Empty.
    private static bool IsInCode(SyntaxNode name) => name.Parent is Microsoft.CodeAnalysis.CSharp.Syntax.MemberAccessExpressionSyntax;

    private bool Holds(ISymbol symbol, ITypeSymbol value) => symbol is INamedTypeSymbol crdt
        && LibraryCrdts.ValuesOf(crdt).Any(held => SymbolEqualityComparer.Default.Equals(RuntimeTypes.Of(held, _compilation), value));
}
