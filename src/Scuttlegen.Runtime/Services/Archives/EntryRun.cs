using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Consecutive entries of one feed, which are offered as one frame. The last signature covers all their batches, so the store checks one
/// signature instead of one for each entry.
/// </summary>
internal sealed class EntryRun
{
    private readonly List<Batch> _batches = [];
    private readonly (StoreId Store, Source Sender, BatchSection Section)? _first;
    private int _bytes;

    /// <param name="entry">The first entry.</param>
    /// <param name="content">Its content, if further entries may be joined to it.</param>
    public EntryRun(ArchiveEntry entry, (StoreId Store, Source Sender, BatchSection Section)? content)
    {
        _first = content;
        Add(entry, content?.Section.Batches ?? []);
    }

    public List<ArchiveEntry> Entries { get; } = [];

    /// <summary>Adds an entry if it continues the run, and one signature may cover both.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="content">Its content.</param>
    /// <param name="maxBytes">The most bytes that one signature may cover.</param>
    public bool TryAdd(ArchiveEntry entry, (StoreId Store, Source Sender, BatchSection Section) content, int maxBytes)
    {
        var (last, batches) = (Entries[^1].Info, content.Section.Batches);
        var continues = content.Store == _first?.Store
            && content.Section.ChainBefore == last.Hash
            && entry.Info.FirstSequence == last.Sequence + 1;
        var fits = _batches.Count + batches.Length <= Feed.MaxRunBatches && _bytes + SizeOf(batches) <= maxBytes;
        if (continues && fits) Add(entry, batches);
        return continues && fits;
    }

    public ReadOnlyMemory<byte> ToFrame()
    {
        if (Entries is [var only]) return only.Frame;

        // The store would not check the inner signatures, so it must not get and keep them.
        var batches = _batches.ConvertAll(static batch => batch.WithSignature(default));
        batches[^1] = _batches[^1];
        var (store, sender, first) = _first!.Value;
        return LiveMessage.ToFrame(store, sender, new BatchSection(first.Source, first.ChainBefore, [.. batches]));
    }

    private static int SizeOf(Batch[] batches) => batches.Sum(static batch => batch.Length);

    private void Add(ArchiveEntry entry, Batch[] batches)
    {
        Entries.Add(entry);
        _batches.AddRange(batches);
        _bytes += SizeOf(batches);
    }
}
