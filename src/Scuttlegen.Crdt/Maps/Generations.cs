using System.Runtime.InteropServices;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// Gives every possible key of a map of counters a number, its generation. If two maps differ in the generation of a key, a merge drops
/// the counts of the older one. Counts have neither dots nor stamps, so only this tells a stale count of an erased key from a new count.
/// </summary>
/// <remarks>
/// All keys begin in generation 0. An erasure moves all keys to a new generation, except those that the map shows. So it names the keys
/// that stay, and never an erased one. Merging takes the greater generation of each key.
/// </remarks>
internal readonly struct Generations<TKey>
    where TKey : notnull
{
    private const int ItemsPerKey = 2;

    private Generations(ulong current, SortedMap<TKey, ulong, ElementOrder<TKey>> named) => (Current, Named) = (current, named);

    /// <summary>The generation of all keys that are not named.</summary>
    public ulong Current { get; }

    /// <summary>The keys whose generation is not the current one.</summary>
    public SortedMap<TKey, ulong, ElementOrder<TKey>> Named { get; }

    /// <summary>Whether all keys are in generation 0.</summary>
    public bool IsEmpty => Current == 0 && Named.IsEmpty;

    public ulong Of(TKey key) => Named.TryGetValue(key, out var generation) ? generation : Current;

    /// <summary>The generation of one key, for a delta that changes only this key.</summary>
    public Generations<TKey> Only(TKey key) =>
        Of(key) is > 0 and var generation ? new(0, default(SortedMap<TKey, ulong, ElementOrder<TKey>>).Set(key, generation)) : default;

    /// <summary>Moves all keys but <paramref name="kept"/> to a new generation.</summary>
    public Generations<TKey> Next(List<TKey> kept)
    {
        var latest = Current;
        foreach (var (_, generation) in Named) latest = Math.Max(latest, generation);
        var named = default(SortedMap<TKey, ulong, ElementOrder<TKey>>);
        foreach (var key in kept) named = named.Set(key, Of(key));
        return new(checked(latest + 1), named);
    }

    public Generations<TKey> Merge(Generations<TKey> other) =>
        other.IsEmpty ? this : new(Math.Max(Current, other.Current), Named.Merge(other.Named, new GreaterRule(Current, other.Current)));

    public bool IsSameAs(Generations<TKey> other) =>
        Current == other.Current && SortedMap<TKey, ulong, ElementOrder<TKey>>.AreSame(Named, other.Named);

    public bool IsEqualTo(Generations<TKey> other) =>
        Current == other.Current && SortedMap<TKey, ulong, ElementOrder<TKey>>.AreEqual(Named, other.Named, default(OwnEquality<ulong>));

    public int GetMaxSize()
    {
        if (IsEmpty) return 0;
        var size = 5 + 9;
        foreach (var (key, _) in Named) size = checked(size + ValueCodec<TKey>.Default.GetMaxSize(key) + 9);
        return size;
    }

    /// <summary>
    /// Begins the array of a map's entries. Unless the generations are empty, its first item is <c>[current, (key, generation)*]</c>. The
    /// array then has an odd number of items.
    /// </summary>
    public void WriteEntriesHeader(ref CborWriter writer, int entryCount)
    {
        writer.WriteArrayHeader(checked((ItemsPerKey * entryCount) + (IsEmpty ? 0 : 1)));
        if (IsEmpty) return;
        writer.WriteArrayHeader(checked(1 + (ItemsPerKey * Named.Count)));
        writer.WriteUInt64(Current);
        foreach (var (key, generation) in Named)
        {
            ValueCodec<TKey>.Default.Write(ref writer, key);
            writer.WriteUInt64(generation);
        }
    }

    /// <summary>Reads what <see cref="WriteEntriesHeader"/> writes, and enters the array.</summary>
    /// <param name="reader">The reader.</param>
    /// <param name="isOfCounters">Whether the map holds counters. Other maps have no generations.</param>
    /// <param name="entryCount">How many entries follow.</param>
    public static Generations<TKey> ReadEntriesHeader(ref CborReader reader, bool isOfCounters, out int entryCount)
    {
        var rest = 0;
        entryCount = isOfCounters ? Math.DivRem(reader.ReadArrayHeader(), ItemsPerKey, out rest) : reader.ReadGroupsHeader(ItemsPerKey);
        reader.Enter();
        return rest == 0 ? default : Read(ref reader);
    }

    private static Generations<TKey> Read(ref CborReader reader)
    {
        var start = reader.Position;
        var count = Math.DivRem(reader.ReadArrayHeader(), ItemsPerKey, out var rest);
        if (rest != 1) Refuse.OutOfRange(start, "A map's generations are a number, and then pairs of a key and a number");
        reader.Enter();
        var current = reader.ReadUInt64();
        if (current == 0 && count == 0) Refuse.NotCanonical(start, "Generations that are all 0 are left out");
        var named = new List<(TKey Key, ulong Value)>();
        for (var index = 0; index < count; index++)
        {
            start = reader.Position;
            var key = ValueCodec<TKey>.Default.Read(ref reader);
            if (index > 0 && ElementOrder<TKey>.Current.Compare(named[^1].Key, key) >= 0) Refuse.OutOfOrder(start, "A map's keys");
            named.Add((key, reader.ReadUInt64()));
            if (named[^1].Value == current) Refuse.NotCanonical(start, "A key of the current generation is left out");
        }

        reader.Leave();
        return new(current, SortedMap<TKey, ulong, ElementOrder<TKey>>.FromSorted(CollectionsMarshal.AsSpan(named)));
    }

    private readonly struct GreaterRule(ulong leftCurrent, ulong rightCurrent) : IMergeRule<TKey, ulong>
    {
        public bool KeepsLeft => rightCurrent == 0;

        public bool KeepsRight => leftCurrent == 0;

        public bool TryLeft(TKey key, ulong value, out ulong kept) => TryBoth(key, value, rightCurrent, out kept);

        public bool TryRight(TKey key, ulong value, out ulong kept) => TryBoth(key, leftCurrent, value, out kept);

        public bool TryBoth(TKey key, ulong left, ulong right, out ulong merged)
        {
            merged = Math.Max(left, right);
            return merged != Math.Max(leftCurrent, rightCurrent);
        }
    }
}
