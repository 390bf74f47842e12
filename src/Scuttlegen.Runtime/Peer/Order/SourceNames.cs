using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Names the pending updates that this peer has seen (<see cref="SeenUpdates"/>), and resolves such names.</summary>
/// <param name="feeds">The feeds.</param>
internal sealed class SourceNames(FeedSet feeds)
{
    private readonly Dictionary<ulong, Feed> _feeds = [];
    private int _indexed;

    // For each other feed, its last ready update that has an effect and that no batch of this peer has named yet.
    private readonly Dictionary<Feed, LogEntry> _unnamed = [];

    /// <summary>The feed with a short name; <see langword="null"/> if this peer does not know it.</summary>
    public Feed? Find(ulong name)
    {
        for (; _indexed < feeds.Count; _indexed++) _feeds.TryAdd(SeenUpdates.HashOf(feeds[_indexed].Source), feeds[_indexed]);
        return _feeds.GetValueOrDefault(name);
    }

    /// <summary>Notes that an update of another source is ready.</summary>
    public void NoteReady(in LogEntry entry)
    {
        if (entry.Kind != LogEntry.NoKind) _unnamed[feeds[entry.Source]] = entry;
    }

    /// <summary>Forgets the ready updates, because they are read again.</summary>
    public void Clear() => _unnamed.Clear();

    /// <summary>Returns the extension for this peer's next batch; <see langword="null"/> if there is nothing new to name.</summary>
    /// <param name="decided">The decided updates, which need not be named.</param>
    /// <param name="mayWrite">
    /// Whether a peer may write. The updates of other peers are not named, or anybody could make this peer's updates wait.
    /// </param>
    public byte[]? TakeSeen(DecidedUpdates decided, Func<PeerId, bool> mayWrite)
    {
        if (_unnamed.Count == 0) return null;
        var seen = _unnamed
            .Where(item => item.Value.Sequence > decided.LastSequenceOf(item.Key.Source) && mayWrite(item.Key.Source.Peer))
            .OrderByDescending(static item => new Stamp(item.Value.Time, item.Key.Source))
            .Take(SeenUpdates.MaxSources)
            .Select(static item => (SeenUpdates.HashOf(item.Key.Source), item.Value.Sequence))
            .ToList();
        _unnamed.Clear();
        return seen.Count == 0 ? null : SeenUpdates.Write(seen);
    }
}
