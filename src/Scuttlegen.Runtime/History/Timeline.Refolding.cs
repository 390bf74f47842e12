using System.Runtime.InteropServices;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Computes a saved state again after an upgrade. The updates are folded as they are read, and not kept. So the memory does not grow with
/// the log, and the history then begins as it does with any saved state.
/// </content>
internal sealed partial class Timeline<TState>
{
    private const int UpdatesPerRefoldStep = 64;

    /// <summary>Folds the updates that an outdated state has contained, and puts the result in its place.</summary>
    /// <returns>After each step, the share of these updates that is folded, from 0 to 1.</returns>
    private IEnumerable<double> Refold(SavedState<TState> outdated)
    {
        var (state, count, step) = (_log.State, 0, new List<LogEntry>());
        using var updates = (Order?.ReadDecided(outdated, ReadSaved) ?? MergeSaved(outdated)).GetEnumerator();
        for (var hasMore = true; hasMore && Halt is null; step.Clear())
        {
            RejectedPlaces? places = null;
            while (step.Count < UpdatesPerRefoldStep && (hasMore = updates.MoveNext()))
            {
                step.Add(updates.Current.Entry);
                places = updates.Current.Places;
            }

            _log.FoldAside(count, CollectionsMarshal.AsSpan(step), places, ref state);
            count += step.Count;
            if (step.Count > 0) yield return Math.Min(1, (double)count / outdated.Count);
        }

        // An authority's order ends early at an update that this build cannot read. All updates are loaded then.
        if (Order is null || count == outdated.Count) _saved = outdated with { State = state, Count = count, HasState = true };
    }

    private IEnumerable<SavedUpdate> MergeSaved(SavedState<TState> outdated)
    {
        // Each feed is in stamp order. The queue holds the next update of each.
        var next = new PriorityQueue<IEnumerator<LogEntry>, LogEntry>(new StampOrder(_sources));
        foreach (var outline in outdated.Feeds) Advance(DecodeSaved(outline).GetEnumerator());
        while (next.TryDequeue(out var feed, out var entry))
        {
            yield return new SavedUpdate(entry, Places: null);
            Advance(feed);
        }

        void Advance(IEnumerator<LogEntry> feed)
        {
            if (feed.MoveNext()) next.Enqueue(feed, feed.Current);
        }
    }

    private IEnumerable<LogEntry> DecodeSaved(FeedOutline outline)
    {
        _feeds.TryGet(outline.Source, out var feed);
        var entries = new List<LogEntry>();
        foreach (var batch in ReadSaved(feed, outline.LastSequence))
        {
            entries.Clear();
            _decoder.DecodeStored(batch, feed.Source, feed.Index, entries);
            foreach (var entry in entries) yield return entry;
        }
    }

    /// <summary>The batches of a feed that the saved state contains, because that state cannot be used as it is.</summary>
    private IEnumerable<Batch> ReadSaved(Feed feed, ulong lastSequence)
    {
        foreach (var batch in feed.Snapshot(feed.FirstBatchAfter(lastSequence)))
        {
            SavedBatchRead?.Invoke(feed.Source, batch);
            yield return batch;
        }
    }
}
