using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A member of a state or an action becomes init-only, and gets an immutable collection type. The methods that change it make copies
/// first. The fix is offered only if all uses compile afterwards, and no change is lost.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ImmutableMemberFix))]
[Shared]
public sealed class ImmutableMemberFix() : DeclarationFix("Scuttlegen.MakeImmutable", MutableActionMember, MutableStateMember)
{
    private const string MutableActionMember = "SCUT3006";
    private const string MutableStateMember = "SCUT4002";

    private protected override SyntaxToken? NameOf(SyntaxNode finding) => finding switch
    {
        PropertyDeclarationSyntax property => property.Identifier,
        VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax } field => field.Identifier,
        ParameterSyntax { Parent.Parent: RecordDeclarationSyntax } parameter => parameter.Identifier,
        _ => finding.Parent is { } parent ? NameOf(parent) : null,
    };

    private protected override async Task<Fixed?> FixAsync(
        Document document, SyntaxNode declaration, SemanticModel model, CancellationToken cancellation)
    {
        if (MemberOf(declaration, model, cancellation) is not { IsStatic: false } member)
            return null;

        var plan = new CopyPlan(model.Compilation, cancellation);
        if (!plan.IncludeWritersOf(member) || plan.Edits() is not { } copies)
            return null;
        copies.AddRange(LateAssignments.EditsFor(member, model.Compilation, cancellation));
        var frozen = copies.Count == 0
            ? await FreezeAsync(document, declaration, model, cancellation).ConfigureAwait(false)
            : await CopyAndFreezeAsync(document, declaration, copies, plan, cancellation).ConfigureAwait(false);
        var note = plan.Note;
        if (InitOnly.MayChangeFormat(member) && !note.Contains(ReplayNote.OfField))
            note += " " + ReplayNote.OfField;
        if (frozen is null)
            return null;
        var mayChangeData = copies.Count > 0 || InitOnly.MayChangeFormat(member);
        return frozen with { Title = frozen.Title + note, Kind = mayChangeData ? FixKind.NeedsChoice : frozen.Kind };
    }

    private static async Task<Fixed?> CopyAndFreezeAsync(
        Document document, SyntaxNode declaration, List<NodeEdit> copies, CopyPlan plan, CancellationToken cancellation)
    {
        var mark = new SyntaxAnnotation();
        var marking = NodeEdit.Of(declaration, old => old.ReplaceTokens(
            old.ChildTokens().Where(static token => token.IsKind(SyntaxKind.IdentifierToken)),
            (name, _) => name.WithAdditionalAnnotations(mark)));
        var solution = await EditedSolution.TryApplyAsync(document.Project, [marking, .. copies], [.. plan.Names], cancellation)
            .ConfigureAwait(false);
        if (solution?.GetDocument(document.Id) is not { } copied)
            return null;
        var (marked, model) = await FindAsync(copied, mark, cancellation).ConfigureAwait(false);
        return await FreezeAsync(copied, marked, model, cancellation).ConfigureAwait(false);
    }

    private static async Task<Fixed?> FreezeAsync(
        Document document, SyntaxNode declaration, SemanticModel model, CancellationToken cancellation)
    {
        var member = MemberOf(declaration, model, cancellation)!;
        var type = Sharing.TypeOf(member);
        List<NodeEdit> edits = InitOnly.Close(declaration) is { } closing ? [closing] : [];
        var title = $"Make '{member.Name}' init-only";
        var kind = FixKind.Safe;

        // An action may hold a mutable collection, so its setter is mended alone.
        var keepsType = edits.Count > 0 && Attributes.Has(member.ContainingType, Attributes.Action);
        if (!keepsType && !CollectionTypes.Immutable.Freezes(type))
            return null;
        if (!keepsType && CollectionTypes.Immutable.NewNameOf(type) is not null)
        {
            if (CollectionTypeChange.To(CollectionTypes.Immutable, member, model, cancellation) is not { } change)
                return null;
            title = $"Make '{member.Name}' an '{change.TypeName}'";
            var changesOrder = CollectionTypes.IsSorted(change.TypeName) && !CollectionTypes.IsSorted(type.Name);
            if (changesOrder && InsertionOrder.IsNeededBy(member, model.Compilation, cancellation))
                return null;
            if (changesOrder)
                title += " (it does not keep the order of insertion)";
            if (!IsPlainList(type) || IsOnlyInitialized(declaration))
                kind = FixKind.NeedsChoice;
            edits.AddRange(change.Edits);
            if (IsOnlyInitialized(declaration) && InitOnly.Open(declaration) is { } opening)
                edits.Add(opening);
            if (change.TypeName == "ImmutableArray" && declaration is PropertyDeclarationSyntax property && NeedsEmpty(property))
                edits.Add(NodeEdit.Of(property, StartEmpty));
        }

        if (edits.Count == 0)
            return null;

        string[] names = [member.Name, member.ContainingType.Name];
        var solution = await EditedSolution.TryApplyAsync(document.Project, edits, names, cancellation).ConfigureAwait(false);
        return solution is null ? null : new Fixed(title, kind, solution);
    }

    // Other collections get another order, comparer or first value when they become immutable.
    private static bool IsPlainList(ITypeSymbol type) => type.Name == "List" && !CollectionTypes.Immutable.ChangesArgumentsOf(type);

    // A codec could not set such a property.
    private static bool IsOnlyInitialized(SyntaxNode declaration) =>
        declaration is PropertyDeclarationSyntax { AccessorList.Accessors.Count: 1, Initializer: not null };

    private static ISymbol? MemberOf(SyntaxNode declaration, SemanticModel model, CancellationToken cancellation) =>
        model.GetDeclaredSymbol(declaration, cancellation) switch
        {
            IParameterSymbol parameter => parameter.ContainingType.GetMembers(parameter.Name).OfType<IPropertySymbol>().FirstOrDefault(),
            var member => member,
        };

    /// <summary>Where an array was <see langword="null"/>, an immutable one would be neither null nor empty.</summary>
    private static bool NeedsEmpty(PropertyDeclarationSyntax property) =>
        property is { Initializer: null, AccessorList: { } accessors, Parent: ClassDeclarationSyntax or RecordDeclarationSyntax { RawKind: (int)SyntaxKind.RecordDeclaration }, Type: not NullableTypeSyntax }
        && !property.Modifiers.Any(SyntaxKind.RequiredKeyword)
        && accessors.Accessors.All(static accessor => accessor is { Body: null, ExpressionBody: null });

    private static PropertyDeclarationSyntax StartEmpty(PropertyDeclarationSyntax property)
    {
        var ending = property.GetTrailingTrivia();
        return property
            .WithAccessorList(property.AccessorList!.WithTrailingTrivia(SyntaxFactory.Space))
            .WithInitializer(SyntaxFactory.EqualsValueClause(SyntaxFactory.Token(SyntaxKind.EqualsToken).WithTrailingTrivia(SyntaxFactory.Space), SyntaxFactory.ParseExpression("[]")))
            .WithSemicolonToken(SyntaxFactory.Token(SyntaxKind.SemicolonToken).WithTrailingTrivia(ending));
    }
}
