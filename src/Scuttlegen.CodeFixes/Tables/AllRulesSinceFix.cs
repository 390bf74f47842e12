using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Raises the <c>Version</c> of a store, and sets <c>AllRulesSince</c> to it. The number 1 would change the verdicts of stored updates.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(AllRulesSinceFix))]
[Shared]
public sealed class AllRulesSinceFix() : FixProvider(UncheckedValidation)
{
    private const string UncheckedValidation = "SCUT0033";
    private const string StoreProperty = "UndatedStore";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        if (!request.Diagnostic.Properties.TryGetValue(StoreProperty, out var store)) return [];
        var compilation = await request.Project.GetCompilationAsync(cancellation).ConfigureAwait(false);
        var mark = compilation?.GetSymbolsWithName(static _ => true, SymbolFilter.Type, cancellation)
            .Where(type => type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat) == store)
            .SelectMany(static type => type.GetAttributes())
            .FirstOrDefault(static attribute => attribute.Is(Attributes.Store));
        if (mark?.ApplicationSyntaxReference is not { } written) return [];
        if (await written.GetSyntaxAsync(cancellation).ConfigureAwait(false) is not AttributeSyntax { ArgumentList: { } arguments })
            return [];

        // A named constant may have other uses, so its author has to raise it.
        if (Find(arguments, "Version") is { Expression: not LiteralExpressionSyntax }) return [];
        if (request.Solution.GetDocumentId(written.SyntaxTree) is not { } file) return [];
        var root = await written.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        var next = 1 + (mark.NamedArguments.FirstOrDefault(static given => given.Key == "Version").Value.Value as int? ?? 1);
        var changed = root.ReplaceNode(arguments, With(With(arguments, "Version", next), "AllRulesSince", next));
        var title = FormattableString.Invariant($"Set Version = {next}, AllRulesSince = {next} (stored updates keep their effect)");
        return [Proposal.Of(title, nameof(AllRulesSinceFix), FixKind.NeedsChoice, Apply)];

        Solution Apply() => request.Solution.WithDocumentSyntaxRoot(file, changed);
    }

    private static AttributeArgumentSyntax? Find(AttributeArgumentListSyntax arguments, string name) =>
        arguments.Arguments.FirstOrDefault(given => given.NameEquals?.Name.Identifier.ValueText == name);

    private static AttributeArgumentListSyntax With(AttributeArgumentListSyntax arguments, string name, int value)
    {
        var number = SyntaxFactory.LiteralExpression(SyntaxKind.NumericLiteralExpression, SyntaxFactory.Literal(value));
        if (Find(arguments, name) is { Expression: var old }) return arguments.ReplaceNode(old, number.WithTriviaFrom(old));
        var option = SyntaxFactory.AttributeArgument(number).WithNameEquals(SyntaxFactory.NameEquals(name));
        return arguments.AddArguments(option.WithAdditionalAnnotations(Formatter.Annotation));
    }
}
