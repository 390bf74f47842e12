using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Adds a forgotten <c>[Reducer]</c> or <c>[Guard]</c>, and lets generated code reach the method.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnmarkedMethodFix))]
[Shared]
public sealed class UnmarkedMethodFix() : SinkFix(UnmarkedMethod)
{
    private const string UnmarkedMethod = "SCUT0049";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not MethodDeclarationSyntax method)
            yield break;
        if (model.GetDeclaredSymbol(method, cancellation) is not { Parameters: [var state, ..] } symbol)
            yield break;

        var role = SymbolEqualityComparer.Default.Equals(symbol.ReturnType, state.Type) ? "Reducer" : "Guard";
        var attribute = TypeReference.At(method.SpanStart, "Scuttlegen", role + "Attribute", model);
        var mark = NodeEdit.Of(method, old => AttributeMark.Add(Visibility.AtLeastInternal(old, symbol), attribute.Name));
        yield return new Offer(
            $"Add [{role}] (changes how old logs replay, unless you set 'Since')",
            "Scuttlegen.MarkMethod",
            FixKind.NeedsChoice,
            [mark.With(attribute), .. Visibility.MakeInternal(symbol.ContainingType, cancellation)]);
    }
}
