namespace Scuttlegen;

/// <summary>An entry that was passed to the store, and its size.</summary>
internal readonly record struct OfferedEntry(ArchiveEntryInfo Info, int Bytes);

/// <summary>Passes entries of the archive to the store in parts. While the store processes one, the next is read.</summary>
internal sealed class EntryOffer(IArchivedStore store, CancellationToken cancellationToken)
{
    private const int BytesPerPart = 1024 * 1024;

    private readonly Dictionary<Source, List<OfferedEntry>> _offered = [];
    private List<ReadOnlyMemory<byte>> _part = [];
    private int _bytes;
    private Task _taking = Task.CompletedTask;

    /// <summary>How many entries were added.</summary>
    public int Count { get; private set; }

    /// <summary>Adds an entry if the store lacks it, and returns whether it did.</summary>
    public async ValueTask<bool> TryAddAsync(ArchiveEntry entry)
    {
        if (!store.Read(peer => peer.Lacks(entry.Info))) return false;
        if (!_offered.TryGetValue(entry.Info.Source, out var ofFeed)) _offered[entry.Info.Source] = ofFeed = [];
        ofFeed.Add(new OfferedEntry(entry.Info, entry.Frame.Length));
        Count++;
        _part.Add(store.Read(peer => peer.UncoveredPartOf(entry)));
        _bytes += entry.Frame.Length;
        if (_bytes >= BytesPerPart) await PassPartAsync().ConfigureAwait(false);
        return true;
    }

    /// <summary>Completes when the store has judged all added entries.</summary>
    public async ValueTask FlushAsync()
    {
        if (_part.Count > 0) await PassPartAsync().ConfigureAwait(false);
        await _taking.ConfigureAwait(false);
    }

    /// <summary>Finds the added entry with the lowest sequence of a feed that the store still lacks.</summary>
    public OfferedEntry? FindUntaken(Source source)
    {
        var offered = _offered.GetValueOrDefault(source) ?? [];
        OfferedEntry? lowest = null;
        foreach (var entry in store.Read(peer => offered.FindAll(each => peer.Lacks(each.Info))))
        {
            if (lowest is null || entry.Info.FirstSequence < lowest.Value.Info.FirstSequence) lowest = entry;
        }

        return lowest;
    }

    private async ValueTask PassPartAsync()
    {
        await _taking.ConfigureAwait(false);
        _taking = store.TakeAsync(_part, cancellationToken).AsTask();
        _part = [];
        _bytes = 0;
    }
}
