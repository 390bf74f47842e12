using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeRefactorings;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Turns a dictionary in a store's root state into a table, if its values are records that begin with their key. Marks the row, rewrites
/// the uses in the project, and adds the migration of the state.
/// </summary>
[ExportCodeRefactoringProvider(LanguageNames.CSharp, Name = nameof(TableRefactoring))]
[Shared]
public sealed class TableRefactoring : CodeRefactoringProvider
{
    private const string Tables = "Scuttlegen.Tables";

    /// <inheritdoc/>
    public override async Task ComputeRefactoringsAsync(CodeRefactoringContext context)
    {
        var cancellation = context.CancellationToken;
        var root = await context.Document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false);
        var parameter = root?.FindToken(context.Span.Start).Parent?.FirstAncestorOrSelf<ParameterSyntax>();
        if (parameter is not { Parent.Parent: RecordDeclarationSyntax state, Type: GenericNameSyntax dictionary }
            || dictionary.Identifier.Text is not ("ImmutableDictionary" or "ImmutableSortedDictionary")) return;

        var model = (await context.Document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        if (model.GetDeclaredSymbol(parameter, cancellation) is not { Type: INamedTypeSymbol { TypeArguments.Length: 2 } type } member
            || FindKey(type.TypeArguments[1], cancellation) is not var (row, key)
            || !SymbolEqualityComparer.Default.Equals(key.Type, type.TypeArguments[0])
            || TableMigration.Find(state, member, model.Compilation, cancellation) is not { } migration) return;

        context.RegisterRefactoring(CodeAction.Create(
            $"Convert '{member.Name}' to a table with the key '{key.Name}'",
            stop => Task.FromResult(EditedSolution.Apply(
                context.Document.Project.Solution,
                [
                    NodeEdit.Of(dictionary, Rename) with { Usings = [Tables] },
                    NodeEdit.Of(row, Mark) with { Usings = [Tables] },
                    .. migration.Edits(),
                    .. new TableUses(member, key.Name).Edits(model.Compilation, stop).Where(edit => !migration.IsOfEarlierState(edit.Node)),
                ])),
            "Scuttlegen.ConvertToTable"));
    }

    private static (RecordDeclarationSyntax Row, IPropertySymbol Key)? FindKey(ITypeSymbol row, CancellationToken cancellation) =>
        row is INamedTypeSymbol { IsReferenceType: true, IsAbstract: false, IsGenericType: false }
        && row.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellation) is RecordDeclarationSyntax record
        && record.ParameterList?.Parameters.FirstOrDefault() is { } first
        && row.GetMembers(first.Identifier.ValueText).FirstOrDefault() is IPropertySymbol key
            ? (record, key)
            : null;

    private static GenericNameSyntax Rename(GenericNameSyntax type) =>
        type.WithIdentifier(SyntaxFactory.Identifier("Table").WithTriviaFrom(type.Identifier));

    private static TypeDeclarationSyntax Mark(TypeDeclarationSyntax row)
    {
        if (!row.Modifiers.Any(SyntaxKind.SealedKeyword)) row = Modifiers.Added(row, SyntaxKind.SealedKeyword);
        if (!row.Modifiers.Any(SyntaxKind.PartialKeyword)) row = Modifiers.Added(row, SyntaxKind.PartialKeyword);
        return TableMigration.Has(row.AttributeLists, "Row") ? row : AttributeMark.Add(row, "Row");
    }
}
