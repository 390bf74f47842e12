using System.Collections.Concurrent;
using Scuttlegen.Streams;
using Scuttlegen.Streams.Tests;
using Scuttlegen.Sync;
using Scuttlegen.Tests.Shared;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

[Presence("looking")]
public sealed partial record Looking(string At);

/// <summary>The next version of <see cref="Looking"/>.</summary>
[Presence("looking")]
public sealed partial record LookingClosely(string At, int Zoom = 100);

/// <summary>Presence with generated codecs, real keys and real connections.</summary>
public sealed class PresenceTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task Writers_and_readers_of_a_room_see_each_other_in_both_versions_and_nobody_else()
    {
        await _company.StartAsync("harbour", "mill");
        _company.Access[("bob", "harbour")] = static () => new RoomAccess(AccessRole.Reader, "bob");
        await using var ann = _company.Device("ann-laptop");
        await using var bob = _company.Device("bob-phone");
        await using var ofAnn = await ann.OpenAsync("harbour", Soon);
        await using var ofBob = await bob.OpenAsync("harbour", Soon);
        await using var mill = await bob.OpenAsync("mill", Soon);
        using var elsewhere = mill.Store.Join(new Looking("wheel"));
        using var annLooks = ofAnn.Store.Join(new Looking("crane"));
        using var bobLooks = ofBob.Store.Join(new LookingClosely("quay", 200));

        await Waiting.UntilAsync(() => annLooks.Others.Length == 1 && bobLooks.Others.Length == 1);
        Assert.Equal(("bob", "quay"), (ofAnn.Store.State.Access.PersonOf(annLooks.Others[0].Key).Name, annLooks.Others[0].Value.At));
        Assert.Equal(new LookingClosely("crane", 100), bobLooks.Others[0].Value);
        Assert.Empty(elsewhere.Others);
    }

    [Fact]
    public async Task A_device_that_is_locked_out_vanishes_although_it_is_nearby()
    {
        _company.Nearby = new InMemoryNetwork();
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var bob = _company.Device("bob-phone");
        await using var ofAnn = await ann.OpenAsync("harbour", Soon);
        await using var ofBob = await bob.OpenAsync("harbour", Soon);
        using var annLooks = ofAnn.Store.Join(new Looking("crane"));
        using var bobLooks = ofBob.Store.Join(new Looking("quay"));
        await Waiting.UntilAsync(() => annLooks.Others.Length == 1);

        await _company.Host.RemoveDeviceAsync(ofBob.Store.Source.Peer, Soon);
        annLooks.Set(new Looking("ship"));
        await Waiting.UntilAsync(() => annLooks.Others.IsEmpty && bobLooks.Others is [(_, { At: "ship" })]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_server_tells_the_others_when_a_connection_ends(bool isHost)
    {
        const uint Suspicion = 18;
        var (room, near, far, others) = (new RoomTransport(), new StreamTransport(), new StreamTransport(), new InMemoryNetwork());
        var genesis = Genesis.Create(PeerId.NewRandom(), defaultRole: AccessRole.Reader);
        await using var server = await PlainSiteStore.OpenAsync(
            options => Configure("server", options).UseTransports(
                one => one.UseTransport(_ => isHost ? room : near), other => other.UseTransport(_ => others.Connect())),
            Soon);
        await using var ann = await PlainSiteStore.OpenAsync(options => Configure("ann", options).UseTransport(_ => far), Soon);
        var types = new ConcurrentQueue<uint?>();
        var listener = new Probe { Handle = frame => types.Enqueue(FrameHead.TypeOf(frame, out _)) };
        await using var listening = await others.Connect().JoinAsync(server.StoreId, new Source(PeerId.NewRandom(), 1), listener, Soon);
        var visitor = isHost ? await room.AddAsync(near, key: null, mayWrite: false, static () => { }) : null;
        var (there, back) = MemoryDuplex.CreatePair(4096);
        near.AddConnection(there);
        far.AddConnection(back);
        using var annLooks = ann.Join(new Looking("crane"));
        using var serverLooks = server.Join(new Looking("quay"));
        await Waiting.UntilAsync(() => serverLooks.Others.Length == 1);

        await (visitor?.DisposeAsync() ?? back.DisposeAsync());
        await Waiting.UntilAsync(() => types.Contains(Suspicion));
        await near.DisposeAsync();

        StoreOptions Configure(string name, StoreOptions options) => _company.OptionsOf(name, "site", options) with { Genesis = genesis };
    }

    [Fact]
    public async Task Presence_passes_keepers_and_a_one_way_connection_in_both_directions()
    {
        StreamTransport[] ends = [new(), new(), new(), new()];
        var genesis = Genesis.Create(PeerId.NewRandom(), defaultRole: AccessRole.Reader);
        await using var ann = await PlainSiteStore.OpenAsync(options => Configure(options, 0), Soon);
        await using var giver = await StoreKeeper.OpenAsync("site", options => Configure(options, 1), Soon);
        await using var taker = await StoreKeeper.OpenAsync("site", options => Configure(options, 2), Soon);
        await using var bob = await PlainSiteStore.OpenAsync(options => Configure(options, 3), Soon);
        for (var i = 0; i < 3; i++)
        {
            var (there, back) = MemoryDuplex.CreatePair(4096);
            ends[i].AddConnection(there);
            ends[i + 1].AddConnection(back, new() { Direction = i == 1 ? StreamDirection.TakeOnly : StreamDirection.Both });
        }

        using var annLooks = ann.Join(new Looking("crane"));
        using var bobLooks = bob.Join(new Looking("quay"));
        await Waiting.UntilAsync(() => annLooks.Others is [(_, { At: "quay" })] && bobLooks.Others is [(_, { At: "crane" })]);

        StoreOptions Configure(StoreOptions options, int end) =>
            _company.OptionsOf($"peer{end}", "site", options).UseTransport(_ => ends[end]) with { Genesis = genesis };
    }
}
