using ReleaseProgram;
using Scuttlegen.Nats;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Releases.Tests;

/// <summary>A box restamps its updates. Other peers get them, live or only through an archive in a real server.</summary>
public sealed class RestampTests : IDisposable
{
    private const string JetStream = """jetstream { store_dir: "." }""";
    private const ulong RaisedLead = 100_000UL << 30;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-restamp-");
    private readonly RunningClock _clock = new();
    private readonly InMemoryNetwork _network = new();
    private TimedBoardStore? _box;
    private string? _nats;
    private bool _isSigned;
    private Card? _wronglyDated;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private TimedBoardStore Box => _box!;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(null)]
    [InlineData(RaisedLead)]
    public async Task A_connected_peer_gets_the_same_cards(ulong? lead)
    {
        _isSigned = true;
        await using var box = await OpenBoxAsync();
        await using var reader = await OpenReaderAsync(lead: lead);
        await WriteAroundWrongDateAsync();
        await Eventually.Holds(() => lead is null ? reader.Statistics.FramesRefused > 0 : reader.Statistics.Updates == 3);
        await RestampAsync();
        await AssertSameCardsAsync(reader);
    }

    [Fact]
    public async Task A_later_local_action_stays_after_one_with_the_wrong_date()
    {
        await using var box = await OpenBoxAsync();
        await using var reader = await OpenReaderAsync();
        await WriteAroundWrongDateAsync();
        Box.Dispatch(new Selected("first"));
        await RestampAsync();
        Assert.Equal("first", Box.State.Selection?.Card);
        Box.Dispatch(new Selected("second"));
        var stamps = Box.History.Select(static update => update.Stamp).ToList();
        Assert.Equal(stamps.Order(), stamps);
        await AssertSameCardsAsync(reader);
    }

    /// <summary>The box writes offline, so that one signature in the archive covers a right and a wrong stamp.</summary>
    [Theory]
    [InlineData(true, null)]
    [InlineData(false, null)]
    [InlineData(true, RaisedLead)]
    public async Task Peers_that_meet_only_in_the_archive_get_the_same_cards(bool isSigned, ulong? lead)
    {
        _isSigned = isSigned;
        await using (await OpenBoxAsync()) await WriteAroundWrongDateAsync();
        await using var server = await StartArchiveAsync();
        _clock.DaysAhead = 365;
        await using (await OpenBoxAsync()) await FlushAsync();
        _clock.DaysAhead = 0;
        await using (var before = await OpenReaderAsync(lead: lead))
            await Eventually.Holds(() => lead is null ? before.Statistics.FramesRefused > 0 : before.Statistics.Updates == 3);
        await using (await OpenBoxAsync())
        {
            await RestampAsync();
            await FlushAsync();
            await Box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        }

        await ReadArchiveAsync("reader", lead);
        await ReadArchiveAsync("new");
    }

    [Fact]
    public async Task A_box_that_has_restamped_offline_archives_its_former_feed_too()
    {
        _isSigned = true;
        await using (await OpenBoxAsync())
        {
            await WriteAroundWrongDateAsync();
            await RestampAsync();
        }

        await using var server = await StartArchiveAsync();
        await using (await OpenBoxAsync()) await Box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        await ReadArchiveAsync("new");
    }

    [Fact]
    public async Task A_log_and_an_archive_whose_originals_are_erased_open()
    {
        await using var server = await StartArchiveAsync();
        await using (var store = await OpenChoresAsync("box"))
        {
            _clock.DaysAhead = 365;
            store.Dispatch(new ChoreAdded("early"));
            await NatsServer.UntilAsync(() => ArchiveTests.TryFlushAsync(store.FlushAsync(Cancel).AsTask()));
            _clock.DaysAhead = 0;
            await store.Sync.RestampAsync(Cancel);
            await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
            await store.FlushAsync(Cancel);
        }

        await using var joined = await OpenChoresAsync("new");
        await Eventually.Holds(() => joined.State.Items.Count == 1);
        _nats = null;
        await using var reopened = await OpenChoresAsync("box");
        Assert.Single(reopened.State.Items);

        ValueTask<TimedChoreStore> OpenChoresAsync(string name) =>
            TimedChoreStore.OpenAsync(o => Join(o with { TimeProvider = _clock }, name, key: 1), Cancel);
    }

    private static string Describe(TimedBoardStore store) =>
        string.Join("; ", store.State.Cards.Select(static card => $"{card.Title} {card.Id} {card.Since:O}"));

    private Task AssertSameCardsAsync(TimedBoardStore reader) =>
        Eventually.Holds(() => Describe(reader) == Describe(Box), () => $"{Describe(reader)} instead of {Describe(Box)}");

    private Task FlushAsync() => NatsServer.UntilAsync(() => ArchiveTests.TryFlushAsync(Box.FlushAsync(Cancel).AsTask()));

    private async Task ReadArchiveAsync(string name, ulong? lead = null)
    {
        await using var reader = await OpenReaderAsync(name, lead);
        await AssertSameCardsAsync(reader);
        await reader.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
    }

    private async Task WriteAroundWrongDateAsync()
    {
        await Box.DispatchAsync(new CardAdded("a"), Cancel);
        _clock.DaysAhead = 365;
        await Box.DispatchAsync(new CardAdded("b"), Cancel);
        _wronglyDated = Box.State.Cards[1];
        _clock.DaysAhead = 0;
        await Box.DispatchAsync(new CardAdded("c"), Cancel);
    }

    private async Task RestampAsync()
    {
        // A box that reaches a peer or the archive may have restamped by itself.
        await Box.Sync.RestampAsync(Cancel);
        await Eventually.Holds(() => Box.State.Cards is [_, var card, _] && card.Since < _wronglyDated!.Since.AddDays(-364));
        Assert.Equal(_wronglyDated!.Id, Box.State.Cards[1].Id);
        await Box.DispatchAsync(new CardAdded("d"), Cancel);
    }

    private async Task<NatsServer> StartArchiveAsync()
    {
        var server = await NatsServer.StartAsync(JetStream);
        _nats = server.Url;
        return server;
    }

    private async Task<TimedBoardStore> OpenBoxAsync() =>
        _box = await TimedBoardStore.OpenAsync(o => Join(o with { TimeProvider = _clock }, "box", key: 1), Cancel);

    private ValueTask<TimedBoardStore> OpenReaderAsync(string name = "reader", ulong? lead = null) =>
        TimedBoardStore.OpenAsync(o => Join(lead is { } raised ? o with { MaxClockLead = raised } : o, name, key: 2), Cancel);

    private StoreOptions Join(StoreOptions options, string name, int key)
    {
        options = Log.Quick(options).UseSqlite(Path.Combine(_folder.FullName, $"{name}.sqlite"));
        options = _isSigned ? options.UseEd25519(Identities.KeyOf(key)) : options.AllowUnsigned();
        return _nats is null
            ? options.UseTransport(_ => _network.Connect())
            : options.UseNats(_nats, new NatsArchiveOptions { Timeout = TimeSpan.FromMinutes(1) });
    }
}
