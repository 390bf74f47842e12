namespace Scuttlegen.Nats.Tests;

/// <summary>A transport with a real archive. A test can delay the archive's calls, or make them fail.</summary>
internal sealed class PausedArchive(string url) : ITransport, IArchiveTransport, IArchive
{
    private readonly NatsTransport _nats =
        new(new NatsTransportOptions { Url = url, Archive = new() { Timeout = TimeSpan.FromMinutes(1) } });

    private IArchive _archive = null!;

    public Func<Task> BeforeAppend { get; set; } = static () => Task.CompletedTask;

    public Func<Task> BeforeRemove { get; set; } = static () => Task.CompletedTask;

    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken) =>
        _nats.JoinAsync(store, self, receiver, cancellationToken);

    public IArchive OpenArchive(StoreId store)
    {
        _archive = _nats.OpenArchive(store)!;
        return this;
    }

    public async ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken)
    {
        await BeforeAppend().WaitAsync(cancellationToken);
        return await _archive.AppendAsync(entry, cancellationToken);
    }

    public async ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken)
    {
        await BeforeRemove().WaitAsync(cancellationToken);
        await _archive.RemoveAsync(positions, cancellationToken);
    }

    public ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken) =>
        _archive.LookAsync(after, cancellationToken);

    public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken) =>
        _archive.FindAsync(feed, sequence, cancellationToken);

    public IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken) =>
        _archive.ReadAsync(first, cancellationToken);

    public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken) =>
        _archive.ListAsync(cancellationToken);

    public ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken) =>
        _archive.ReadSnapshotAsync(cancellationToken);

    public ValueTask<bool> WriteCutAsync(
        ReadOnlyMemory<byte> cut,
        ReadOnlyMemory<byte> snapshot,
        IReadOnlyDictionary<Source, ulong> covered,
        CancellationToken cancellationToken) => _archive.WriteCutAsync(cut, snapshot, covered, cancellationToken);

    public ValueTask EndRemovalAsync(CancellationToken cancellationToken) => _archive.EndRemovalAsync(cancellationToken);

    public ValueTask DisposeAsync() => _nats.DisposeAsync();
}
