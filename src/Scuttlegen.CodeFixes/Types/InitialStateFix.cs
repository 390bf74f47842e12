using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a store's state the <c>Initial</c> with which every replay begins.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(InitialStateFix))]
[Shared]
public sealed class InitialStateFix() : SinkFix(MissingInitialState)
{
    private const string MissingInitialState = "SCUT0009";

    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink.FirstAncestorOrSelf<TypeDeclarationSyntax>() is not { } store
            || StoreSymbols.StateOf(model.GetDeclaredSymbol(store, cancellation)) is not INamedTypeSymbol state)
        {
            yield break;
        }

        var unusable = PartsOf(state).Prepend(state)
            .SelectMany(static part => part.GetMembers("Initial"))
            .Where(static member => HasOwnType(member) && (!member.IsStatic || Visibility.IsHidden(member)))
            .SelectMany(member => Declarations.Of(member, cancellation))
            .Select(static member => NodeEdit.Of(member, AsPublicStatic))
            .ToList();
        if (unusable.Count > 0)
        {
            yield return new Offer("Make 'Initial' public and static", "Scuttlegen.AddInitial", FixKind.Safe, [.. unusable])
                { MustCompile = ["Initial"] };
            yield break;
        }

        // A state that is made of others begins as they do.
        var parts = PartsOf(state).Where(part => IsWithoutInitial(part) && IsOwn(part, model)).ToList();
        if (IsOwn(state, model) && (parts.Count == 0 || FluxorFeatures.StartOf(state, model.Compilation, cancellation) is not null))
            parts = [state];

        // A part that needs its author must not hold up the others.
        parts.RemoveAll(part => !EditsFor(part, model.Compilation, cancellation).Any());
        var edits = parts.Select(part => EditsFor(part, model.Compilation, cancellation).ToList()).ToList();
        if (edits.Count == 0)
            yield break;

        var names = string.Join(", ", parts.Select(static part => $"'{part.Name}'"));
        for (var way = 0; way < edits.Max(static ways => ways.Count); way++)
        {
            var chosen = edits.Select(ways => ways[Math.Min(way, ways.Count - 1)]);
            yield return new Offer(
                $"Add 'Initial' to {names}", "Scuttlegen.AddInitial", FixKind.Safe, [.. chosen]) { MustCompile = [parts[0].Name] };
        }
    }

    private static IEnumerable<NodeEdit> EditsFor(INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation) =>
        state.DeclaringSyntaxReferences[0].GetSyntax(cancellation) is TypeDeclarationSyntax declaration
            ? InitialValues.Of(state, compilation, cancellation)
                .Select(value => $"public static {state.Name} Initial {{ get; }} = {value};")
                .Select(initial => NodeEdit.Of(declaration, old => WithFirstMember(old, initial)))
            : [];

    private static IEnumerable<INamedTypeSymbol> PartsOf(INamedTypeSymbol state) => state.IsRecord
        ? state.InstanceConstructors.OrderByDescending(static constructor => constructor.Parameters.Length).First()
            .Parameters.Select(static parameter => parameter.Type).OfType<INamedTypeSymbol>()
        : [];

    private static bool IsOwn(INamedTypeSymbol type, SemanticModel model) =>
        type.TypeKind == TypeKind.Class
        && !type.DeclaringSyntaxReferences.IsEmpty
        && SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, model.Compilation.Assembly);

    private static bool IsWithoutInitial(INamedTypeSymbol type) =>
        !type.GetMembers("Initial").Concat(type.GetMembers("Empty")).Any(static member => member.IsStatic)
        && !type.InstanceConstructors.Any(static constructor =>
            constructor is { Parameters.IsEmpty: true, DeclaredAccessibility: Accessibility.Public or Accessibility.Internal });

    private static bool HasOwnType(ISymbol member) =>
        SymbolEqualityComparer.Default.Equals((member as IPropertySymbol)?.Type ?? (member as IFieldSymbol)?.Type, member.ContainingType);

    private static MemberDeclarationSyntax AsPublicStatic(MemberDeclarationSyntax member)
    {
        var modifiers = Modifiers.Of(member).Prepend(SyntaxKind.StaticKeyword).Distinct();
        return Visibility.Set(Modifiers.Replaced(member, modifiers), SyntaxKind.PublicKeyword);
    }

    internal static TypeDeclarationSyntax WithFirstMember(TypeDeclarationSyntax type, string declaration)
    {
        var (line, indentation) = (Layout.NewLineOf(type), Layout.IndentationOf(type));
        var hasOthers = type.Members.Count > 0;
        var member = SyntaxFactory.ParseMemberDeclaration($"{indentation}    {declaration}{line}{(hasOthers ? line.ToString() : "")}")!;
        if (!type.SemicolonToken.IsKind(SyntaxKind.SemicolonToken))
            return type.WithMembers(type.Members.Insert(0, member));

        var (open, close) = (SyntaxFactory.Token(SyntaxKind.OpenBraceToken), SyntaxFactory.Token(SyntaxKind.CloseBraceToken));
        return type
            .WithSemicolonToken(default)
            .WithOpenBraceToken(open.WithLeadingTrivia(line, indentation).WithTrailingTrivia(line))
            .WithMembers([member])
            .WithCloseBraceToken(close.WithLeadingTrivia(indentation).WithTrailingTrivia(type.SemicolonToken.TrailingTrivia));
    }
}
