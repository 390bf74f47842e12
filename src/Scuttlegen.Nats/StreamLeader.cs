using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>Gets the state of a stream from its leader. A follower that knows no leader answers too, but may lack entries.</summary>
internal static class StreamLeader
{
    private static readonly TimeSpan RepeatDelay = TimeSpan.FromMilliseconds(100);

    /// <exception cref="NatsNoReplyException">No leader has answered within the time limit of a request.</exception>
    public static async ValueTask<INatsJSStream> GetStreamAsync(
        NatsJSContext jetStream, string name, CancellationToken cancel, StreamInfoRequest? request = null)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var stream = await jetStream.GetStreamAsync(name, request, cancel).ConfigureAwait(false);
            if (!ArchiveRequests.IsReplicated(stream) || IsAnswerOfLeader(stream.Info.Cluster)) return stream;
            if (TimeProvider.System.GetElapsedTime(began) >= jetStream.Opts.RequestTimeout) throw new NatsNoReplyException();
            await Task.Delay(RepeatDelay, TimeProvider.System, cancel).ConfigureAwait(false);
        }
    }

    // The server that answers lists only the others as replicas.
    private static bool IsAnswerOfLeader(ClusterInfo? cluster) =>
        cluster is { Leader: { Length: > 0 } leader } && cluster.Replicas?.Any(other => other.Name == leader) != true;
}
