using System.Collections.Concurrent;
using Scuttlegen.Authority.Tests.Sites;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>Notifications. Each test ends with an update that is reported, so that nothing earlier can still be on its way.</summary>
public sealed class UpdateSubscriptionTests
{
    private const byte Ann = 2, Bob = 3, Cy = 4;

    private readonly Room _room = new();
    private readonly ConcurrentQueue<string> _told = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_first_sync_of_100_000_updates_reports_nothing(bool hasAuthority)
    {
        await using Store<Site> owner = hasAuthority ? await OpenConfirmedAsync(Room.Server) : await OpenAsync(Room.Server);
        for (var i = 0; i < 100_000; i++) Write(owner, "old");
        await (hasAuthority ? owner.Sync.WhenUpToDateAsync(Cancel) : owner.FlushAsync(Cancel).AsTask());

        await using Store<Site> ann = hasAuthority ? await OpenConfirmedAsync(Ann, isOffline: true) : await OpenAsync(Ann, isOffline: true);
        using var subscription = ann.SubscribeToUpdates(Tell);
        _room[Ann].Reconnect();
        await ann.Sync.WhenFirstSyncedAsync(Cancel);
        Assert.Equal(100_000, ann.History.Count);
        Write(owner, "new");
        await ToldAsync("new");

        static Stamp Write(Store<Site> store, string text) => store is SiteStore confirmed
            ? confirmed.Dispatch(new NoteWritten(1, text))
            : ((UnconfirmedSiteStore)store).Dispatch(new NoteWritten(1, text));
    }

