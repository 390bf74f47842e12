using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;
using Scuttlegen.Analyzers;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Raises the <c>Version</c> of a store, and sets <c>AllRulesSince</c> or <c>KeepsPlacesSince</c> to it. The number 1 would change the
/// effect of stored updates.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(SinceVersionFix))]
[Shared]
public sealed class SinceVersionFix() : FixProvider(UncheckedValidation, RuleIds.RevokedEdit)
{
    private const string UncheckedValidation = "SCUT0033";
    private const string StoreProperty = "UndatedStore";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var compilation = await request.Project.GetCompilationAsync(cancellation).ConfigureAwait(false);
        var mark = compilation?.GetSymbolsWithName(static _ => true, SymbolFilter.Type, cancellation)
            .SelectMany(type => type.GetAttributes().Where(one => one.Is(Attributes.Store) && Concerns(request.Diagnostic, type, one)))
            .FirstOrDefault();
        if (mark?.ApplicationSyntaxReference is not { } written) return [];
        if (await written.GetSyntaxAsync(cancellation).ConfigureAwait(false) is not AttributeSyntax { ArgumentList: { } arguments })
            return [];

        // A named constant may have other uses, so its author has to raise it.
        if (Find(arguments, "Version") is { Expression: not LiteralExpressionSyntax }) return [];
        if (request.Solution.GetDocumentId(written.SyntaxTree) is not { } file) return [];
        var root = await written.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        var next = 1 + (mark.NamedArguments.FirstOrDefault(static given => given.Key == "Version").Value.Value as int? ?? 1);
        var since = request.Diagnostic.Id == UncheckedValidation ? "AllRulesSince" : "KeepsPlacesSince";
        var changed = root.ReplaceNode(arguments, With(With(arguments, "Version", next), since, next));
        var title = FormattableString.Invariant($"Set Version = {next}, {since} = {next} (stored updates keep their effect)");
        return [Proposal.Of(title, since, FixKind.NeedsChoice, Apply)];

        Solution Apply() => request.Solution.WithDocumentSyntaxRoot(file, changed);
    }

    private static bool Concerns(Diagnostic found, ISymbol store, AttributeData mark) => found.Id == UncheckedValidation
        ? found.Properties.GetValueOrDefault(StoreProperty) == store.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat)
        : found.AdditionalLocations.Contains(mark.ApplicationSyntaxReference?.GetSyntax().GetLocation());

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
