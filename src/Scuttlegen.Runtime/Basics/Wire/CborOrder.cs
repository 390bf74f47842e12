namespace Scuttlegen.Wire;

/// <summary>
/// Orders written values as their plain types are ordered: integers and floats by number, text ordinally, byte strings bytewise, and arrays
/// item by item. Only values with the same bytes are equal. Tables store their rows in this order, so it never changes.
/// </summary>
internal static class CborOrder
{
    public static int Compare(ReadOnlySpan<byte> one, ReadOnlySpan<byte> other)
    {
        var (first, second) = (TypeOf(one[0]), TypeOf(other[0]));
        if (first != second) return first.CompareTo(second);
        var left = new CborReader(one);
        var right = new CborReader(other);
        var order = (one[0] >> 5) switch
        {
            // The shortest form of a greater number has greater bytes. A negative integer is written as -1 - n.
            CborMajorType.NegativeInteger => other.SequenceCompareTo(one),
            CborMajorType.ByteString => left.ReadBytes().SequenceCompareTo(right.ReadBytes()),
            CborMajorType.TextString => string.CompareOrdinal(left.ReadString(), right.ReadString()),
            CborMajorType.Array => CompareItems(ref left, ref right),
            CborMajorType.Simple when one[0] >= CborInitialByte.Half => left.ReadDouble().CompareTo(right.ReadDouble()),
            _ => 0,
        };
        return order != 0 ? order : one.SequenceCompareTo(other);
    }

    /// <summary>Null comes first, and negative integers come before the others.</summary>
    private static int TypeOf(byte initial) => initial switch
    {
        CborInitialByte.Null => -2,
        >= CborInitialByte.Half => CborMajorType.Simple + 1,
        _ => initial >> 5 == CborMajorType.NegativeInteger ? -1 : initial >> 5,
    };

    private static int CompareItems(ref CborReader left, ref CborReader right)
    {
        var (first, second) = (left.ReadArrayHeader(), right.ReadArrayHeader());
        for (var i = 0; i < Math.Min(first, second); i++)
        {
            if (Compare(left.SkipValue(), right.SkipValue()) is not 0 and var order) return order;
        }

        return first.CompareTo(second);
    }
}
