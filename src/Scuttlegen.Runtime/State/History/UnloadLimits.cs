namespace Scuttlegen;

/// <summary>How much of the log may gather in memory, if the store can leave it to the storage.</summary>
/// <param name="Updates">The number of updates.</param>
/// <param name="Bytes">The size of their batches.</param>
internal sealed record UnloadLimits(int Updates, long Bytes)
{
    public static UnloadLimits Default { get; } = new(Updates: 64 * 1024, Bytes: 8 << 20);

    public bool AreReachedBy(long updates, long bytes) => updates >= Updates || bytes >= Bytes;

    /// <summary>How many updates count as recent, if they are as large as some others. By default 4,096 updates or 1 MiB.</summary>
    public int CountRecent(long updates, long bytes)
    {
        var fitting = bytes == 0 ? long.MaxValue : Bytes / 8 * updates / bytes;
        return (int)Math.Max(1, Math.Min(fitting, Updates / 16));
    }
}
