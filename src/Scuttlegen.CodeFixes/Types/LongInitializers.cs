using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Moves the new initializer of a property to the next line, if the property's line would be too long.</summary>
internal static class LongInitializers
{
    // The property's type gets "ImmutableSorted" in another edit.
    private const int MaxColumns = 120 - 15;

    /// <param name="edit">The change of a value, which may be an initializer.</param>
    public static NodeEdit Wrap(NodeEdit edit)
    {
        if (edit.Node.Parent is not EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax property } initializer)
            return edit;
        var text = property.SyntaxTree.GetText();
        var line = text.Lines.GetLineFromPosition(edit.Node.SpanStart);
        if (!line.ToString().TrimStart().StartsWith(property.ToString(), StringComparison.Ordinal))
            return edit;

        var indentation = SyntaxFactory.Whitespace(Layout.IndentationOf(property) + "    ");
        var newLine = Layout.NewLineOf(property.SyntaxTree.GetRoot());
        var wrapped = NodeEdit.Of(initializer, old =>
        {
            var value = (ExpressionSyntax)edit.Change(old.Value);
            return edit.Node.SpanStart - line.Start + value.Span.Length < MaxColumns
                ? old.WithValue(value)
                : old.Update(old.EqualsToken.WithTrailingTrivia(newLine), value.WithLeadingTrivia(indentation));
        });
        return wrapped with { Usings = edit.Usings };
    }
}
