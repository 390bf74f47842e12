using Scuttlegen.Crdt;
using Scuttlegen.Generators.Tests.Upgrade;
using Scuttlegen.Runtime;

namespace Scuttlegen.Generators.Tests.Renames;

/// <summary>Named draws depend on the update, its part and the name, and on nothing else.</summary>
public sealed class NamedDrawTests
{
    private const string Released = """
        [Reducer] public static List Add(List s, Added a, ReplayContext c) => s.Add(c["item"].NewGuid().ToString());
        """;

    /// <summary>The vectors of docs/protocol/bytes.md, which an independent implementation has computed.</summary>
    [Fact]
    public void They_equal_the_test_vectors_and_leave_unnamed_draws_alone()
    {
        var context = Context();
        Assert.Equal("92511d55-cc22-4dd0-a73c-6aff1ed82913", context.NewGuid().ToString());
        Assert.Equal("02bc8d32-f309-45d3-8dd8-bb7a6731e3ad", context["card"].NewGuid().ToString());
        Assert.Equal("d8d5a4b5-ff69-4997-88b9-77dddc12e939", context["card"]["größe"].NewGuid().ToString());
        Assert.Equal("81f4061c-9f1b-4b72-8b7a-5af9fad2516a", context["card"].NewGuid().ToString());
        Assert.Equal("478d644b-1a5f-44a4-aaf9-aa1b37458cdf", context.NewGuid().ToString());
        Assert.Same(context["card"]["größe"], context["card/größe"]);
    }

    [Fact]
    public void A_named_context_describes_the_same_update()
    {
        var context = Context();
        var properties = typeof(ReplayContext).GetProperties().Where(static property => property.GetIndexParameters().Length == 0);
        Assert.All(properties, property => Assert.Equal(property.GetValue(context), property.GetValue(context["card"])));
        Assert.Equal(Dot.From(context), Dot.From(context["card"]));
        Assert.Throws<ArgumentNullException>(() => context[null!]);
    }

    [Theory]
    [InlineData("""
        [Reducer] public static List Put(List s, Added a, ReplayContext c) =>
            c.Next(6) + c["colour"].Next(6) < 0 ? s : s.Add(c["item"].NewGuid().ToString());
        """)]
    [InlineData(Released + """
        [Guard] public static bool May(List s, Added a, ReplayContext c) => c["item"].Next() >= 0;
        """)]
    [InlineData("""
        [GossipAction] public sealed partial record Put(string Item);
        [Upcast] public static Put Up(Added a) => new(a.Item);
        [Reducer] public static List Add(List s, Put a, ReplayContext c) => s.Add(c["item"].NewGuid().ToString());
        """)]
    public async Task The_ids_of_a_log_stay(string changed)
    {
        var storage = new InMemoryFeedStorage();
        string ids;
        await using (var peer = await Open(Released, storage))
        {
            await peer.DoAsync("add", "milk");
            ids = peer.State;
        }

        await using var upgraded = await Open(changed, storage);
        Assert.Equal(3, ids.Split(' ').Distinct().Count());
        Assert.Equal(ids, upgraded.State);
    }

    private static ReplayContext Context()
    {
        var source = new Source(new PeerId([.. Enumerable.Range(0, 32).Select(static i => (byte)i)]), 0x0102030405060708);
        return ReplayContexts.Create(
            StoreId.Create("counter", ""), new Stamp(5, source), 2, DateTimeOffset.UnixEpoch.AddDays(1), "CounterReducer.Apply", true, 3);
    }

    private static Task<IAppPeer> Open(string reducers, InMemoryFeedStorage storage) => AppBuilds.Load($$"""
        [GossipAction] internal sealed partial record Added(string Item);
        internal static partial class Reducers { {{reducers}} }
        internal sealed partial class Peer
        {
            public async Task DoAsync(string what, string item, int count)
            {
                store.Dispatch(new Added(item), new Added(item));
                await store.DispatchAsync(new Added(item));
            }
        }
        """).OpenAsync(options => options.AllowUnsigned() with { StorageFactory = _ => storage });
}
