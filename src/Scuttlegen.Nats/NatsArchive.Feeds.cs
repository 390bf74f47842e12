using System.Runtime.CompilerServices;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats;

/// <content>Reads a single feed. The store may stop at any entry, so little is fetched ahead.</content>
internal sealed partial class NatsArchive
{
    public async IAsyncEnumerable<ArchiveEntry> ReadFeedAsync(
        ArchiveEntryInfo feed, ulong first, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        // The first entry needs no consumer.
        var subject = _subjects.Of(feed.Source);
        var (stream, found) = await AskAsync("read", async (_, jetStream, cancel) =>
        {
            var opened = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
            return (opened, await _requests.GetNextAsync(opened, subject, first, cancel).ConfigureAwait(false));
        }, cancellationToken).ConfigureAwait(false);
        if (found is not { } head) yield break;
        if (_subjects.Read(head) is { } info) yield return new ArchiveEntry(info, head.Data);
        if (head.Position >= feed.Position) yield break;

        var rest = ReadInGrowingPartsAsync(stream, subject, Math.Max(first, head.Position + 1), cancellationToken);
        await foreach (var message in rest.ConfigureAwait(false))
        {
            if (_subjects.Read(message) is { } next) yield return new ArchiveEntry(next, message.Data);
        }
    }

    private async IAsyncEnumerable<ArchivedMessage> ReadInGrowingPartsAsync(
        INatsJSStream stream, string subject, ulong first, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var reader = await AskAsync(
            "read",
            (_, _, cancel) => ArchiveReader.OpenAsync(stream, subject, first, hasData: true, _requests, cancel),
            cancellationToken).ConfigureAwait(false);
        while (await AskAsync("read", FetchAsync, cancellationToken).ConfigureAwait(false) is { Count: > 0 } part)
        {
            var hasCallerStopped = true;
            try
            {
                foreach (var message in part) yield return message;
                hasCallerStopped = false;
            }
            finally
            {
                if (hasCallerStopped) await AskAsync("read", StopAsync, cancellationToken).ConfigureAwait(false);
            }
        }

        ValueTask<List<ArchivedMessage>> FetchAsync(NatsSession _, NatsJSContext __, CancellationToken cancel) =>
            reader.FetchFewAsync(cancel);

        ValueTask<bool> StopAsync(NatsSession _, NatsJSContext __, CancellationToken cancel) => reader.StopAsync(cancel);
    }
}
