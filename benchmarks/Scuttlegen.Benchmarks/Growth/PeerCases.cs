using System.Diagnostics;

namespace Scuttlegen.Benchmarks.Growth;

/// <summary>Cases in which peers meet in one process.</summary>
internal sealed class PeerCases(GrowthFigures figures)
{
    private readonly InMemoryNetwork _network = new();

    public async Task<string> ReplayLateVoteAsync()
    {
        const int Earlier = 50_000, Lateness = 1000;
        var link = _network.Connect();
        await using var ben = await figures.OpenAsync("ben", o => o.UseTransport(link), isStored: false);
        await using (var before = await figures.OpenAsync("ann", Connect))
        {
            await before.VoteAsync(Earlier, together: 1000);
            await ben.WhenVotesAsync(Earlier);
            link.Disconnect();
            await ben.DispatchAsync(new Voted(new Voter("ben")));
            await before.VoteAsync(Lateness, together: 1000);
        }

        await using var ann = await figures.OpenAsync("ann", Connect);
        link.Reconnect();
        await ann.WhenVotesAsync(Earlier + Lateness + 1);
        return $"a vote that is {Lateness} late after a restart: {ann.Statistics.UpdatesReplayed} replayed";
    }

    public async Task<string> CrossEditsAsync()
    {
        var link = _network.Connect();
        await using var ann = await figures.OpenAsync("ann", Connect, isStored: false);
        await using var ben = await figures.OpenAsync("ben", o => o.UseTransport(link), isStored: false);
        for (var round = 1; round <= 32; round++)
        {
            link.Disconnect();
            await ben.DispatchAsync(new Voted(new Voter("ben")));
            await ann.DispatchAsync(new Voted(new Voter("ann")));
            link.Reconnect();
            await Task.WhenAll(ann.WhenVotesAsync(2 * round), ben.WhenVotesAsync(2 * round));
        }

        StoreStatistics[] both = [ann.Statistics, ben.Statistics];
        var needed = both.Sum(static peer => peer.Rewinds + peer.UpdatesRewound);
        return $"votes that cross: {both.Sum(static peer => peer.UpdatesReplayed)} replayed, {needed} needed";
    }

    /// <summary>Leaves a log in which another peer's feed has forked, and its votes were written again.</summary>
    public async Task<string> ForkAsync()
    {
        const int Votes = 1000;
        await using InMemoryFeedStorage disk = new(), copy = new();
        await using var ann = await figures.OpenAsync("ann", Connect);
        await using (var ben = await figures.OpenAsync("ben", o => Connect(o) with { StorageFactory = _ => disk }, isStored: false))
        {
            await ben.VoteAsync(Votes, together: 50, "ben");
            await ann.WhenVotesAsync(Votes);
            await copy.OpenAsync(StoreId.Create(nameof(PollStore), ""));
            await copy.RecordAsync(ben.Source, []);
            await copy.DisposeAsync();
        }

        await using (var offline = await figures.OpenAsync("ben", o => o with { StorageFactory = _ => copy }, isStored: false))
        {
            await offline.VoteAsync(1, together: 1, "ben");
        }

        await using var restored = await figures.OpenAsync("ben", o => Connect(o) with { StorageFactory = _ => copy }, isStored: false);
        await ann.WhenVotesAsync(Votes + 1);
        return $"after a fork that has cut off {Votes + 1} votes:";
    }

    public async Task<string> OpenAfterShortRunsAsync()
    {
        const int Runs = 10_000;
        await using (var first = await figures.OpenAsync("ann"))
        {
            await first.VoteAsync(1, together: 1);
        }

        // The runs write to the log directly. Over a network, each of them would first fetch all earlier ones.
        await using (var log = new Sqlite.SqliteFeedStorage(figures.PathOf("ann.db")))
        {
            List<StoredBatch> batches = [];
            var id = StoreId.Create(nameof(PollStore), "");
            for (var i = 0; i < Runs; i++) batches.AddRange(await RunOnceAsync(id));
            await log.OpenAsync(id);
            await log.AppendAsync(batches);
        }

        await (await figures.OpenAsync("ann")).DisposeAsync();
        var watch = Stopwatch.StartNew();
        await using var ann = await figures.OpenAsync("ann");
        return $"opening after {ann.State.Votes.Value - 1} short runs: {watch.ElapsedMilliseconds} ms";
    }

    private async Task<List<StoredBatch>> RunOnceAsync(StoreId id)
    {
        await using var disk = new InMemoryFeedStorage();
        await using (var run = await figures.OpenAsync("tool", o => o with { StorageFactory = _ => disk }, isStored: false))
        {
            await run.VoteAsync(1, together: 1, "tool");
        }

        await disk.OpenAsync(id);
        return await disk.ReadAsync().ToListAsync();
    }

    private StoreOptions Connect(StoreOptions options) => options.UseTransport(_network.Connect());
}
