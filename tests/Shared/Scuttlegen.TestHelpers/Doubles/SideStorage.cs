namespace Scuttlegen.Tests;

/// <summary>A storage in memory whose side store counts writes, and can fail.</summary>
internal sealed class SideStorage(PeerId? peer = null) : ForwardingStorage(peer is { } id ? new InMemoryFeedStorage(id) : null)
{
    private int _writes;

    /// <summary>How often a value was to be written or deleted.</summary>
    public int Writes => Volatile.Read(ref _writes);

    /// <summary>All writes of values after this many fail.</summary>
    public int FailsAfter { get; set; } = int.MaxValue;

    /// <summary>The source of another storage, if this one is to be its clone.</summary>
    public Source? CloneOf { get; init; }

    /// <summary>Called before the storage opens.</summary>
    public Func<Task>? Opening { get; set; }

    /// <summary>Called before batches are appended.</summary>
    public Func<Task>? Appending { get; set; }

    /// <summary>Called before a value is written.</summary>
    public Func<Task>? Writing { get; set; }

    /// <summary>Called after keys were listed, before the caller gets them.</summary>
    public Func<ValueTask>? Listed { get; set; }

    public override async ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        if (Writing is { } writing) await writing();
        await Write().WriteValueAsync(key, value, cancellationToken);
    }

    public override ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        Write().DeleteValueAsync(key, cancellationToken);

    public override async ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        var keys = await Inner.ListKeysAsync(prefix, cancellationToken);
        if (Listed is { } listed) await listed();
        return keys;
    }

    public override async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        await (Opening?.Invoke() ?? Task.CompletedTask);
        var own = await Inner.OpenAsync(store, cancellationToken);
        return CloneOf ?? own;
    }

    public override async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        if (Appending is not null) await Appending();
        await Inner.AppendAsync(batches, cancellationToken);
    }

    private IFeedStorage Write() =>
        Interlocked.Increment(ref _writes) > FailsAfter ? throw new IOException("The disk is full.") : Inner;
}
