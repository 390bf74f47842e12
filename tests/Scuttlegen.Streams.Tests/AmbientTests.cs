using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace Scuttlegen.Streams.Tests;

/// <summary>Transports and sets of rooms work without the ambient values of their first user.</summary>
public sealed class AmbientTests : IDisposable
{
    private readonly Requests _requests = new();
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _requests.Dispose();

    [Fact]
    public async Task A_transport_does_not_hold_the_request_that_has_started_it_or_added_a_connection()
    {
        await using var transport = new StreamTransport(new() { Listen = new(System.Net.IPAddress.Loopback, 0) });
        await using var other = new StreamTransport();

        await _requests.RunAsync("Ann", () =>
        {
            transport.Start();
            return Peer.Connect(transport, other);
        });

        await _requests.WhenCollectedAsync("Ann");
        Assert.Single(transport.Connections);
    }

    [Fact]
    public async Task Storage_connection_logger_and_subscribers_of_a_set_do_not_see_its_first_user()
    {
        var (rooms, lease) = await OpenAsAnnAsync();
        await using var closing = rooms;
        _requests.Clear();
        _opened.SetResult();
        using var subscription = lease.Store.Subscribe(_ => _requests.Note("subscriber"), Delivery.Batched);

        lease.Store.Dispatch(new Added(1));

        Assert.Empty(await _requests.SeenByAsync("storage", "connection", "logger", "subscriber"));
    }

    [Fact]
    public async Task The_values_of_the_first_user_are_collected_while_the_room_is_open()
    {
        var (rooms, lease) = await OpenAsAnnAsync();
        await using var closing = rooms;
        _opened.SetResult();

        await _requests.WhenCollectedAsync("Ann");
        Assert.False(lease.Ended.IsCompleted);
    }

    [Fact]
    public async Task A_handler_of_a_set_sees_the_values_of_the_code_that_has_added_it()
    {
        var (rooms, lease) = await OpenAsAnnAsync();
        await using var closing = rooms;
        _opened.SetResult();
        EventHandler removed = (_, _) => _requests.Note("handler");
        await _requests.RunAsync("Cy", () => Add(removed));
        await _requests.RunAsync("Bob", () => Add((_, _) => _requests.Note("handler")));
        rooms.RoomClosed -= removed;

        await lease.DisposeAsync();

        Assert.Equal(["handler: Bob"], await _requests.SeenByAsync("handler"));

        bool Add(EventHandler handler)
        {
            rooms.RoomClosed += handler;
            return true;
        }
    }

    [Fact]
    public async Task The_delays_of_an_opening_are_reported_with_the_values_of_its_caller()
    {
        var (rooms, _) = await OpenAsAnnAsync();
        await using var closing = rooms;
        var delays = new Progress<(SyncCause, string)>(_ => _requests.Note("delays"));
        using var end = new CancellationTokenSource();
        var opening = _requests.RunAsync("Bob", () => rooms.OpenAsync("harbour", progress: null, delays, end.Token));

        _opened.SetResult();

        Assert.Equal(["delays: Bob"], await _requests.SeenByAsync("delays"));
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => opening);
    }

    [Fact]
    public async Task The_functions_of_a_set_see_the_values_of_the_code_that_has_created_it()
    {
        await using var rooms = await _requests.RunAsync("Bob", () => CreateAsync(usesToken: true));
        _requests.Clear();
        await _requests.RunAsync("Ann", () => rooms.OpenAsync("mill", Cancel));

        Assert.Equal(["configure: Bob", "token: Bob"], await _requests.SeenByAsync("configure", "token"));
    }

    private async Task<(RoomSet<LedgerStore>, RoomLease<LedgerStore>)> OpenAsAnnAsync()
    {
        var rooms = await CreateAsync(usesToken: false);
        return (rooms, await _requests.RunAsync("Ann", () => rooms.OpenAsync("mill", Cancel)));
    }

    /// <summary>Creates a set that knows the room "mill". It never gets as far as dialling its host.</summary>
    private async Task<RoomSet<LedgerStore>> CreateAsync(bool usesToken)
    {
        var key = PeerId.NewRandom();
        var (records, log) = (new SideStorage(key), new SideStorage(key) { Appending = () => _requests.Note("storage") });
        await using (var index = await RoomIndex.OpenAsync(new StoreOptions { StorageFactory = _ => records }))
            await index.WriteAsync("mill", new RoomRecord(Genesis.Create(key, "mill"), Version: [], Pending: 0, Rejected: 0));
        var rooms = new RoomSet<LedgerStore>(
            static (configure, _) => LedgerStore.OpenAsync(configure),
            "ws://127.0.0.1/rooms",
            (room, options) => options.UseSigner(_ => new TestSigner(key)) with
            {
                StorageFactory = room == RoomIndex.Name ? _ => records : NoteAndUse(log),
                LoggerFactory = _requests,
            },
            usesToken ? WithholdTokenAsync : null,
            options => usesToken ? options : options with { Connect = RefuseAsync });
        rooms.Summarize(static _ => "", AmbientJson.Default.String);
        return rooms;

        Func<StoreOptions, IFeedStorage> NoteAndUse(IFeedStorage storage)
        {
            _ = _requests.Note("configure");
            return _ => storage;
        }

        async Task<string?> WithholdTokenAsync(CancellationToken cancellationToken)
        {
            await _requests.Note("token");
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
            return null;
        }
    }

    private async Task<Stream> RefuseAsync(CancellationToken cancellationToken)
    {
        await _opened.Task.WaitAsync(cancellationToken);
        await _requests.Note("connection");
        throw new IOException("The host is down.");
    }
}

[System.Text.Json.Serialization.JsonSerializable(typeof(string))]
internal sealed partial class AmbientJson : System.Text.Json.Serialization.JsonSerializerContext;
