using Scuttlegen.Benchmarks.Throughput;

namespace Scuttlegen.Benchmarks.Growth;

/// <summary>Cases with a NATS server and its archive.</summary>
internal sealed class ArchiveCases(GrowthFigures figures)
{
    /// <summary>Each vote has an entry of its own. The processor time is that of this process, with the peer that answers.</summary>
    public async Task<string> JoinAsync()
    {
        const int Votes = 10_000, Rounds = 5;
        await using var nats = await LocalNats.StartAsync();
        var (fromPeer, fromArchive) = (TimeSpan.MaxValue, TimeSpan.MaxValue);
        await using (var ann = await figures.OpenAsync("ann", o => o.UseNats(nats.Url, archive: new()), isStored: false))
        {
            await ann.VoteAsync(Votes, together: 1);
            for (var i = 0; i < Rounds; i++) fromPeer = Min(fromPeer, await MeasureAsync(o => o.UseNats(nats.Url)));
        }

        for (var i = 0; i < Rounds; i++) fromArchive = Min(fromArchive, await MeasureAsync(o => o.UseNats(nats.Url, archive: new())));
        return $"joining {Votes} votes: {fromArchive.TotalMilliseconds:F0} ms of processor time through the archive, "
            + $"{fromPeer.TotalMilliseconds:F0} from a peer";

        static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

        async Task<TimeSpan> MeasureAsync(Func<StoreOptions, StoreOptions> network)
        {
            var before = Environment.CpuUsage.TotalTime;
            await using var newcomer = await figures.OpenAsync("ben", network, isStored: false);
            await newcomer.WhenVotesAsync(Votes);
            return Environment.CpuUsage.TotalTime - before;
        }
    }

    public async Task<string> ReturnAsync()
    {
        const int Missed = 65;
        await using var nats = await LocalNats.StartAsync();
        await using (var ann = await figures.OpenAsync("ann", Connect))
        {
            await ann.VoteAsync(100, together: 100, name: new string('a', 10_000));
        }

        var (fromOne, fromMany) = (await MeasureAsync(writers: 1), await MeasureAsync(writers: Missed));
        return $"returning after {Missed} votes: {fromMany / 1000} kB from {Missed} writers, {fromOne / 1000} kB from one";

        StoreOptions Connect(StoreOptions options) => options.UseNats(nats.Url, archive: new());

        async Task<long> MeasureAsync(int writers)
        {
            for (var i = 0; i < writers; i++)
            {
                await using var writer = await figures.OpenAsync($"writer-{i}", Connect, isStored: false);
                await writer.VoteAsync(Missed / writers, together: 1, "writer");
            }

            var before = await nats.CountSentBytesAsync();
            await using var ann = await figures.OpenAsync("ann", Connect);
            await ann.Sync.WhenUpToDateAsync();
            return await nats.CountSentBytesAsync() - before;
        }
    }
}
