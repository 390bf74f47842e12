namespace Scuttlegen.Tests;

/// <summary>A device whose clock was wrong restamps without a call, whatever it is connected to.</summary>
public sealed class ClockRepairTests : IAsyncDisposable
{
    private readonly MemoryArchive _archive = new() { Clock = TimeProvider.System };
    private readonly InMemoryNetwork _network = new();
    private readonly RunningClock _clock = new();
    private readonly PlainStorage _disk = new();

    public enum Witness
    {
        Peer,
        Relay,
        Archive,
    }

    public static MatrixTheoryData<Witness, bool> Cases => new(Enum.GetValues<Witness>(), [false, true]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _archive.DisposeAsync();

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Updates_with_a_future_date_arrive_once_the_clock_is_right(Witness witness, bool wasOffline)
    {
        await using var other = await OpenOtherAsync(witness);
        _clock.DaysAhead = 365;
        if (wasOffline) await WriteOfflineAsync();
        await using var box = await OpenAsync(witness, OfBox);
        if (!wasOffline) box.Dispatch(new Noted("early"));
        _clock.DaysAhead = 0;
        box.Dispatch(new Noted("later"));

        await Eventually.Holds(() => box.History.All(static update => update.Timestamp < TimeProvider.System.GetUtcNow().AddDays(1)));
        await box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        await using var reader = await OpenAsync(witness, static o => o);
        await Eventually.Holds(() => reader.State.Notes.Count == 2);
        Assert.Equal(box.State.Notes, reader.State.Notes);
    }

    [Theory]
    [InlineData(Witness.Peer)]
    [InlineData(Witness.Relay)]
    [InlineData(Witness.Archive)]
    public async Task A_clock_that_is_set_back_gives_no_update_its_date(Witness witness)
    {
        await using var other = await OpenOtherAsync(witness);
        await WriteOfflineAsync();
        _clock.DaysAhead = -2;
        await using var box = await OpenAsync(witness, OfBox);
        var source = box.Source;
        await Eventually.Holds(() => box.Sync.Status.Phase == Sync.SyncPhase.UpToDate, () => $"{box.Sync.Status}");
        box.Dispatch(new Noted("later"));
        await Eventually.Holds(() => box.Sync.Status.PendingCount == 0);
        Assert.Equal(source, box.Source);
        Assert.True(box.History[0].Timestamp > TimeProvider.System.GetUtcNow().AddDays(-1));
    }

    private static LedgerTable Table() => new() { IsOrderedByClock = true };

    private StoreOptions OfBox(StoreOptions options) => options with { TimeProvider = _clock, StorageFactory = _ => _disk };

    private async Task WriteOfflineAsync()
    {
        await using var offline = await LedgerStore.OpenAsync(o => OfBox(o).AllowUnsigned(), Table());
        offline.Dispatch(new Noted("early"));
    }

    private async Task<IAsyncDisposable?> OpenOtherAsync(Witness witness) => witness switch
    {
        Witness.Peer => await OpenAsync(witness, static o => o),
        Witness.Relay => await StoreKeeper.OpenAsync(Table().StoreName, o => Connect(witness, o), Cancel),
        _ => null,
    };

    private ValueTask<LedgerStore> OpenAsync(Witness witness, Func<StoreOptions, StoreOptions> configure) =>
        LedgerStore.OpenAsync(o => Connect(witness, configure(o)), Table());

    private StoreOptions Connect(Witness witness, StoreOptions options) => options.AllowUnsigned()
        .UseTransport(witness == Witness.Archive ? new MemoryArchiveTransport(_archive) : _network.Connect());
}
