using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes out the initial state that the generator composes, with ordinal comparers for its sorted collections.</summary>
internal static class OrdinalInitial
{
    private const string Title = "Add an 'Initial' that sorts ordinally " + ReplayNote.OfInitial;

    private static readonly SymbolDisplayFormat NameOnly = new(
        parameterOptions: SymbolDisplayParameterOptions.IncludeName,
        miscellaneousOptions: SymbolDisplayMiscellaneousOptions.EscapeKeywordIdentifiers);

    /// <param name="parameter">A parameter of the state that begins with the order of a culture.</param>
    /// <param name="model">The model of its file.</param>
    /// <param name="cancellation">Cancels the search for the store.</param>
    public static Offer? For(ParameterSyntax parameter, SemanticModel model, CancellationToken cancellation)
    {
        var state = model.GetDeclaredSymbol(parameter, cancellation)?.ContainingType;
        var change = FirstStateEdits.AllIn(model.Compilation, cancellation)
            .FirstOrDefault(one => SymbolEqualityComparer.Default.Equals(one.First.Root, state));
        if (change is null || !change.State.GetMembers("Initial").IsEmpty)
            return null;

        var sorted = InitialOrders.FindParts(change.First).ToList();
        var declaration = change.State.DeclaringSyntaxReferences[0].GetSyntax(cancellation);
        var line = $"{Layout.NewLineOf(declaration)}{Layout.IndentationOf(declaration)}        ";
        var arguments = change.First.GeneratedParts
            .Select(part => $"{line}{part.ToDisplayString(NameOnly)}: {ValueOf(part, sorted.Contains(part), change)}");
        var edit = change.Declare($"new({string.Join(",", arguments)})");
        var there = model.Compilation.GetSemanticModel(declaration.SyntaxTree);
        foreach (var part in sorted)
            edit = edit.With(ComparerType(part.Type, there, declaration));
        return new Offer(Title, "Scuttlegen.AddOrdinalInitial", FixKind.NeedsChoice, [edit]) { MustCompile = [change.State.Name] };
    }

    private static TypeReference ComparerType(ITypeSymbol collection, SemanticModel model, SyntaxNode place) =>
        InitialOrders.HasStringKeys(collection)
            ? TypeReference.StringComparer(place.SpanStart, model)
            : TypeReference.At(place.SpanStart, "Scuttlegen", "SortOrder", model);

    private static string ValueOf(IParameterSymbol part, bool isSorted, FirstStateEdits change)
    {
        var type = part.Type;
        if (type.NullableAnnotation == NullableAnnotation.Annotated)
            return "null";
        var start = change.First.StaticOf(type) is { } member ? $"{change.NameInState(type)}.{member.Name}" : null;
        if (!isSorted)
            return start ?? (type.IsValueType ? "default" : "new()");

        var comparer = InitialOrders.ComparerFor(type, change.NameInState);
        return start is null ? $"new({comparer})" : $"{start}.{SortedEmpty.MethodFor((INamedTypeSymbol)type)}({comparer})";
    }
}
