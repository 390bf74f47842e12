using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Nats.Tests;

/// <summary>An archive on a real cluster of three servers.</summary>
[Slow]
public sealed class ArchiveClusterTests
{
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
