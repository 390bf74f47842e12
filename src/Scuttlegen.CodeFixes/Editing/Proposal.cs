using Microsoft.CodeAnalysis;

namespace Scuttlegen.CodeFixes;

/// <summary>An entry in the menu of a finding. It is made of an <see cref="Offer"/> of syntax edits, or of any other change.</summary>
/// <param name="Title">The text that the user reads.</param>
/// <param name="Key">The same for findings that are fixed all at once.</param>
/// <param name="Kind">Whether a person must choose it.</param>
/// <param name="Apply">Makes the changed solution.</param>
internal sealed record Proposal(string Title, string Key, FixKind Kind, Func<CancellationToken, Task<Solution>> Apply)
{
    public static Proposal Of(string title, string key, FixKind kind, Func<Solution> apply) =>
        new(title, key, kind, _ => Task.FromResult(apply()));

    /// <summary>Joins offers that have one key. The result is safe only if each of them is.</summary>
    public static Proposal Join(IReadOnlyList<Offer> offers, Solution solution)
    {
        var kind = offers.All(static offer => offer.Kind == FixKind.Safe) ? FixKind.Safe : FixKind.NeedsChoice;
        var edits = offers.SelectMany(static offer => offer.Edits).ToList();
        return Of(offers[0].Title, offers[0].Key, kind, () => EditedSolution.Apply(solution, edits));
    }
}
