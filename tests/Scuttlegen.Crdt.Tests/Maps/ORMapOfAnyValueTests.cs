using Scuttlegen.Runtime;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;
using Counters = Scuttlegen.Crdt.ORMap<string, Scuttlegen.Crdt.PNCounter>;
using Registers = Scuttlegen.Crdt.ORMap<string, Scuttlegen.Crdt.LWWRegister<string>>;

namespace Scuttlegen.Crdt.Tests;

[CrdtState]
public sealed partial record Folder(LWWRegister<string> Name, ORMap<string, Folder> Children);

public sealed class ORMapOfAnyValueTests
{
    private static readonly Source Ann = new(default, 1), Bob = new(default, 2);

    // A source is its peer's 32 bytes and an incarnation of 8.
    private static readonly string AnnBytes = "5828" + new string('0', 79) + "1";

    [Theory]
    [InlineData(6, "Bob's")]
    [InlineData(4, null)]
    public void A_removal_spares_a_concurrent_write_unless_the_observed_one_had_overwritten_it(ulong time, string? expected)
    {
        var seen = Set(Registers.Empty, "five", new(5, Ann));
        var removal = CodecLaws.Decode<Registers.Removal>(CodecLaws.Encode(seen.Observe("k")));

        var removedFirst = Set(seen.Remove(removal), "Bob's", new(time, Bob));

        Assert.Equal(Set(seen, "Bob's", new(time, Bob)).Remove(removal).Value, removedFirst);
        Assert.Equal(expected, removedFirst.TryGetValue("k", out var register) ? register.Value : null);
    }

    [Fact]
    public void A_removal_spares_a_concurrent_count()
    {
        var seen = Counters.Empty.Update("k", static counter => counter.Add(Ann, 5)).Value;
        var removal = seen.Observe("k");

        var removedFirst = seen.Remove(removal).Value.Update("k", static counter => counter.Add(Ann, 1)).Value;

        Assert.Equal(seen.Update("k", static counter => counter.Add(Ann, 1)).Value.Remove(removal).Value, removedFirst);
        Assert.Equal(1, removedFirst["k"].Value);
        Assert.Empty(seen.Remove(removal).Value);
    }

    [Fact]
    public void A_count_overflows_together_with_what_was_removed()
    {
        var removed = Counters.Empty.Update("k", static counter => counter.Increment(Ann, ulong.MaxValue)).Value.Remove("k").Value;
        Assert.Throws<CounterOverflowException>(() => removed.Update("k", static counter => counter.Increment(Ann)));
    }

    [Fact]
    public void The_bytes_are_fixed()
    {
        var registers = Set(Registers.Empty, "v", new(5, Ann));
        Assert.Equal($"82a082616b8305{AnnBytes}6176", HexOf(registers));
        Assert.Equal($"82a082616b8205{AnnBytes}", HexOf(registers.Remove("k").Value));
        Assert.Equal($"82a082616b8283{AnnBytes}050080", HexOf(Counters.Empty.Update("k", static counter => counter.Add(Ann, 5)).Value));
        Assert.Equal("82a082616b81f5", HexOf(ORMap<string, OneWayFlag>.Empty.Update("k", static flag => flag.Enable()).Value));
    }

    [Fact]
    public void Erasing_drops_the_key_of_a_removed_register()
    {
        var removed = Set(Registers.Empty, "v", new(5, Ann)).Remove("k").Value;
        Assert.DoesNotContain("616b", HexOf(removed.EraseHidden().Value), StringComparison.Ordinal);
    }

    [Fact]
    public void Decrements_are_refused_in_a_map_of_counters_that_only_grow()
    {
        var bytes = CodecLaws.Encode(Counters.Empty.Update("k", static counter => counter.Decrement(Ann)).Value);
        Assert.Throws<WireFormatException>(() => CodecLaws.Decode<ORMap<string, GCounter>>(bytes));
    }

    [Fact]
    public void A_removal_that_a_map_cannot_make_is_not_read()
    {
        var bytes = CodecLaws.Encode(Registers.Empty.Observe("k"));
        Assert.Throws<WireFormatException>(() => Decode<ORMap<string, OneWayFlag>>());

        void Decode<T>()
            where T : ICrdt<T>, ICborCodec<T> => CodecLaws.Decode<ORMap<string, T>.Removal>(bytes);
    }

    [Fact]
    public void The_last_write_of_an_update_wins_in_a_record_that_holds_a_map_of_itself()
    {
        var context = ReplayContexts.Create(default, new(1, Ann), 1, DateTimeOffset.UnixEpoch, "");

        var root = Rename(Rename(Folder.Empty, "z"), "a");

        Assert.Equal("a", root.Children["docs"].Name.Value);
        CodecLaws.CheckValue(root);

        Folder Rename(Folder folder, string name) =>
            folder.With(children: folder.Children.Update("docs", docs => docs.With(name: docs.Name.Set(name, context))));
    }

    [Fact]
    public void The_last_write_of_an_update_wins_in_a_register()
    {
        var context = ReplayContexts.Create(default, new(1, Ann), 1, DateTimeOffset.UnixEpoch, "");
        var first = Registers.Empty.Update("k", register => register.Set("z", context)).Value;
        Assert.Equal("a", first.Update("k", register => register.Set("a", context)).Value["k"].Value);
    }

    [Fact]
    public void A_generic_helper_with_the_constraints_of_earlier_releases_still_works()
    {
        var context = ReplayContexts.Create(default, new(1, Ann), 1, DateTimeOffset.UnixEpoch, "");
        Assert.True(Change(ORMap<string, EWFlag>.Empty, flag => flag.Enable(context))["k"].IsEnabled);

        ORMap<string, T> Change<T, TDelta>(ORMap<string, T> map, Func<T, Mutation<T, TDelta>> change)
            where T : INestedCrdt<T>
            where TDelta : ICrdt<TDelta>, INestedDelta<T> => map.Update("k", change, context);
    }

    [Fact]
    public void A_delta_of_another_type_is_refused()
    {
        var context = ReplayContexts.Create(default, new(1, Ann), 1, DateTimeOffset.UnixEpoch, "");
        Assert.Throws<ArgumentException>(
            "change", () => Counters.Empty.Update("k", static held => new Mutation<PNCounter, EWFlag>(held, EWFlag.Empty), context));
    }

    private static Registers Set(Registers map, string value, Stamp stamp) => map.Update("k", register => register.Set(value, stamp));

    private static string HexOf<T>(T value)
        where T : ICborCodec<T> => Convert.ToHexStringLower(CodecLaws.Encode(value));
}
