using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes.Rewrites;

/// <summary>The new text of a node, and a using directive that it needs.</summary>
internal sealed record Replacement(string Text, string Using = "");

/// <summary>A small change of a program, such as another spelling.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Replace">Returns <see langword="null"/> for a node that it does not concern.</param>
internal sealed record Rewrite(string Name, Func<SyntaxNode, SemanticModel, Replacement?> Replace)
{
    /// <summary>Changes some of the places in each file. A file that would get an error stays as it is.</summary>
    /// <param name="program">The program.</param>
    /// <param name="random">Chooses the places; without it, all are changed.</param>
    public async Task<Application> ApplyAsync(Application program, Random? random)
    {
        foreach (var id in program.Documents.Where(static file => file.Name != Programs.PreludePath).Select(static file => file.Id))
        {
            var file = program.Documents.Single(file => file.Id == id);
            var model = (await file.GetSemanticModelAsync(TestContext.Current.CancellationToken))!;
            if (ChangeText(model, random) is not { } text)
                continue;
            var changed = program.With(file, text);
            if (await CountErrorsAsync(changed) == await CountErrorsAsync(program))
                program = changed;
        }

        return program;
    }

    private static async Task<int> CountErrorsAsync(Application program) => (await program.FindErrorsAsync()).Count;

    private SourceText? ChangeText(SemanticModel model, Random? random)
    {
        var (changes, usings) = (new List<TextChange>(), new SortedSet<string>(StringComparer.Ordinal));
        var places = model.SyntaxTree.GetRoot()
            .DescendantNodes(static node => node is not UsingDirectiveSyntax);
        foreach (var node in places)
        {
            var isTaken = changes.Count > 0 && node.SpanStart < changes[^1].Span.End;
            if (isTaken || random?.Next(2) == 0 || Replace(node, model) is not { } replacement)
                continue;
            changes.Add(new TextChange(node.Span, replacement.Text));
            usings.Add(replacement.Using);
        }

        var old = model.SyntaxTree.GetText();
        var added = usings.Where(directive => !old.ToString().Contains(directive, StringComparison.Ordinal));
        return changes.Count == 0 ? null : SourceText.From(string.Concat(added) + old.WithChanges(changes));
    }
}
