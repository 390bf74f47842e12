namespace Scuttlegen.Inspector;

/// <summary>The stretch in which two lists differ. The items before and after it are the same in both.</summary>
/// <param name="Old">The items of the first list in this stretch.</param>
/// <param name="New">The items of the second list in this stretch.</param>
/// <param name="First">How many items come before the stretch.</param>
internal readonly record struct ListEdit(Part[] Old, Part[] New, int First)
{
    public static ListEdit Between(Part[] before, Part[] after)
    {
        var (old, now, first) = Change.TrimEqualEnds(before, after, static (x, y) => y.Value.IsSameAs(x.Value));
        return new ListEdit(old, now, first);
    }

    /// <summary>Finds the item whose move explains the whole difference of two lists; <see langword="null"/> if there is none.</summary>
    public static (Value Item, int From, int To)? FindMove(Value before, Value after)
    {
        if (before.Form != ValueForm.List || after.Form != ValueForm.List) return null;
        var (old, now, first) = Between([.. before.Parts], [.. after.Parts]);
        if (old.Length != now.Length || old.Length < 2) return null;
        var last = first + old.Length - 1;
        return AreSame([.. old[1..], old[0]]) ? (old[0].Value, first, last)
            : AreSame([old[^1], .. old[..^1]]) ? (old[^1].Value, last, first)
            : null;

        bool AreSame(Part[] moved) => moved.Zip(now).All(static pair => pair.First.Value.IsSameAs(pair.Second.Value));
    }

    /// <summary>
    /// Finds the index that an item of the second list had in the first one. Returns <see langword="null"/> if the item is new.
    /// </summary>
    public int? FindFormerIndex(int index)
    {
        var offset = index - First;
        if (offset < 0) return index;
        if (offset >= New.Length) return index - New.Length + Old.Length;

        // The item has stayed or moved, and is the same. Or it was changed in its place.
        var (item, isInPlace) = (New[offset].Value, Old.Length == New.Length);
        if (isInPlace && Old[offset].Value.IsSameAs(item)) return index;
        var moved = Array.FindIndex(Old, old => old.Value.IsSameAs(item));
        return moved >= 0 && !IsCopy(moved) ? First + moved : isInPlace ? index : null;
    }

    /// <summary>Whether an old item is still in its place. An equal item elsewhere is then a copy of it, and has not moved there.</summary>
    private bool IsCopy(int old) => Old.Length == New.Length && New[old].Value.IsSameAs(Old[old].Value);
}
