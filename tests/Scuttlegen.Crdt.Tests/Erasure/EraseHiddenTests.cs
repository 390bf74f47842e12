using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;
using Counts = Scuttlegen.Crdt.PNCounterMap<string>;
using Nested = Scuttlegen.Crdt.ORMap<string, Scuttlegen.Crdt.ORMap<string, Scuttlegen.Crdt.ResettableCounter>>;
using Settings = Scuttlegen.Crdt.LWWMap<string, int>;
using Tree = Scuttlegen.Crdt.ReplicatedTree<string>;

namespace Scuttlegen.Crdt.Tests;

/// <summary>What stale replicas and late changes do to an erased value, and what an erasure costs.</summary>
public sealed class EraseHiddenTests
{
    private const string Secret = "secret";

    private static readonly Source Ann = Peers.Source(0);
    private static readonly Source Ben = Peers.Source(1);

    [Fact]
    public void A_map_of_last_writes_stays_erased_in_merges_and_loses_no_late_write()
    {
        var written = Settings.Empty.Set("kept", 1, Peers.Stamp(1, 0)).Value.Set(Secret, 1, Peers.Stamp(2, 0));
        var removed = written.Value.Remove(Secret, Peers.Stamp(5, 0));
        var erased = AssertStaysErased(removed.Value.EraseHidden(), written, removed);

        Assert.Equal(erased, erased.Merge(Settings.Empty.Set("unseen", 2, Peers.Stamp(4, 1))));
        Assert.Equal(2, erased.Set("unseen", 2, Peers.Stamp(4, 1)).Value["unseen"]);
        Assert.Equal(2, erased.Set("kept", 2, Peers.Stamp(4, 1)).Value["kept"]);
        Assert.Equal(2, erased.Set("same update", 2, Peers.Stamp(5, 0)).Value["same update"]);
        Assert.Equal(2, erased.Set(Secret, 2, Peers.Stamp(6, 1)).Value[Secret]);
        Assert.Equal(Peers.Stamp(5, 0), erased.LatestStamp);
    }

    [Fact]
    public void Late_writes_of_a_map_keep_their_order_and_can_be_erased_too()
    {
        var erased = Settings.Empty.Remove("other", Peers.Stamp(9, 0)).Value.EraseHidden().Value;
        var first = erased.Set(Secret, 7, Peers.Stamp(2, 1));
        var both = first.Value.Set(Secret, 3, Peers.Stamp(3, 1)).Value;
        Assert.Equal(3, both[Secret]);
        Assert.Equal(both, erased.Set(Secret, 3, Peers.Stamp(3, 1)).Value.Set(Secret, 7, Peers.Stamp(2, 1)).Value);
        Assert.Equal(1, both.Set(Secret, 1, Peers.Stamp(10, 0)).Value[Secret]);

        var removed = both.Remove(Secret, Peers.Stamp(4, 1));
        Assert.Empty(removed.Value);
        AssertStaysErased(removed.Value.EraseHidden(), first, removed);
    }

    [Fact]
    public void After_concurrent_erasures_both_keys_are_removed_and_the_next_erasure_drops_what_stayed()
    {
        var map = Settings.Empty.Set(Secret, 1, Peers.Stamp(1, 0)).Value.Set("other", 1, Peers.Stamp(2, 0)).Value;
        var merged = map.Remove(Secret, Peers.Stamp(3, 0)).Value.EraseHidden().Value
            .Merge(map.Remove("other", Peers.Stamp(4, 1)).Value.EraseHidden());
        Assert.Empty(merged);
        Assert.True(Holds(merged));
        Assert.False(Holds(merged.EraseHidden().Value));

        var counts = Counts.Empty.Increment(Secret, Ann).Value.Increment("a", Ann).Value.Increment("b", Ann).Value;
        var both = Erase(counts, Secret).Merge(Erase(Erase(counts, "a"), "b"));
        Assert.Empty(both);
        Assert.True(Holds(both));
        Assert.False(Holds(both.EraseHidden().Value));
    }

    [Fact]
    public void A_map_of_counters_drops_the_counts_of_stale_replicas_under_keys_that_it_does_not_have()
    {
        var counted = Counts.Empty.Increment("kept", Ann).Value.Increment(Secret, Ann, 5);
        var removed = counted.Value.Remove(Secret);
        var erased = AssertStaysErased(removed.Value.EraseHidden(), counted, removed, counted.Value.Increment(Secret, Ben));

        Assert.Equal(erased, erased.MergeDelta(counted.Value.Increment("unseen", Ben).Delta));
        Assert.Equal(2, erased.MergeDelta(counted.Value.Increment("kept", Ben).Delta)["kept"]);
        Assert.Equal(1, counted.Value.MergeDelta(erased.Increment(Secret, Ann).Delta)[Secret]);
    }

    /// <summary>In a store, a late erasure is replayed before updates whose authors did not know of it.</summary>
    [Fact]
    public void A_removal_of_counts_applies_whether_or_not_its_author_had_seen_an_erasure()
    {
        var removed = Counts.Empty.Increment(Secret, Ann).Value.Remove(Secret).Value;
        var erased = removed.EraseHidden().Value.Increment("new", Ben).Value;
        Assert.Empty(erased.Remove(removed.Increment("new", Ben).Value.Observe("new")).Value);
        Assert.Equal(1, removed.Increment("new", Ben).Value.Increment("new", Ann).Value.Remove(erased.Observe("new")).Value["new"]);

        var nested = Count(Count(Nested.Empty, Secret), "kept").Update("outer", static inner => inner.Remove(Secret)).Value;
        Assert.Empty(Count(nested.EraseHidden(), "new").Remove(Count(nested, "new").Observe("outer")).Value);
    }

