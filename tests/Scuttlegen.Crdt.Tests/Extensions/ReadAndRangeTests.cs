using Scuttlegen.Extensions;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;

namespace Scuttlegen.Crdt.Tests.Extensions;

public sealed class ReadAndRangeTests
{
    [ThreadStatic]
    private static int _writes;

    private readonly Func<ReplayContext> _next = ReplayContextFactory.CreateSequence();

    static ReadAndRangeTests() => ValueCodec.Provide<Card>();

    [Fact]
    public void A_range_equals_a_numbered_loop_and_its_delta_holds_all_of_it()
    {
        var before = ORSet<string>.Empty.Add("sun", _next()).Value;
        var context = _next();
        string[] tags = ["sea", "cat", "sun", "sea"];

        var (value, delta) = before.AddRange(tags, context, 2);

        Assert.True(value == tags.Index().Aggregate(before, (set, tag) => set.Add(tag.Item, Dot.From(context, (uint)tag.Index + 2))));
        Assert.True(value == before.MergeDelta(delta));
        Assert.Equal(["cat", "sea", "sun"], ORMultiMap<int, string>.Empty.AddRange(1, tags, context).Value[1]);
        Assert.Equal(["cat", "sea", "sun"], RWSet<string>.Empty.MergeDelta(RWSet<string>.Empty.AddRange(tags, context).Delta));
        Assert.Equal(["cat", "sea", "sun"], GSet<string>.Empty.AddRange(tags, context).Delta);
        Assert.Equal(["cat", "sun"], TwoPhaseSet<string>.Empty.Remove("sea", context).Value.AddRange(tags, context).Value);
    }

    [Fact]
    public void Negative_numbers_and_amounts_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>("n", () => ORSet<int>.Empty.Add(1, _next(), -1));
        Assert.Throws<ArgumentOutOfRangeException>("by", () => GCounter.Empty.Increment(_next(), -1));
    }

    [Fact]
    public void Maps_have_keys_and_values()
    {
        var map = LWWMap<string, int>.Empty.Set("b", 1, _next()).Value.Set("a", 2, _next()).Value.Remove("c", _next()).Value;

        Assert.Equal(["a", "b"], map.Keys);
        Assert.Equal([2, 1], map.Values);
        Assert.Equal((2, 2, 0, 7), (map.Keys.Count, map.GetValueOrDefault("a"), map.GetValueOrDefault("c"), map.GetValueOrDefault("c", 7)));
        Assert.Equal(-2, PNCounterMap<string>.Empty.Increment("a", _next()).Value.Add("b", -3, _next()).Value.Values.Sum());
        Assert.Equal([4], ORMultiMap<int, int>.Empty.Add(4, 5, _next()).Value.Keys);
        Assert.Equal([4], ORMap<int, EWFlag>.Empty.Update(4, flag => flag.Enable(_next())).Value.Keys);
    }

    [Fact]
    public void Listing_encodes_each_element_once_and_after_a_change_only_a_few()
    {
        const int Count = 5_000;
        var set = ORSet<Card>.Empty.AddRange(Enumerable.Range(0, Count).Select(CardOf), _next()).Value;

        Assert.Equal(Count, WritesOf(set));
        Assert.Equal(0, WritesOf(set));
        Assert.InRange(WritesOf(set.Add(CardOf(Count), _next())), 1, Count / 5);
    }

    /// <summary>Reads jump between versions, as replays and views do, so each begins with the result for another version.</summary>
    [Theory]
    [InlineData(1, 100)]
    [InlineData(2, 3_000)]
    public void Order_and_count_do_not_depend_on_earlier_reads(int seed, int keys)
    {
        var random = new Random(seed);
        var all = Enumerable.Range(0, keys).Select(CardOf).ToList();
        var sorted = all.Order(ValueCodec<Card>.Default).ToList();
        List<LWWMap<Card, int>> versions = [all.Aggregate(LWWMap<Card, int>.Empty, (map, key) => map.Set(key, 0, _next()))];
        for (var step = 1; step < 300; step++)
        {
            var (map, key) = (versions[random.Next(Math.Max(0, step - 5), step)], all[random.Next(keys)]);
            map = random.Next(12) switch
            {
                0 => map.Merge(versions[random.Next(step)]),
                1 => map.EraseHidden(),
                < 7 => map.Remove(key, _next()),
                _ => map.Set(key, step, _next()),
            };
            versions.Add(map);

            var expected = sorted.Where(map.ContainsKey).Select(held => KeyValuePair.Create(held, map[held])).ToList();
            Assert.True(expected.SequenceEqual(map), $"The order differs in step {step}.");
            Assert.Equal(expected.Count, map.Count);
        }
    }

    // Long titles with one beginning tie in the bytes by which a sort begins.
    private static Card CardOf(int number) => new(number % 3 == 0 ? $"{number}" : $"A title of the usual length {number}");

    private static int WritesOf(ORSet<Card> set)
    {
        _writes = 0;
        Assert.Equal(set.Count, set.ToList().Count);
        return _writes;
    }

    private sealed record Card(string Title) : ICborCodec<Card>
    {
        public static int GetMaxSize(Card value) => CborSize.OfText(value.Title);

        public static void Write(ref CborWriter writer, Card value)
        {
#pragma warning disable SCUT1016, SCUT2003 // The test counts the calls of this codec.
            _writes++;
#pragma warning restore SCUT1016, SCUT2003
            writer.WriteString(value.Title);
        }

        public static Card Read(ref CborReader reader) => new(reader.ReadString());
    }
}
