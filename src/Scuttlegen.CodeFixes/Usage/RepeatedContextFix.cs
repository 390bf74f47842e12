using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Takes the contexts of successive reducer calls from <c>CreateSequence()</c>, or gives a second peer its own source.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RepeatedContextFix))]
[Shared]
public sealed class RepeatedContextFix() : SinkFix(RuleIds.RepeatedContext)
{
    private static readonly SyntaxAnnotation Unused = new();

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetOperation(sink, cancellation) is not { } reported)
            return [];

        var all = ReducerCall.AllIn(reported.Root(), cancellation);
        var merged = MergedCalls.AllIn(reported.Root(), all).Where(pair => pair.Later.Call == reported).ToList();
        return merged.Count > 0 ? OfferSource(merged) : OfferSequence(reported, all, model, cancellation);
    }

    private static IEnumerable<Offer> OfferSource(List<MergedCalls> merged)
    {
        var later = merged[0].Later;
        var factories = later.Call.Root().Descendants().OfType<IInvocationOperation>().Where(DefaultContexts.IsFactory).ToList();
        var position = factories.IndexOf(later.Factory);
        var isShared = merged.Exists(pair => pair.Earlier.Factory == later.Factory);
        if (position < 0 || isShared)
            yield break;

        // The default source has the number 1.
        var taken = factories.SelectMany(static factory => factory.Syntax.DescendantTokens()).Select(static token => token.Value).ToList();
        var number = Math.Max(2, position + 1);
        while (taken.Contains(number))
            number++;

        var arguments = SyntaxFactory.ParseArgumentList($"(new() {{ Source = new(default, {number}) }})");
        var edit = new NodeEdit(((InvocationExpressionSyntax)later.Factory.Syntax).ArgumentList, old => arguments.WithTriviaFrom(old));
        yield return new Offer("Give this peer its own source", "Scuttlegen.OwnSource", FixKind.Safe, [edit]);
    }

    private static IEnumerable<Offer> OfferSequence(
        IOperation reported, List<ReducerCall> all, SemanticModel model, CancellationToken cancellation)
    {
        var chain = all.FindAll(call => all.Exists(other => call.Follows(other) || other.Follows(call)));

        // A test with two chains may compare their results, and then needs equal contexts in both.
        var starts = chain.Count(call => !chain.Exists(other => other != call && call.Follows(other)));
        if (starts != 1 || chain.Exists(static call => call.Context is null))
            yield break;

        var contexts = chain.ConvertAll(static call => call.Context!);
        var locals = contexts.OfType<ILocalReferenceOperation>().Select(static use => use.Local).ToList();
        if (locals.SelectMany(local => Locals.UsesOf(local, reported)).Except(contexts).Any())
            yield break;
        var declarations = locals.ConvertAll(local => local.DeclaringSyntaxReferences[0].GetSyntax(cancellation).Parent!.Parent!);
        var first = contexts.Select(static context => context.Syntax).Concat(declarations).OrderBy(static node => node.SpanStart).First();
        if (first.AncestorsAndSelf().LastOrDefault(IsStatementOfBody) is not { Parent: { } body } statement)
            yield break;

        var name = body.DescendantTokens().Any(static token => token.Text == "next") ? "nextContext" : "next";
        var factory = TypeReference.At(reported.Syntax.SpanStart, "Scuttlegen.Testing", "ReplayContextFactory", model);
        var index = body.ChildNodes().ToList().IndexOf(statement);
        var next = SyntaxFactory.ParseExpression($"{name}()");
        var edits = contexts.Select(context => new NodeEdit(context.Syntax, old => next.WithTriviaFrom(old)))
            .Concat(declarations.Select(MarkUnused))
            .Append(new NodeEdit(body, old => Declare(old, index, $"var {name} = {factory.Name}.CreateSequence();")).With(factory));
        yield return new Offer(
            "Use 'CreateSequence()'", "Scuttlegen.CreateSequence", FixKind.Safe, [.. edits])
        { MustCompile = ["CreateSequence"] };
    }

    // A local function among top-level statements has a body of its own.
    private static bool IsStatementOfBody(SyntaxNode node) =>
        node is GlobalStatementSyntax { Statement: not LocalFunctionStatementSyntax } or { Parent: BlockSyntax };

    private static NodeEdit MarkUnused(SyntaxNode declaration) =>
        new(declaration.Parent as GlobalStatementSyntax ?? declaration, static old => old.WithAdditionalAnnotations(Unused));

    private static SyntaxNode Declare(SyntaxNode body, int index, string code)
    {
        var first = body.ChildNodes().ElementAt(index);
        var statement = SyntaxFactory.ParseStatement(code + Layout.NewLineOf(body)).WithLeadingTrivia(first.GetLeadingTrivia());
        SyntaxNode added = first is GlobalStatementSyntax ? SyntaxFactory.GlobalStatement(statement) : statement;
        var changed = body.ReplaceNode(first, [added, first.WithLeadingTrivia(Layout.IndentationOf(first))]);
        return changed.RemoveNodes(changed.GetAnnotatedNodes(Unused), SyntaxRemoveOptions.KeepDirectives)!;
    }
}
