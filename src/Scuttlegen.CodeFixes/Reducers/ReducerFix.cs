using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Corrects the signature of a reducer, guard or hook: its modifiers, the order of its parameters, an unmarked action.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ReducerFix))]
[Shared]
public sealed class ReducerFix() : SinkFix("SCUT0005", "SCUT0017", "SCUT0018", "SCUT0019", "SCUT0022", "SCUT0026", "SCUT0029")
{
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is LocalFunctionStatementSyntax || sink.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method)
            yield break;
        if (model.GetDeclaredSymbol(method, cancellation) is not { } symbol)
            yield break;

        if (CorrectModifiers(method, symbol, model, cancellation) is { } modifiers)
            yield return modifiers with { MustCompile = [symbol.Name] };
        if (!ContextRoute.GetsContext(symbol))
            yield break;

        if (ParameterOrder.Correct(method, symbol, model.Compilation, cancellation) is { } order)
        {
            yield return order;
        }
        else if (sink is not ParameterSyntax && VoidReducer.Correct(method, symbol, model, cancellation) is { } result)
        {
            yield return result;
        }
        else if (sink is ParameterSyntax parameter
            && model.GetDeclaredSymbol(parameter, cancellation) is { Ordinal: 1, Type: var action }
            && !ParameterOrder.IsState(action, symbol, model.Compilation))
        {
            // The author may have meant a local action, and a gossiped one is stored and sent for good.
            var edits = ActionMark.EditsFor(action, model, cancellation).ToList();
            if (edits.Count > 0)
                yield return new Offer($"Make '{action.Name}' a gossiped action", "Scuttlegen.MarkAction", FixKind.NeedsChoice, [.. edits]);
        }
    }

    private static Offer? CorrectModifiers(
        MethodDeclarationSyntax method, IMethodSymbol symbol, SemanticModel model, CancellationToken cancellation)
    {
        const string Key = "Scuttlegen.MethodModifiers";

        // The store calls a migration from its own class.
        var isMigration = symbol.GetAttributes().Any(static data => data.AttributeClass?.Name == Attributes.StateMigration);
        List<NodeEdit> widened = isMigration ? [] : [.. Visibility.MakeInternal(symbol, cancellation)];
        if (symbol.IsStatic)
            return widened.Count == 0 ? null : new Offer($"Make '{symbol.Name}' accessible", Key, FixKind.Safe, [.. widened]);
        if (ReducerForm.UsesInstance(method, model, cancellation))
            return null;

        var makeStatic = ReducerForm.MakeStatic(method);
        if (widened.Count == 0)
            return new Offer($"Make '{symbol.Name}' static", Key, FixKind.Safe, [makeStatic]);

        var both = NodeEdit.Of(method, old => makeStatic.Change(Visibility.AtLeastInternal(old, symbol)));
        return new Offer($"Make '{symbol.Name}' static and accessible", Key, FixKind.Safe, [both, .. widened]);
    }
}
