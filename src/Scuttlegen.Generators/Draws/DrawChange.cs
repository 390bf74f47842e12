using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Draws;

/// <summary>A difference between released and present draws that gives old updates other values.</summary>
/// <param name="Place">The draw or method; <see langword="null"/> if none is left.</param>
internal sealed record DrawChange(Location? Place, string What, string WayOut, bool IsRemoval = false)
{
    private const string RestoreIt = "undo that edit, and keep a draw that is no longer needed as '_ = …'";

    /// <summary>Compares the draws of one seed. Returns <see langword="null"/> if the build sees no such difference.</summary>
    public static DrawChange? Between(IReadOnlyList<string> released, IReadOnlyList<DrawCall> calls, Location? method)
    {
        var matches = Match(released, calls);
        var kept = matches.OfType<DrawCall>().ToList();
        var added = calls.Except(kept).ToList();
        var removed = released.Where((_, index) => matches[index] is null).ToList();
        if (removed.Count > 0)
        {
            // The draws may have moved into or out of code that the build cannot follow.
            if (removed.TrueForAll(IsUnseen) || added.Exists(static call => IsUnseen(call.Text))) return null;
            var lost = DrawCall.Describe(removed.First(static text => !IsUnseen(text)));
            return new(method, $"{lost} was removed, or has another name", RestoreIt, IsRemoval: true);
        }

        // Computed names may all differ, and then their order does not matter.
        return calls.All(static call => call.HasConstantName) ? FindInsertion(added, kept) ?? FindSwap(kept) : null;
    }

    private static DrawChange? FindInsertion(List<DrawCall> added, List<DrawCall> kept) => (
        from call in added
        from later in kept
        where later.Earlier.Contains(call) || later.Loop.Contains(call)
        select new DrawChange(
            call.Place,
            $"{DrawCall.Describe(call.Text)} is new, and can run before {DrawCall.Describe(later.Text)}",
            "give the new draw a name of its own, as in 'context[\"colour\"].Next(6)'")).FirstOrDefault();

    private static DrawChange? FindSwap(List<DrawCall> kept) => (
        from first in kept
        from second in kept.Skip(kept.IndexOf(first) + 1)
        where first.Earlier.Contains(second)
        select new DrawChange(
            second.Place,
            $"{DrawCall.Describe(first.Text)} and {DrawCall.Describe(second.Text)} have changed places",
            "restore their order")).FirstOrDefault();

    /// <summary>Finds the present call for each released one: by method and target, or after a rename by the method alone.</summary>
    private static DrawCall?[] Match(IReadOnlyList<string> released, IReadOnlyList<DrawCall> calls)
    {
        var free = calls.ToList();
        var matches = released.Select(text => OccursEquallyOften(text) ? Take(call => call.Text == text) : null).ToArray();
        for (var index = 0; index < matches.Length; index++)
            matches[index] ??= Take(call => DrawCall.MethodOf(call.Text) == DrawCall.MethodOf(released[index]));
        return matches;

        bool OccursEquallyOften(string text) => released.Count(other => other == text) == calls.Count(call => call.Text == text);

        DrawCall? Take(Predicate<DrawCall> fits)
        {
            var call = free.Find(fits);
            free.Remove(call);
            return call;
        }
    }

    private static bool IsUnseen(string text) => DrawCall.MethodOf(text) == DrawCall.Unseen;
}
