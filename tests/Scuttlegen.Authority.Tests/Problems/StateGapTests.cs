using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Problems;

/// <summary>For each way in which a state can be incomplete: the status and health of a device, and what an authority refuses.</summary>
public sealed class StateGapTests : IAsyncDisposable
{
    private readonly Room _room = new() { IsEncrypted = true };
    private readonly List<IAsyncDisposable> _open = [];
    private Genesis? _genesis;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        foreach (var store in _open) await store.DisposeAsync();
    }

    [Theory]
    [InlineData("halted", "Stalled Halted: Halt")]
    [InlineData("lost snapshot", "Stalled MissingSnapshot: MissingCut")]
    [InlineData("unreadable snapshot", "UpgradeRequired None: UnreadableCut UpgradeNeeded")]
    [InlineData("locked snapshot", "Stalled MissingRoomKey: UnreadableCut")]
    [InlineData("partial snapshot", "UpToDate None: ")]
    [InlineData("no beginning", "Stalled MissingSnapshot: MissingBeginning")]
    [InlineData("locked confirmations", "Stalled MissingRoomKey: ")]
    public async Task A_device_shows_the_gap(string gap, string expected)
    {
        var device = await OpenAsync(gap, number: 2);
        await Eventually.Holds(() => Describe() == expected, Describe);

        string Describe()
        {
            var (status, health) = (device.Sync.Status, device.Health);
            var set = typeof(StoreHealth).GetProperties().Where(property => property.GetValue(health) is StoreEvent);
            return $"{status.Phase} {status.Cause}: {string.Join(' ', set.Select(static property => property.Name))}";
        }
    }

    /// <summary>A new gap needs a condition, and a case in both theories here.</summary>
    [Theory]
    [InlineData(nameof(A_device_shows_the_gap))]
    [InlineData(nameof(An_authority_neither_confirms_nor_cuts))]
    public void Each_gap_has_a_case(string theory) => Assert.Equal(
        Enum.GetValues<StateGaps>().Length - 1,
        GetType().GetMethod(theory)!.GetCustomAttributes(typeof(InlineDataAttribute), false).Length);

    [Theory]
    [InlineData("halted", "the history is halted")]
    [InlineData("lost snapshot", "its last snapshot was damaged")]
    [InlineData("unreadable snapshot", "cannot read the snapshot of cut 1")]
    [InlineData("locked snapshot", "its last snapshot is encrypted")]
    [InlineData("partial snapshot", "the last snapshot has members")]
    [InlineData("no beginning", "the store begins with the state of another")]
    [InlineData("locked confirmations", "the room key of earlier confirmations")]
    public async Task An_authority_neither_confirms_nor_cuts(string gap, string reason)
    {
        var server = await OpenAsync(gap, Room.Server);
        await Eventually.Holds(
            () => server.Health.AuthorityPause?.Reason.Contains(reason, StringComparison.Ordinal) == true, () => $"{server.Health}");

        await Assert.ThrowsAsync<InvalidOperationException>(() => server.Sync.ResumeAsync(Cancel));
        var refused = await Assert.ThrowsAsync<CutRefusedException>(() => server.CutAsync(Room.Everything, Cancel).AsTask());
        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
    }

    /// <summary>Opens an authority with one confirmed update, and then a peer with the gap.</summary>
    private async Task<TillStore> OpenAsync(string gap, byte number)
    {
        var beginning = gap == "no beginning" ? await ExportAsync() : null;
        var cuts = gap is "unreadable snapshot" or "locked snapshot" or "partial snapshot";
        if (gap == "unreadable snapshot") await ServeAsync(await SecondTillStore.OpenAsync(AsServer, Cancel), cuts);
        else if (gap == "partial snapshot") await ServeAsync(await WiderTillStore.OpenAsync(AsServer, Cancel), cuts);
        else await ServeAsync(await TillStore.OpenAsync(AsServer, Cancel), cuts);

        var disk = new InMemoryFeedStorage(Room.Peer(number));
        if (gap == "halted") await disk.BeginReplayAsync(Cancel);
        if (gap == "lost snapshot") await disk.WriteCutAsync(new StoredCut(default, default, []), new Dictionary<Source, ulong>(), Cancel);
        var key = gap is "locked snapshot" or "locked confirmations" ? 2 : 1;
        var store = await TillStore.OpenAsync(
            o => Join(o, number, disk) with { ReplayAfterCrash = static _ => false, RoomCipherFactory = _ => new TestCipher(9, key) },
            Cancel);
        _open.Add(store);
        return store;

        StoreOptions AsServer(StoreOptions options) => Join(options, Room.Server, disk: null) with { Beginning = beginning };
    }

    private async Task<StateSnapshot> ExportAsync()
    {
        await using var old = await TillStore.OpenAsync(static o => o with { IsAuthority = true }, Cancel);
        await old.Sync.WhenConfirmedAsync(old.Dispatch(new Paid(100)), Cancel);
        var state = await old.ExportStateAsync(Cancel);
        _genesis = Genesis.CreateFrom(state, Room.Peer(Room.Server), "next year");
        return state;
    }

    private async Task ServeAsync<TState>(Store<TState> server, bool cuts)
    {
        _open.Add(server);
        await server.Sync.WhenConfirmedAsync(server.Dispatch([new Paid(1)]), Cancel);
        if (cuts) await server.CutAsync(Room.Everything, Cancel);
    }

    private StoreOptions Join(StoreOptions options, byte number, IFeedStorage? disk)
    {
        options = _room.Join(number, disk)(options);
        return options with { Genesis = _genesis ?? options.Genesis };
    }
}
