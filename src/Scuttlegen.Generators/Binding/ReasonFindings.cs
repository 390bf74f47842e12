using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Finds reasons with the same kind. <c>As&lt;T&gt;()</c> would read one as the other.</summary>
internal static class ReasonFindings
{
    /// <param name="own">The reasons of the compilation.</param>
    /// <param name="store">A store of the compilation, at which a clash between two libraries is reported.</param>
    /// <param name="compilation">The compilation.</param>
    /// <param name="report">Takes each finding, with the type that it stands at.</param>
    public static void Report(
        List<INamedTypeSymbol> own, INamedTypeSymbol? store, Compilation compilation, Action<ISymbol, Diagnostic> report)
    {
        if (own.Count == 0 && store is null) return;
        var referenced = compilation.SourceModule.ReferencedAssemblySymbols.Where(DeclaredCodecs.UsesRuntime)
            .Where(static assembly => !TypeNames.IsOfScuttlegen(assembly.Name))
            .SelectMany(static assembly => ReasonsIn(assembly.GlobalNamespace))
            .Where(reason => compilation.IsSymbolAccessibleWithin(reason, compilation.Assembly));
        var kinds = referenced.OrderBy(TypeNames.InText, StringComparer.Ordinal)
            .Concat(own.OrderBy(TypeNames.InText, StringComparer.Ordinal))
            .GroupBy(static reason => ActionExtractor.KindOf(reason, Problems.Ignored), StringComparer.Ordinal);
        foreach (var same in kinds.Where(static same => same.Key is not null))
        {
            foreach (var reason in same.Skip(1))
            {
                if ((reason.Locations[0].IsInSource ? reason : store) is not { } owner) continue;
                report(owner, Diagnostic.Create(
                    Descriptors.SharedReasonKind, owner.Locations[0], TypeNames.InText(same.First()), TypeNames.InText(reason), same.Key));
            }
        }
    }

    private static IEnumerable<INamedTypeSymbol> ReasonsIn(INamespaceOrTypeSymbol container)
    {
        if (container is INamedTypeSymbol type && Attributes.Find(type, Attributes.Reason) is not null) yield return type;
        var inner = container is INamespaceSymbol space ? space.GetMembers() : container.GetTypeMembers();
        foreach (var reason in inner.SelectMany(ReasonsIn)) yield return reason;
    }
}
