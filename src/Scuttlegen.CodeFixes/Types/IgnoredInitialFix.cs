using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Turns an ignored first value into the <c>Initial</c> with which the store begins.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(IgnoredInitialFix))]
[Shared]
public sealed class IgnoredInitialFix() : SinkFix(RuleIds.IgnoredInitial)
{
    private const string Title = "Begin with this value " + ReplayNote.OfInitial;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetDeclaredSymbol(sink, cancellation) is not { } member)
            yield break;
        var change = FirstStateEdits.AllIn(model.Compilation, cancellation).FirstOrDefault(each => Ignores(each, member));
        if (change is null)
            yield break;
        var isAsked = change.First.Asks(change.State);
        var edits = isAsked ? [] : change.Use(static state => state + ".Initial");
        if (!isAsked && edits.Count == 0)
            yield break;

        var initials = change.State.GetMembers("Initial");
        if (initials.IsEmpty)
        {
            if (ValueOf(member, change, model.Compilation, cancellation) is not { } value)
                yield break;
            edits.Add(change.Declare(value));
        }
        else if (initials.Contains(member, SymbolEqualityComparer.Default) && BodyOf(sink) is { } body)
        {
            var declaration = sink.FirstAncestorOrSelf<MemberDeclarationSyntax>()!;
            var attributes = string.Concat(declaration.AttributeLists.Select(static list => $"{list} "));
            edits.Add(FirstStateEdits.Replace(declaration, $"{attributes}public static {change.State.Name} Initial {body}"));
            edits.AddRange(References.To(member, model.Compilation, cancellation)
                .Select(static found => found.Use.Parent)
                .OfType<InvocationExpressionSyntax>()
                .Select(static call => NodeEdit.Of(call, static old => old.Expression.WithTriviaFrom(old))));
        }

        if (edits.Count == 0)
            yield break;
        yield return new Offer(Title, "Scuttlegen.UseInitial", FixKind.NeedsChoice, [.. edits])
        {
            MustCompile = [member.Name, change.State.Name],
        };
    }

    private static bool Ignores(FirstStateEdits change, ISymbol member)
    {
        var initials = new IgnoredInitials(change.State, change.First);
        return SymbolEqualityComparer.Default.Equals(initials.Find() ?? initials.FindInFeature(), member);
    }

    private static string? ValueOf(ISymbol member, FirstStateEdits change, Compilation compilation, CancellationToken cancellation)
    {
        if (change.First.StartOfFeature(change.State) is { } start && SymbolEqualityComparer.Default.Equals(start, member))
            return InitialValues.OfFeature(start, change.State, compilation, cancellation);

        var value = member is IMethodSymbol ? member.Name + "()" : member.Name;
        var isOwn = SymbolEqualityComparer.Default.Equals(member.ContainingType, change.State);
        return isOwn ? value : $"{change.NameInState(member.ContainingType)}.{value}";
    }

    private static string? BodyOf(SyntaxNode declaration) => declaration switch
    {
        MethodDeclarationSyntax { ExpressionBody: { } arrow } => $"{arrow};",
        MethodDeclarationSyntax { Body: { } block } => $"{{ get {block} }}",
        PropertyDeclarationSyntax { ExpressionBody: { } arrow } => $"{arrow};",
        PropertyDeclarationSyntax { Initializer: { } value } => $"{{ get; }} {value};",
        PropertyDeclarationSyntax { AccessorList: { } accessors } => accessors.ToString(),
        VariableDeclaratorSyntax { Initializer: { } value } => $"{{ get; }} {value};",
        _ => null,
    };
}
