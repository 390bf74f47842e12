using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests.Bridge;

internal enum Crash
{
    None,
    BeforeAppending,
    AfterAppending,
}

/// <summary>A storage that fails around the appending of batches, and keeps all that it has stored until then.</summary>
internal sealed class CrashingDisk : ForwardingStorage
{
    public Crash Crash { get; set; }

    public override async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        if (Crash != Crash.BeforeAppending) await Inner.AppendAsync(batches, cancellationToken);
        if (Crash != Crash.None) throw new IOException("The power is cut.");
    }
}
