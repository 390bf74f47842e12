using ReleaseProgram;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Releases.Tests;

/// <summary>A box restamps its updates. Peers of each version get them, live or only through an archive in a real server.</summary>
public sealed class ReleasedRestampTests : IDisposable
{
    private const string JetStream = """jetstream { store_dir: "." }""";
    private const ulong RaisedLead = 100_000UL << 30;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-restamp-");
    private readonly RunningClock _clock = new();
    private volatile ReleasedBoardPeer? _box, _reader;
    private string? _nats;
    private bool _isSigned;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private TimedBoardStore Box => _box!.Store;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("0.2.0", RaisedLead)]
    [InlineData("0.3.0", null)]
    [InlineData("0.4.0", null)]
    [InlineData("0.5.0", null)]
    [InlineData("0.5.0", RaisedLead)]
    [InlineData("0.6.0", null)]
    public async Task A_released_peer_gets_the_same_cards(string version, ulong? lead)
    {
        _isSigned = true;
        await using var box = await OpenBoxAsync();
        await using var reader = await OpenReaderAsync(version, lead: lead);
        await WriteAroundWrongDateAsync();
        await Eventually.Holds(() => lead is null ? reader.Refusals.Count > 0 : reader.Updates == 3);
        await RestampAsync();
        await AssertSameCardsAsync(reader);
    }

    [Fact]
    public async Task A_later_local_action_stays_after_one_with_the_wrong_date()
    {
        await using var box = await OpenBoxAsync();
        await using var reader = await OpenReaderAsync(version: null);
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
    [InlineData(null, true, null)]
    [InlineData(null, false, null)]
    [InlineData(null, true, RaisedLead)]
    [InlineData("0.5.0", true, null)]
    [InlineData("0.5.0", false, null)]
    public async Task Peers_that_meet_only_in_the_archive_get_the_same_cards(string? version, bool isSigned, ulong? lead)
    {
        _isSigned = isSigned;
        await using (await OpenBoxAsync()) await WriteAroundWrongDateAsync();
        await using var server = await StartArchiveAsync();
        await using (await OpenBoxAsync()) await FlushAsync();
        await using (var before = await OpenReaderAsync(version, lead: lead))
            await Eventually.Holds(() => lead is null ? before.Store.Statistics.FramesRefused > 0 : before.Updates == 3);
        await using (await OpenBoxAsync())
        {
            await RestampAsync();
            await FlushAsync();
            await Box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        }

        await ReadArchiveAsync(version, "reader", lead);
        await ReadArchiveAsync(version, "new");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0.5.0")]
    public async Task A_box_that_has_restamped_offline_archives_its_former_feed_too(string? version)
    {
        _isSigned = true;
        await using (await OpenBoxAsync())
        {
            await WriteAroundWrongDateAsync();
            await RestampAsync();
        }

        await using var server = await StartArchiveAsync();
        await using (await OpenBoxAsync()) await Box.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        await ReadArchiveAsync(version, "new");
    }

    [Fact]
    public async Task The_last_release_opens_a_log_and_an_archive_whose_originals_are_erased()
    {
        await using var server = await StartArchiveAsync();
        await using (var box = await OpenChoresAsync(release: null, "box", _nats))
        {
            TimedChoreStore store = box.Store;
            _clock.DaysAhead = 365;
            store.Dispatch(new ChoreAdded("early"));
            await NatsServer.UntilAsync(() => ArchiveTests.TryFlushAsync(store.FlushAsync(Cancel).AsTask()));
            _clock.DaysAhead = 0;
            Assert.Equal(1, await store.Sync.RestampAsync(Cancel));
            await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
            await store.FlushAsync(Cancel);
        }

        await using var rolledBack = await OpenChoresAsync(new Release("0.6.0"), "box", nats: null);
        await using var joined = await OpenChoresAsync(new Release("0.6.0"), "new", _nats);
        Assert.Equal(1, (int)rolledBack.Store.State.Items.Count);
        await Eventually.Holds(() => joined.Store.State.Items.Count == 1);

        async Task<ReleasedBoardPeer> OpenChoresAsync(Release? release, string name, string? nats)
        {
            var peer = new ReleasedBoardPeer(release, static _ => { }) { Nats = nats, Clock = _clock };
            await peer.OpenAsync(typeof(TimedChoreStore), Path.Combine(_folder.FullName, $"{name}.sqlite"));
            return peer;
        }
    }

    private static string Describe(ReleasedBoardPeer peer) =>
        string.Join("; ", ((IEnumerable<dynamic>)peer.Store.State.Cards).Select(static card => $"{card.Title} {card.Id} {card.Since:O}"));

    private Task AssertSameCardsAsync(ReleasedBoardPeer reader) =>
        Eventually.Holds(() => Describe(reader) == Describe(_box!), () => $"{Describe(reader)} instead of {Describe(_box!)}");

    private Task FlushAsync() => NatsServer.UntilAsync(() => ArchiveTests.TryFlushAsync(Box.FlushAsync(Cancel).AsTask()));

    private async Task ReadArchiveAsync(string? version, string name, ulong? lead = null)
    {
        await using var reader = await OpenReaderAsync(version, name, lead);
        await AssertSameCardsAsync(reader);
        if (reader.Store is TimedBoardStore store) await store.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
    }

    private async Task WriteAroundWrongDateAsync()
    {
        await Box.DispatchAsync(new CardAdded("a"), Cancel);
        _clock.DaysAhead = 365;
        await Box.DispatchAsync(new CardAdded("b"), Cancel);
        _clock.DaysAhead = 0;
        await Box.DispatchAsync(new CardAdded("c"), Cancel);
    }

    private async Task RestampAsync()
    {
        var before = Box.State.Cards;
        Assert.Equal(2, await Box.Sync.RestampAsync(Cancel));
        Assert.Equal(before.Select(static card => card.Id), Box.State.Cards.Select(static card => card.Id));
        Assert.True(Box.State.Cards[1].Since < before[1].Since.AddDays(-364));
        await Box.DispatchAsync(new CardAdded("d"), Cancel);
    }

    private async Task<NatsServer> StartArchiveAsync()
    {
        var server = await NatsServer.StartAsync(JetStream);
        _nats = server.Url;
        return server;
    }

    private async Task<ReleasedBoardPeer> OpenBoxAsync()
    {
        var signing = _isSigned ? nameof(Log.Signed) : nameof(Log.Unsigned);
        var peer = new ReleasedBoardPeer(null, frame => _reader?.Receive(frame)) { Nats = _nats, Signing = signing, Clock = _clock };
        await peer.OpenAsync(typeof(TimedBoardStore), Path.Combine(_folder.FullName, "box.sqlite"));
        return _box = peer;
    }

    private async Task<ReleasedBoardPeer> OpenReaderAsync(string? version, string name = "reader", ulong? lead = null)
    {
        var (release, signing) = (version is null ? null : new Release(version), _isSigned ? nameof(Log.SignedBySecond) : "Unsigned");
        var peer = new ReleasedBoardPeer(release, frame => _box?.Receive(frame)) { Nats = _nats, Signing = signing };
        var store = version == "0.2.0" ? typeof(BoardStore) : typeof(TimedBoardStore);
        await peer.OpenAsync(store, Path.Combine(_folder.FullName, $"{name}.sqlite"), lead);
        return _reader = peer;
    }
}
