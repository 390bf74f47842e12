using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Entries;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>
/// Entry points as the subject of a message: <c>Reducer 'Add'</c>, or
/// <c>Reducer 'Tasks.Add', like 'Tasks.Move', 'Tasks.Rename' and 7 others,</c>. It is singular either way, so the rest of the sentence is
/// the same.
/// </summary>
internal static class Subjects
{
    private const int MaxOthers = 3;

    /// <param name="findings">At least one. Entry points are named in this order, each once.</param>
    public static string Of(IReadOnlyList<EntryFinding> findings)
    {
        var word = findings[0].Kind.Word;
        var entries = findings.Select(static found => found.Entry).Distinct<ISymbol>(SymbolEqualityComparer.Default).ToList();
        if (entries.Count == 1)
            return $"{word} '{EntryPoints.NameOf(entries[0])}'";

        var names = NamesOf(entries).ConvertAll(static name => $"'{name}'");
        var others = names.GetRange(1, names.Count - 1);
        // The last place may name one reducer, or count several.
        if (others.Count > MaxOthers)
            others = [.. others.Take(MaxOthers - 1), $"{others.Count - MaxOthers + 1} others"];
        var last = others[others.Count - 1];
        var listed = others.Count == 1 ? last : $"{string.Join(", ", others.Take(others.Count - 1))} and {last}";
        return $"{word} {names[0]}, like {listed},";
    }

    /// <summary>The name of a member with the types of its parameters.</summary>
    public static string SignatureOf(ISymbol member) => member is IMethodSymbol { AssociatedSymbol: null } method
        ? $"{MemberNames.Of(member)}({string.Join(", ", method.Parameters.Select(static parameter => NameOf(parameter.Type)))})"
        : MemberNames.Of(member);

    private static string NameOf(ITypeSymbol type) => type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);

    /// <summary>Reducers often have one name and differ by their action. Other overloads need all their parameters.</summary>
    private static List<string> NamesOf(List<ISymbol> entries)
    {
        var (byName, byAction) = (entries.ToLookup(MemberNames.Of), entries.ToLookup(WithAction));
        return entries.ConvertAll(entry => byName[MemberNames.Of(entry)].Count() == 1 ? MemberNames.Of(entry)
            : byAction[WithAction(entry)].Count() == 1 ? WithAction(entry)
            : SignatureOf(entry));
    }

    private static string WithAction(ISymbol entry) =>
        entry is IMethodSymbol { Parameters: [_, var action, ..] } ? $"{MemberNames.Of(entry)}({action.Type.Name})" : SignatureOf(entry);
}
