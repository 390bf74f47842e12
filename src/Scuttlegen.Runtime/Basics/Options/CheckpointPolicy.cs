namespace Scuttlegen.Hosting;

/// <summary>Says when a host makes a checkpoint. Only simulations and tests change the sizes and the pause.</summary>
internal sealed partial record CheckpointPolicy
{
    // Replaying an update takes as long as reading so many more bytes.
    private const int BytesPerUpdate = 128;

    /// <summary>A shorter tail is never cut. It has some 700 small updates.</summary>
    public int LeastTailBytes { get; init; } = 256 * 1024;

    /// <summary>A byte of the tail takes about five times as long as one of the snapshot, so the tail adds a third at most.</summary>
    public int SnapshotToTail { get; init; } = 16;

    /// <summary>The least time after a checkpoint, and after a request for a part of its snapshot.</summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long the host keeps its history, unless the store has scheduled cuts; <see langword="null"/> for ever.</summary>
    public TimeSpan? Horizon { get; init; }

    /// <summary>The length of a tail of confirmations, where 1 is the length at which a checkpoint is due.</summary>
    public double Measure(long tailBytes, ulong updates, int snapshotBytes) =>
        (tailBytes + ((double)updates * BytesPerUpdate)) / Math.Max(LeastTailBytes, snapshotBytes / SnapshotToTail);
}
