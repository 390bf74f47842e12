using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds code that knows how ids are counted, such as <c>new Deleted(1)</c>. Random ids would break it.</summary>
internal static class PredictedIds
{
    private static readonly string[] Sorts = ["OrderBy", "OrderByDescending", "ThenBy", "ThenByDescending", "MinBy", "MaxBy"];
    private static readonly string[] IdSuffixes = ["Id", "Key", "Number"];

    public static bool Exist(ITypeSymbol idType, Compilation compilation, CancellationToken cancellation) =>
        ConstantMembersOfActions(compilation, cancellation)
            .Concat(SortKeys(compilation, cancellation))
            .Any(member => IsId(member, idType));

    /// <summary>Whether <see cref="Exist"/> looks at members of this name.</summary>
    public static bool Covers(string name) => IdSuffixes.Any(suffix => name.EndsWith(suffix, StringComparison.OrdinalIgnoreCase));

    private static bool IsId(ISymbol member, ITypeSymbol idType) => Covers(member.Name)
        && SymbolEqualityComparer.Default.Equals((member as IParameterSymbol)?.Type ?? FirstState.TypeOf(member), idType);

    private static IEnumerable<ISymbol> ConstantMembersOfActions(Compilation compilation, CancellationToken cancellation) =>
        from model in References.FilesWith(compilation, cancellation, "new")
        from syntax in model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<BaseObjectCreationExpressionSyntax>()
        let creation = model.GetOperation(syntax, cancellation)
        where creation?.Type is { } type && Attributes.Has(type, Attributes.Action)
        from member in creation.Descendants().Select(MemberSetToConstant).OfType<ISymbol>()
        select member;

    private static ISymbol? MemberSetToConstant(IOperation part) => part switch
    {
        IArgumentOperation { Parent: IObjectCreationOperation, IsImplicit: false } given when IsConstant(given.Value) => given.Parameter,
        ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } given when IsConstant(given.Value) => target.Member,
        _ => null,
    };

    private static bool IsConstant(IOperation value) => Variables.Resolve(value).ConstantValue.HasValue;

    private static IEnumerable<ISymbol> SortKeys(Compilation compilation, CancellationToken cancellation) =>
        from model in References.FilesWith(compilation, cancellation, Sorts)
        from call in model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<InvocationExpressionSyntax>()
        where Sorts.Contains(call.Expression.GetLastToken().Text)
        from key in call.ArgumentList.DescendantNodes().OfType<MemberAccessExpressionSyntax>()
        let member = model.GetSymbolInfo(key, cancellation).Symbol
        where member is not null
        select member;
}