    [Fact]
    public async Task Late_updates_are_reported_once_but_own_refused_and_replayed_ones_are_not()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await OpenAsync(Bob);
        await using var cy = await OpenAsync(Cy, isOffline: true);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);
        using var subscription = ann.SubscribeToUpdates(Tell);
        cy.Dispatch(new NoteWritten(3, "late"));

        // Enough for a replay that runs beside the history.
        for (var i = 0; i < 3000; i++) ann.Dispatch(new NoteWritten(1, "own"));
        await Eventually.Holds(() => bob.History.Count == 3000);
        bob.DispatchUnchecked(new NoteWritten(1, "refused"));
        bob.Dispatch(new NoteWritten(2, "first"));
        await ToldAsync("first");

        _room[Cy].Reconnect();
        await ToldAsync("first", "late");
        bob.Dispatch(new NoteWritten(2, "last"));
        await ToldAsync("first", "late", "last");
    }

    [Fact]
    public async Task Confirming_and_cutting_report_nothing_again_and_a_rejected_update_is_not_reported()
    {
        await using var ann = await OpenConfirmedAsync(Ann);
        await using var bob = await OpenConfirmedAsync(Bob);
        await using var cy = await OpenConfirmedAsync(Cy, isOffline: true);
        var disk = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using (await OpenConfirmedAsync(Room.Server, disk)) await ann.Sync.WhenFirstSyncedAsync(Cancel);
        using var subscription = ann.SubscribeToUpdates(Tell);
        bob.Dispatch(new NoteWritten(1, "pending"));
        cy.Dispatch(new NoteWritten(1, "rejected"));
        await ToldAsync("pending");

        await using var server = await OpenConfirmedAsync(Room.Server, disk);
        await Room.ConfirmedAsync(1, ann, server);
        _room[Cy].Reconnect();
        await Room.ConfirmedAsync(2, ann, server);
        await server.CutAsync(Room.Everything, Cancel);
        await Room.ConfirmedAsync(0, ann);
        server.Dispatch(new NoteWritten(2, "last"));
        await ToldAsync("pending", "last");
    }

    [Fact]
    public async Task After_opening_only_the_missed_updates_are_reported()
    {
        var storage = new InMemoryFeedStorage(Room.Peer(Ann));
        await using var bob = await OpenAsync(Bob);
        await bob.DispatchAsync(new NoteWritten(2, "stored"), Cancel);
        await using (var earlier = await OpenAsync(Ann, storage)) await earlier.Sync.WhenUpToDateAsync(Cancel);
        bob.Dispatch(new NoteWritten(2, "missed"));

        await using var ann = await OpenAsync(Ann, storage, isOffline: true);
        using var subscription = ann.SubscribeToUpdates(Tell);
        _room[Ann].Reconnect();
        await ToldAsync("missed");
    }

    [Fact]
    public async Task A_slow_subscriber_loses_the_oldest_updates_and_delays_no_other()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await OpenAsync(Bob);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);
        using var gate = new ManualResetEventSlim();
        using var slow = ann.SubscribeToUpdates(update =>
        {
            Tell(update);
            gate.Wait(Cancel);
        });
        var newest = new ConcurrentQueue<Stamp>();
        using var fast = ann.SubscribeToUpdates(update => newest.Enqueue(update.Stamp));
        var last = bob.Dispatch(new NoteWritten(1, "first"));
        await ToldAsync("first");

        foreach (var wave in Enumerable.Range(0, 5000).Chunk(2500))
        {
            foreach (var i in wave) last = bob.Dispatch(new NoteWritten(1, $"{i}"));
            await Eventually.Holds(() => newest.Contains(last));
        }

        gate.Set();
        await ToldAsync(["first", .. Enumerable.Range(5000 - 4096, 4096).Select(static i => $"{i}")]);
    }

    [Fact]
    public async Task A_subscriber_may_throw_and_the_last_one_leaves_no_work_behind()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await OpenAsync(Bob);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);
        var (events, modules) = (Room.Watch(ann), CountModules());
        var throwing = ann.SubscribeToUpdates(static _ => throw new InvalidOperationException());
        using (ann.SubscribeToUpdates(Tell))
        {
            bob.Dispatch(new NoteWritten(1, "one"));
            bob.Dispatch(new NoteWritten(1, "two"));
            await Eventually.Holds(() => events.OfType<SubscriberThrew>().Count() == 2);
            throwing.Dispose();
            bob.Dispatch(new NoteWritten(1, "three"));
            await ToldAsync("one", "two", "three");
        }

        Assert.Equal((2, modules), (events.OfType<SubscriberThrew>().Count(), CountModules()));

        int CountModules() => ann.Driver.Access.Read(static replica => replica.Context.Modules.Count);
    }

    [Fact]
    public async Task Calls_come_in_the_context_of_the_code_that_has_subscribed()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await OpenAsync(Bob);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);
        var (context, before) = (new HeldContext(), SynchronizationContext.Current);
        SynchronizationContext.SetSynchronizationContext(context);
        using var subscription = ann.SubscribeToUpdates(Tell);
        SynchronizationContext.SetSynchronizationContext(before);
        bob.Dispatch(new NoteWritten(1, "posted"));
        await Eventually.Holds(() => !context.Posted.IsEmpty);
        Assert.Empty(_told);
        Assert.Single(context.Posted)();
        Assert.Equal(["posted"], _told);
    }

    private void Tell(Update update) => _told.Enqueue(((NoteWritten)update.Action!).Text);

    private async Task ToldAsync(params string[] texts)
    {
        await Eventually.Holds(() => _told.Contains(texts[^1]), () => string.Join(", ", _told.Take(10)));
        Assert.Equal(texts, _told);
    }

    private ValueTask<UnconfirmedSiteStore> OpenAsync(byte number, IFeedStorage? storage = null, bool isOffline = false) =>
        UnconfirmedSiteStore.OpenAsync(_room.Join(number, storage, isAuthority: false, isOffline), Cancel);

    private ValueTask<SiteStore> OpenConfirmedAsync(byte number, IFeedStorage? storage = null, bool isOffline = false) =>
        SiteStore.OpenAsync(_room.Join(number, storage, isOffline: isOffline), Cancel);

    private sealed class HeldContext : SynchronizationContext
    {
        public ConcurrentQueue<Action> Posted { get; } = new();

        public override void Post(SendOrPostCallback d, object? state) => Posted.Enqueue(() => d(state));
    }
}
