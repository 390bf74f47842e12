using System.Globalization;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats.Tests;

/// <summary>An archive on a real cluster of three servers.</summary>
[Slow]
public sealed class ArchiveClusterTests
{
    /// <summary>A follower answers direct gets and serves consumers while it stores what it has missed.</summary>
    [Fact]
    public async Task A_follower_that_is_behind_hides_no_entry()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var cluster = await Archives.Cluster.StartAsync();
        await using (var creator = await Archives.OpenAsync(cluster.Url, new NatsArchiveOptions { Replicas = 3 }))
        {
            creator.Dispatch(new Added(1));
            await Archives.ConfirmAsync(creator);
        }

        await using var connection = new NatsConnection(new NatsOpts { Url = cluster.Url });
        var stream = await new NatsJSContext(connection).GetStreamAsync(Archives.Stream, cancellationToken: cancel);
        var leader = stream.Info.Cluster!.Leader![^1] - '0';
        var follower = cluster.Servers[(leader + 1) % 3];
        await using var writer = await Archives.Client.ConnectAsync(cluster.Servers[leader]);
        await using var reader = await Archives.Client.ConnectAsync(follower);
        for (var round = 0; round < 3; round++)
        {
            await follower.FreezeAsync();
            await WriteFeedAsync(entries: 800);
            var last = await WriteFeedAsync(entries: 2);
            follower.Thaw();

            await NatsServer.UntilAsync(() => TryReadAsync(last));
        }

        // On a busy machine, the follower may stay behind for so long that a call fails. That is allowed, but a wrong answer is not.
        async Task<bool> TryReadAsync(ArchiveEntryInfo last)
        {
            try
            {
                Assert.Equal(last.Position - 1, (await reader.Archive.FindAsync(last, sequence: 0, cancel))?.Position);
                Assert.Contains(last, (await reader.Archive.LookAsync(0, cancel)).Feeds);
                return true;
            }
            catch (ArchiveException failure) when (failure.Problem == ArchiveProblem.Unreachable)
            {
                return false;
            }
        }

        // A follower that was frozen for seconds calls an election when it wakes. Until that is over, no server takes a write.
        async Task<ArchiveEntryInfo> WriteFeedAsync(ulong entries)
        {
            ArchiveEntryInfo? end = null;
            await NatsServer.UntilAsync(async () => (end = await TryWriteNewFeedAsync(entries)) is not null);
            return end!.Value;
        }

        async Task<ArchiveEntryInfo?> TryWriteNewFeedAsync(ulong entries)
        {
            var end = new ArchiveEntryInfo(new Source(PeerId.NewRandom(), 1), 0, 0, 0, 0);
            for (var sequence = 1UL; sequence <= entries; sequence++)
            {
                end = end with { FirstSequence = sequence, Sequence = sequence };
                try
                {
                    end = end with { Position = await writer.Archive.AppendAsync(new(end, new byte[10_000]), cancel) };
                }
                catch (ArchiveException failure) when (failure.Problem == ArchiveProblem.Unreachable)
                {
                    return null;
                }
            }

            return end;
        }
    }

    [Fact]
    public async Task Updates_cuts_and_new_readers_work_after_a_server_was_killed()
    {
        await using var cluster = await Archives.Cluster.StartAsync();
        var archive = new NatsArchiveOptions { Replicas = 3 };
        var confirmed = 0;
        await using (var a = await Archives.OpenAsync(cluster.Url, archive))
        await using (var b = await Archives.OpenAsync(cluster.Url, archive))
        {
            await WriteAsync(a, b);
            var writing = WriteAsync(a, b);
            await cluster.Servers[0].StopAsync();
            await writing;
            await WriteAsync(a, b);
            await Eventually.Holds(() => a.State.SameAs(b.State), () => $"{a.State}, {b.State}");
            await a.CutAsync(Archives.Everything, TestContext.Current.CancellationToken);
            await WriteAsync(a, b);
        }

        // Nobody else is there, so everything comes from the two servers that are left. The cluster may give the task of serving a
        // reader to the dead server. A reader that waited for it would report a failure.
        for (var i = 0; i < 3; i++)
        {
            var log = new LogRecorder();
            await using var reader = await Archives.OpenAsync(cluster.Servers[1].Url, archive, log);
            await Eventually.Holds(() => reader.State.Notes.Count == confirmed, () => $"{reader.State.Notes.Count} of {confirmed}");
            Assert.Equal(60, reader.Statistics.UpdatesCut);
            Assert.True(log.Count(LogLevel.Warning, "This peer could not") == 0, string.Join('\n', log.Warnings));
        }

        async Task WriteAsync(params LedgerStore[] authors)
        {
            for (var i = 0; i < 10; i++)
            {
                foreach (var author in authors)
                {
                    author.Dispatch(new Noted(i.ToString(CultureInfo.InvariantCulture)));
                    confirmed++;
                }
            }

            foreach (var author in authors) await Archives.ConfirmAsync(author);
        }
    }
}
