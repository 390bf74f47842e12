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

/// <summary>Takes the contexts of successive reducer calls from <c>ReplayContextFactory.CreateSequence()</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RepeatedContextFix))]
[Shared]
public sealed class RepeatedContextFix() : SinkFix(RuleIds.RepeatedContext)
{
    private static readonly SyntaxAnnotation Unused = new();

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetOperation(sink, cancellation) is not { } reported)
            yield break;
        var all = ReducerCall.AllIn(reported.Root(), cancellation);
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
        var factory = TypeReference.At(sink.SpanStart, "Scuttlegen.Testing", "ReplayContextFactory", model);
        var index = body.ChildNodes().ToList().IndexOf(statement);
        var next = SyntaxFactory.ParseExpression($"{name}()");
        var edits = contexts.Select(context => new NodeEdit(context.Syntax, old => next.WithTriviaFrom(old)))
            .Concat(declarations.Select(MarkUnused))
            .Append(new NodeEdit(body, old => Declare(old, index, $"var {name} = {factory.Name}.CreateSequence();")).With(factory));
        yield return new Offer("Use 'CreateSequence()'", "Scuttlegen.CreateSequence", [.. edits]) { MustCompile = ["CreateSequence"] };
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
