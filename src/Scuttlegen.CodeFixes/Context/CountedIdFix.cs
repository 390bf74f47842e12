using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Takes an id from the context, so that it stays the same wherever its update is ordered.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CountedIdFix))]
[Shared]
public sealed class CountedIdFix() : SinkFix(RuleIds.CountedId)
{
    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not ExpressionSyntax id || sink.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method)
            yield break;
        if (model.GetSymbolInfo(id, cancellation).Symbol is IParameterSymbol || IsRepeated(id, method))
            yield break;
        if (model.GetTypeInfo(id, cancellation).ConvertedType is not { } type || PredictedIds.Exist(type, model.Compilation, cancellation))
            yield break;
        if (MayBePosition(id, method, model, cancellation))
            yield break;
        var route = new ContextRoute(model.Compilation, cancellation);
        if (CallFor(type.SpecialType) is not { } call || route.NameAt(id, model) is not { } context)
            yield break;

        var limit = type.SpecialType == SpecialType.System_Int32 ? "; for more than about 1,000 items, use a Guid" : "";
        var name = DrawName.For(id, model, static _ => false);
        var edit = new NodeEdit(id, old => SyntaxFactory.ParseExpression($"{context}[\"{name}\"].{call}").WithTriviaFrom(old));
        yield return route.OfferOf(
            $"Use a random id{limit} {ReplayNote.OfReducer}", "Scuttlegen.RandomId", FixKind.NeedsChoice, [edit], method.Identifier.Text);
    }

    private static string? CallFor(SpecialType type) => type switch
    {
        SpecialType.System_Int32 => "Next()",
        SpecialType.System_Int64 => "NextInt64()",
        SpecialType.System_UInt64 => "NextUInt64()",
        SpecialType.System_String => "NewGuid().ToString()",
        _ => null,
    };

    // A member such as 'Position' or 'Rank' probably orders the items, which a random value would not do.
    private static bool MayBePosition(
        ExpressionSyntax id, MethodDeclarationSyntax method, SemanticModel model, CancellationToken cancellation)
    {
        var members = model.GetOperation(method, cancellation).Descendants()
            .Select(ItemMember.SetBy)
            .OfType<ItemMember>()
            .Where(member => Variables.Resolve(member.Value).Syntax == id)
            .ToList();
        return members.Count > 0 && !members.Exists(static member => PredictedIds.Covers(member.Name));
    }

    // A second copy would get another random value. The counter's own 'NextId + 1' is no copy.
    private static bool IsRepeated(ExpressionSyntax id, MethodDeclarationSyntax method) => method.DescendantNodes()
        .Any(other => other != id && SyntaxFactory.AreEquivalent(other, id) && other.Parent is not BinaryExpressionSyntax);
}
