using Scuttlegen.Streams;
using Scuttlegen.Streams.Tests;
using Scuttlegen.Sync;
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
