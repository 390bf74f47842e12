namespace Scuttlegen.Values;

/// <summary>A part in which two values differ. The runtime, the inspector and the simulation all compare states with this class.</summary>
/// <param name="Path">The parts that lead to it, from the outermost on.</param>
/// <param name="Before">Its value before; <see langword="null"/> if it is new.</param>
/// <param name="After">Its value after; <see langword="null"/> if it was removed.</param>
internal sealed record Change(IReadOnlyList<Part> Path, Value? Before, Value? After)
{
    /// <summary>Finds the smallest parts that differ, as they are asked for.</summary>
    public static IEnumerable<Change> Between(Value before, Value after) => Between([], before, after);

    /// <summary>Leaves out the equal items at both ends of two lists, so that an inserted item does not change all later ones.</summary>
    public static (T[] Old, T[] New, int First) TrimEqualEnds<T>(T[] before, T[] after, Func<T, T, bool> areEqual)
    {
        var (most, first, last) = (Math.Min(before.Length, after.Length), 0, 0);
        while (first < most && areEqual(before[first], after[first])) first++;
        while (last < most - first && areEqual(before[^(last + 1)], after[^(last + 1)])) last++;
        return (before[first..^last], after[first..^last], first);
    }

    private static IEnumerable<Change> Between(Part[] path, Value before, Value after)
    {
        if (after.IsSameAs(before)) return [];
        if (after.Align(before) is not var (old, now)) return [new Change(path, before, after)];
        var changes = after.Form == ValueForm.List ? ByPosition(path, [.. old], [.. now], after.AlwaysPairsItems) : ByKey(path, old, now);
        return after.HidesData ? changes.DefaultIfEmpty(new Change(path, before, after)) : changes;
    }

    private static IEnumerable<Change> ByPosition(Part[] path, Part[] before, Part[] after, bool alwaysPairs)
    {
        var (old, now, _) = TrimEqualEnds(before, after, static (x, y) => y.Value.IsSameAs(x.Value));
        var paired = alwaysPairs || old.Length == now.Length ? Math.Min(old.Length, now.Length) : 0;
        return now.Take(paired).SelectMany((part, i) => Between([.. path, part], old[i].Value, part.Value))
            .Concat(old.Skip(paired).Select(part => new Change([.. path, part], part.Value, null)))
            .Concat(now.Skip(paired).Select(part => new Change([.. path, part], null, part.Value)));
    }

    private static IEnumerable<Change> ByKey(Part[] path, IEnumerable<Part> before, IEnumerable<Part> after)
    {
        var former = before.ToDictionary(static part => part.Key, StringComparer.Ordinal);
        foreach (var part in after)
        {
            if (!former.Remove(part.Key, out var old)) yield return new Change([.. path, part], null, part.Value);
            else foreach (var change in Between([.. path, part], old.Value, part.Value)) yield return change;
        }

        foreach (var part in former.Values) yield return new Change([.. path, part], part.Value, null);
    }
}