    [Fact]
    public void Keys_of_inner_maps_of_counters_stay_erased()
    {
        var counted = Count(Count(Nested.Empty, Secret), "kept");
        var removed = counted.Update("outer", static inner => inner.Remove(Secret));
        var erased = AssertStaysErased(removed.Value.EraseHidden(), new(counted, Nested.Delta.Empty), removed);
        Assert.Equal(1, erased["outer"]["kept"].Value);
    }

    [Fact]
    public void An_erased_removal_of_a_remove_wins_set_no_longer_wins_over_an_unseen_add()
    {
        var added = RWSet<string>.Empty.Add(Secret, Peers.Dot(0, 1));
        var removed = added.Value.Remove(Secret, Peers.Dot(0, 2));
        var erased = AssertStaysErased(removed.Value.EraseHidden(), added, removed);
        Assert.Equal([Secret], erased.MergeDelta(added.Value.Add(Secret, Peers.Dot(1, 1)).Delta));
    }

    [Fact]
    public void A_restored_node_of_a_tree_holds_the_blank_unless_it_was_written_meanwhile()
    {
        var node = new TreeNodeId(Peers.Dot(0, 1));
        var created = Tree.Empty.Create(TreeNodeId.Root, Secret, node.Dot, Peers.Stamp(1, 0));
        var removed = created.Value.Remove(node, Peers.Stamp(2, 0));
        var erased = AssertStaysErased(removed.Value.EraseHidden(""), removed, new(removed, created.Delta));
        SharedAssert.Same(erased, erased.EraseHidden("").Value);
        var restored = erased.Move(node, TreeNodeId.Root, Peers.Stamp(3, 1)).Value;
        Assert.Equal("", Assert.Single(restored).Value);

        // The earliest write that can have seen the erased value.
        Assert.Equal("new", Assert.Single(restored.SetValue(node, "new", Peers.Stamp(2, 1)).Value).Value);
    }

    [Fact]
    public void Erased_characters_do_not_appear_when_the_missing_edit_arrives()
    {
        var first = ReplicatedText.Empty.Insert(0, "a", Peers.Dot(0, 1));
        var second = first.Value.Insert(1, " " + Secret, Peers.Dot(1, 1));
        var waiting = ReplicatedText.Empty.MergeDelta(second.Delta);
        var erased = AssertStaysErased(waiting.EraseHidden(), new Mutation<ReplicatedText, ReplicatedText.Delta>(waiting, second.Delta));
        Assert.Equal("a", erased.MergeDelta(first.Delta).ToString());
        Assert.Equal("a", second.Value.Merge(erased).ToString());
    }

    [Fact]
    public void A_value_that_hides_nothing_keeps_its_bytes()
    {
        var settings = Settings.Empty.Set("k", 1, Peers.Stamp(1, 0)).Value;
        var counts = Counts.Empty.Increment("k", Ann).Value;
        var sets = ORMap<string, ORSet<int>>.Empty.Update("k", static set => set.Add(1, Peers.Dot(0, 1))).Value.Remove("k").Value;
        Assert.Equal(CodecLaws.Encode(settings), CodecLaws.Encode(settings.EraseHidden().Value));
        Assert.Equal(CodecLaws.Encode(counts), CodecLaws.Encode(counts.EraseHidden().Value));
        Assert.Equal(CodecLaws.Encode(sets), CodecLaws.Encode(sets.EraseHidden().Value));
    }

    [Fact]
    public void Only_maps_of_counters_have_generations_and_these_have_one_form()
    {
        var erased = CodecLaws.Encode(Erase(Counts.Empty.Increment("k", Ann), "k"));
        Assert.Equal([0x81, 0x81, 0x01], erased[^3..]);
        Assert.Throws<WireFormatException>(() => CodecLaws.Decode<ORMap<string, ORSet<int>>>(erased));
        Assert.Throws<WireFormatException>(() => CodecLaws.Decode<Counts>([.. erased[..^2], 0x81, 0x00]));
        Assert.Throws<WireFormatException>(() => CodecLaws.Decode<Counts>([.. erased[..^2], 0x83, 0x01, 0x61, 0x6b, 0x01]));
    }

    /// <summary>Merges stale replicas and their deltas with an erasure, in both directions.</summary>
    private static T AssertStaysErased<T, TDelta>(Mutation<T, TDelta> erasure, params Mutation<T, TDelta>[] stale)
        where T : IDeltaCrdt<T, TDelta>, ICborCodec<T>
        where TDelta : ICrdt<TDelta>
    {
        var erased = CodecLaws.Decode<T>(CodecLaws.Encode(erasure.Value));
        Assert.False(Holds(erased));
        foreach (var (value, delta) in stale)
        {
            Assert.True(Holds(value));
            T[] merges = [erased.Merge(value), value.Merge(erased), erased.MergeDelta(delta)];
            Assert.All(merges, merged => Assert.Equal(CodecLaws.Encode(erased), CodecLaws.Encode(merged)));
            Assert.False(Holds(value.MergeDelta(erasure.Delta)));
        }

        return erased;
    }

    private static bool Holds<T>(T value)
        where T : ICborCodec<T> => CodecLaws.Encode(value).AsSpan().IndexOf("secret"u8) >= 0;

    private static Counts Erase(Counts counts, string key) => counts.Remove(key).Value.EraseHidden();

    private static Nested Count(Nested map, string key) =>
        map.Update("outer", inner => inner.Update(key, static counter => counter.Increment(Ann)));
}
