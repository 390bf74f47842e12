using System.Collections.Immutable;

namespace Scuttlegen.Tests;

/// <summary>A transport with an archive. Without a network, it reaches no peer.</summary>
internal sealed class MemoryArchiveTransport(MemoryArchive archive, InMemoryNetwork? network = null) : ITransport, IArchiveTransport
{
    public InMemoryTransport Inner { get; } = (network ?? new InMemoryNetwork()).Connect();

    public MemoryArchive Archive { get; } = archive.Share();

    /// <summary>By default ends the process, because a store catches every exception of its archive.</summary>
    public Action<string> ReportWrongCall { get; init; } = Environment.FailFast;

    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
        Inner.JoinAsync(store, self, receiver, cancellationToken);

    public IArchive OpenArchive(StoreId store) => new CheckedArchive(Archive, ReportWrongCall);

    public ValueTask DisposeAsync() => Inner.DisposeAsync();
}

internal sealed class MemoryArchive : IArchive
{
    private Content _shared = new();

    public ImmutableList<ArchiveEntry> Entries => _shared.Entries;

    public int Reads => _shared.Reads;

    public TimeProvider? Clock { get => _shared.Clock; init => _shared.Clock = value; }

    /// <summary>The looks of one peer.</summary>
    public int Looks { get; private set; }

    /// <summary>Whether looks and appends fail, for all peers.</summary>
    public bool IsDown { get => _shared.IsDown; set => _shared.IsDown = value; }

    /// <summary>Why the archive is down.</summary>
    public string Outage { get => _shared.Outage; set => _shared.Outage = value; }

    public bool MayHaveGaps { get => _shared.MayHaveGaps; set => _shared.MayHaveGaps = value; }

    /// <summary>The size of the entries that one peer has read.</summary>
    public int BytesRead { get; private set; }

    /// <summary>Called before one peer gets the result of a look, or an entry, with the bytes that this takes. It may throw.</summary>
    public Func<int, CancellationToken, Task>? Carrying { get; set; }

    /// <summary>Called before one peer gets the snapshot. It may throw.</summary>
    public Func<CancellationToken, Task>? CarryingSnapshot { get; set; }

    private IEnumerable<ArchiveEntryInfo> Infos => Entries.Select(static entry => entry.Info);

    public MemoryArchive Share() => new() { _shared = _shared };

    /// <summary>Flips a bit in one byte of an entry.</summary>
    public void Damage(ulong position, Index at)
    {
        var entry = Entries.Single(entry => entry.Info.Position == position);
        var frame = entry.Frame.ToArray();
        frame[at] ^= 1;
        lock (_shared) _shared.Entries = Entries.Replace(entry, entry with { Frame = frame });
    }

    public async ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken)
    {
        Looks++;
        if (Carrying is { } carrying) await carrying(0, cancellationToken);
        ThrowIfDown();
        lock (_shared)
        {
            var ends = Infos.Reverse().DistinctBy(static entry => entry.Source);
            return new ArchiveContent(_shared.Position, [.. ends])
            {
                Cut = _shared.Cut,
                MayHaveGaps = MayHaveGaps,
                Time = _shared.Clock?.GetUtcNow(),
            };
        }
    }

    public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken) =>
        new(Infos.Where(entry => entry.Source == feed.Source && entry.Sequence > sequence).Cast<ArchiveEntryInfo?>().FirstOrDefault());

    public IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken)
    {
        lock (_shared) _shared.Reads++;
        return Entries.Where(entry => entry.Info.Position >= first).ToAsyncEnumerable().Select(CarryAsync);
    }

    public ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken)
    {
        ThrowIfDown();
        lock (_shared)
        {
            if (Infos.LastOrDefault(info => info.Source == entry.Info.Source).Position != entry.Info.Position) return new(0);
            _shared.Entries = Entries.Add(entry with { Info = entry.Info with { Position = ++_shared.Position } });
            return new(_shared.Position);
        }
    }

    public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken) => new(Infos.ToList());

    public ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken)
    {
        lock (_shared) _shared.Entries = Entries.RemoveAll(entry => positions.Contains(entry.Info.Position));
        return default;
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken)
    {
        if (CarryingSnapshot is { } carrying) await carrying(cancellationToken);
        return _shared.Snapshot;
    }

    public ValueTask<bool> WriteCutAsync(
        ReadOnlyMemory<byte> cut,
        ReadOnlyMemory<byte> snapshot,
        IReadOnlyDictionary<Source, ulong> covered,
        CancellationToken cancellationToken)
    {
        lock (_shared) (_shared.Cut, _shared.Snapshot) = (cut, snapshot);
        return new(true);
    }

    public ValueTask EndRemovalAsync(CancellationToken cancellationToken) => default;

    public ValueTask DisposeAsync() => default;

    private async ValueTask<ArchiveEntry> CarryAsync(ArchiveEntry entry, CancellationToken cancellationToken)
    {
        if (Carrying is { } carrying) await carrying(entry.Frame.Length, cancellationToken);
        BytesRead += entry.Frame.Length;
        return entry;
    }

    private void ThrowIfDown()
    {
        if (IsDown) throw new ArchiveException(ArchiveProblem.Unreachable, Outage);
    }

    private sealed class Content
    {
        public TimeProvider? Clock { get; set; }

        public bool IsDown { get; set; }

        public string Outage { get; set; } = "The uplink is cut.";

        public bool MayHaveGaps { get; set; }

        public ImmutableList<ArchiveEntry> Entries { get; set; } = [];

        public ReadOnlyMemory<byte> Cut { get; set; }

        public ReadOnlyMemory<byte> Snapshot { get; set; }

        public ulong Position { get; set; }

        public int Reads { get; set; }
    }
}
