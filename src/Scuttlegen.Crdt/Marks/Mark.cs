namespace Scuttlegen.Crdt.Marks;

/// <summary>The two anchors of a mark.</summary>
internal readonly record struct Extent(TextAnchor Start, TextAnchor End) : IComparable<Extent>
{
    public int CompareTo(Extent other) => Start.CompareTo(other.Start) is not 0 and var order ? order : End.CompareTo(other.End);
}

/// <summary>Of the marks with equal anchors and key, only the latest is kept.</summary>
/// <remarks>A hash stands for the key, so that an erased mark can hold its slot against stale replicas without naming a comment.</remarks>
internal sealed record Slot(Extent Extent, uint KeyHash) : IComparable<Slot>
{
    public int CompareTo(Slot? other) => Extent.CompareTo(other!.Extent) is not 0 and var order ? order : KeyHash.CompareTo(other.KeyHash);
}

/// <summary>A mark in an edit. It has no stamp yet, and may name characters that have no dots yet.</summary>
internal readonly record struct PreparedMark(Extent Extent, Style Style);

/// <summary>The anchors that a mark takes where the text lacks one of its own, because an authority has rejected that.</summary>
internal sealed record Fallback(Extent Extent) : IComparable<Fallback>
{
    public int CompareTo(Fallback? other) => Extent.CompareTo(other!.Extent);
}

/// <summary>A format between two anchors.</summary>
/// <param name="Slot">The anchors and the key's hash.</param>
/// <param name="Style">The key and the value; <see langword="null"/> if the mark was erased, and covers nothing.</param>
/// <param name="Stamp">The stamp of the update.</param>
/// <param name="Number">Orders the marks of one update.</param>
/// <param name="Fallback">Set only if an anchor was rejected.</param>
internal sealed record Mark(Slot Slot, Style? Style, Stamp Stamp, ulong Number, Fallback? Fallback = null) : IComparable<Mark>
{
    /// <summary>The greater mark wins. Honest marks differ in stamp or number; the rest makes the order total for any input.</summary>
    public int CompareTo(Mark? other)
    {
        var order = Stamp.CompareTo(other!.Stamp);
        if (order == 0) order = Number.CompareTo(other.Number);
        if (order == 0) order = LastIfNull(Style, other.Style);
        if (order == 0) order = LastIfNull(other.Fallback, Fallback);
        return order != 0 ? order : Slot.CompareTo(other.Slot);
    }

    private static int LastIfNull<T>(T? left, T? right)
        where T : class, IComparable<T> =>
        left is null || right is null ? (left is null ? 1 : 0) - (right is null ? 1 : 0) : left.CompareTo(right);
}
