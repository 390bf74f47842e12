using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds the <see cref="StringComparer"/> of a set or dictionary, so that its copies get the same one.</summary>
internal static class KeyComparer
{
    /// <summary>Also stands for the default comparer.</summary>
    public const string Ordinal = nameof(StringComparer.Ordinal);

    /// <summary>The name of the comparer that all values of the member have, or null if that is not known.</summary>
    public static string? Of(ISymbol member, Compilation compilation, CancellationToken cancellation)
    {
        if (member.DeclaringSyntaxReferences.IsEmpty || !CollectionCalls.HasKeys(Sharing.TypeOf(member)))
            return null;
        var names =
            from file in References.FilesWith(compilation, cancellation, member.Name, member.ContainingType.Name)
            from value in CollectionTypeChange.ValuesOf(member, file, cancellation)
            select Of(value, file, cancellation);
        return names.Distinct().ToList() is [var only] ? only : null;
    }

    /// <summary>The name of a new collection's comparer, or null if that is not known.</summary>
    public static string? Of(ExpressionSyntax value, SemanticModel model, CancellationToken cancellation)
    {
        var maker = FilledCopy.MakerOf(value, model, cancellation);
        var isNew = maker is BaseObjectCreationExpressionSyntax or CollectionExpressionSyntax
            || model.GetSymbolInfo(maker, cancellation).Symbol is IMethodSymbol { Name: "ToDictionary" or "ToHashSet" };
        if (!isNew)
            return null;
        if (!FilledCopy.HasOwnComparer(value, model, cancellation))
            return Ordinal;
        var last = maker.ChildNodes().OfType<ArgumentListSyntax>().Single().Arguments.Last();
        var comparer = model.GetSymbolInfo(last.Expression, cancellation).Symbol;
        return comparer is IPropertySymbol { ContainingType.Name: nameof(StringComparer) } ? comparer.Name : null;
    }
}
