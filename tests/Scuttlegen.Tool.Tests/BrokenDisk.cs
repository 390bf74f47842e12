using ReleaseProgram;
using Scuttlegen.Tests;

namespace Scuttlegen.Tool.Tests;

/// <summary>An empty storage that calls a function instead of writing updates. The function may throw or hang.</summary>
internal sealed class BrokenDisk(Func<Task> append) : ForwardingStorage(new InMemoryFeedStorage(Identities.KeyOf(1).Peer))
{
    public override ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) =>
        new(append());
}
