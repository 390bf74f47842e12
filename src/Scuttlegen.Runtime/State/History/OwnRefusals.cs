using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Finds out when a guard begins or ceases to refuse one of this peer's own updates. Only the refused updates are remembered.
/// </summary>
internal sealed class OwnRefusals(SourceTable sources, PeerId self)
{
    // The most updates in _refused. When the set is full, it is cleared. Then a refusal may be reported twice, or the store may not report
    // that the update takes effect after all.
    private const int MaxRefused = 4096;

    // The updates that were reported as refused. The key has the logical time instead of the sequence, because local actions have no
    // sequence.
    private HashSet<(int Source, ulong Time)> _refused = [];

    // The updates that guards have judged since the last call of TakeChanged. A replay may judge an update more than once, and the last
    // answer counts.
    private readonly Dictionary<(int Source, ulong Time), (int Kind, string? Guard)> _judged = [];

    /// <summary>Whether refusals are reported, which runs guards twice. If not, nothing is noted.</summary>
    public bool IsWatching { get; set; }

    /// <summary>
    /// A copy for a replay on another thread. When the result of the replay is shown, the copy replaces this instance, and reports what has
    /// changed.
    /// </summary>
    public OwnRefusals Copy() => new(sources, self) { IsWatching = IsWatching, _refused = [.. _refused] };

    /// <summary>
    /// Call this on a copy before it replaces <paramref name="original"/>. The copy learns what the original has reported meanwhile, so
    /// that <see cref="TakeChanged"/> reports only what differs from that.
    /// </summary>
    public void CatchUpWith(OwnRefusals original)
    {
        if (_refused.Count > 0 || original._refused.Count > 0) _refused = [.. original._refused];
    }

    /// <summary>Whether this peer wrote an update.</summary>
    public bool IsOwn(in LogEntry entry) => sources[entry.Source].Peer == self;

    /// <summary>Notes whether a guard refuses an update.</summary>
    /// <param name="entry">The update.</param>
    /// <param name="guard">The guard that refuses it; <see langword="null"/> if none does.</param>
    public void Note(in LogEntry entry, string? guard)
    {
        var update = (entry.Source, entry.Time);

        // Note the answer only if a guard refuses the update now or has refused it before. Most updates are never refused.
        if (guard is not null || _refused.Contains(update) || _judged.ContainsKey(update)) _judged[update] = (entry.Kind, guard);
    }

    /// <summary>
    /// The updates that a guard has begun or ceased to refuse since the last call, in stamp order. Each comes with the guard that refuses
    /// it now; <see langword="null"/> if none does.
    /// </summary>
    public IReadOnlyList<(Stamp Stamp, int Kind, string? Guard)> TakeChanged()
    {
        if (_judged.Count == 0) return [];
        var changed = new List<(Stamp Stamp, int Kind, string? Guard)>();
        foreach (var (update, (kind, guard)) in _judged)
        {
            if (guard is not null && _refused.Count >= MaxRefused) _refused.Clear();
            var hasChanged = guard is null ? _refused.Remove(update) : _refused.Add(update);
            if (hasChanged) changed.Add((new Stamp(update.Time, sources[update.Source]), kind, guard));
        }

        _judged.Clear();
        changed.Sort(static (x, y) => x.Stamp.CompareTo(y.Stamp));
        return changed;
    }
}
