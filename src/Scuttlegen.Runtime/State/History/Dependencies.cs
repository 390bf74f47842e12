using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Determines which slices a change can affect, so that a replay folds only the slices that it needs. A slice is a member of the root
/// state. To fold a slice means to compute it by applying the updates to it, one after the other. Sets of slices are sets of bits
/// (<see cref="KindFacts"/>).
/// </summary>
/// <remarks>
/// A kind "has thrown" if one of its reducers or guards has ever thrown. All slices that such a kind writes count as depending on each
/// other. The reason: a change of one slice may decide whether a reducer throws, and then the whole update changes no slice.
/// </remarks>
internal sealed class Dependencies(ImmutableArray<KindFacts> kinds, Dependencies? original = null)
{
    private const int MaxGroups = 64;

    // Copies share all arrays, so a change replaces the array.
    private bool[] _hasThrown = original?._hasThrown ?? new bool[kinds.Length];

    // A group is an update that holds several actions. This list says which slices the groups read and write; groups with the same slices
    // share one item. Once the list has MaxGroups items, the slices of further groups are added to the last item. A group also counts as
    // reading all slices that it writes, so it does not matter whether it has thrown.
    private KindFacts[] _groups = original?._groups ?? [];

    // For each kind: whether the application's developer promises that its updates commute, and no check has refuted this promise.
    private bool[] _promises = original?._promises ?? PromisesOf(kinds);

    // For each kind: whether its updates commute with those of all other kinds.
    private bool[] _commutes = original?._commutes ?? FindCommuting(kinds, PromisesOf(kinds));

    /// <summary>A copy that can be changed independently.</summary>
    public Dependencies Copy() => new(kinds, this);

    /// <summary>
    /// The slices that an update of the log writes. If the update holds several actions, this method also remembers which slices they read
    /// and write, for <see cref="ReachedFrom"/> and <see cref="NeededFor"/>.
    /// </summary>
    public ulong WritesOf(in LogEntry entry)
    {
        if (entry.Kind == LogEntry.NoKind) return 0;
        if (entry.Kind != LogEntry.GroupKind) return kinds[entry.Kind].Writes;
        var facts = ((ActionGroup)entry.Action!).Facts;
        NoteGroup(facts);
        return facts.Writes;
    }

    /// <summary>
    /// Adds what <paramref name="other"/> remembers about updates with several actions. Call this method when the updates of its log are
    /// inserted into this log.
    /// </summary>
    public void Join(Dependencies other) => Array.ForEach(other._groups, NoteGroup);

    /// <summary>
    /// Whether late updates of <paramref name="kind"/> may be applied without a replay, because the order does not matter. They must
    /// commute with the updates of all kinds, and none of them may have thrown. An update that holds several actions is always replayed.
    /// </summary>
    public bool Commutes(int kind) =>
        kind == LogEntry.NoKind || (kind != LogEntry.GroupKind && _commutes[kind] && !_hasThrown[kind]);

    /// <summary>
    /// Notes that the updates of <paramref name="kind"/> do not commute, although the developer promised it. From then on, another kind
    /// does not count as commuting either if it writes a slice that <paramref name="kind"/> reads or writes.
    /// </summary>
    public void RefutePromise(int kind)
    {
        _promises = [.. _promises];
        _promises[kind] = false;
        _commutes = FindCommuting(kinds, _promises);
    }

    /// <summary>Notes that a reducer or guard of <paramref name="kind"/> threw.</summary>
    /// <returns>Whether this is the first time.</returns>
    public bool NoteThrown(int kind)
    {
        if (_hasThrown[kind]) return false;
        _hasThrown = [.. _hasThrown];
        _hasThrown[kind] = true;
        return true;
    }

    /// <summary>
    /// The slices that may change when the slices in <paramref name="touched"/> change. If the guard or root-level reducer of a kind reads
    /// a slice that may change, all slices that the kind writes may change too, and so on. The same is true if the kind has ever thrown and
    /// writes a slice that may change.
    /// </summary>
    public ulong ReachedFrom(ulong touched)
    {
        // Go through all kinds again until that adds no more slices.
        ulong before;
        do
        {
            before = touched;
            for (var kind = 0; kind < kinds.Length; kind++)
            {
                var facts = kinds[kind];
                if ((facts.Reads & touched) != 0 || (_hasThrown[kind] && (facts.Writes & touched) != 0)) touched |= facts.Writes;
            }

            foreach (var group in _groups)
            {
                if ((group.Reads & touched) != 0) touched |= group.Writes;
            }
        }
        while (before != touched);

        return touched;
    }

    /// <summary>
    /// The slices that must be folded to compute the slices in <paramref name="needed"/>. If a kind writes a needed slice, its guard and
    /// root-level reducer run, so the slices that they read must be folded too. If the kind has ever thrown, all slices that it writes must
    /// be folded, because an exception in any of its reducers undoes the whole update.
    /// </summary>
    public ulong NeededFor(ulong needed)
    {
        // Go through all kinds again until that adds no more slices.
        ulong before;
        do
        {
            before = needed;
            for (var kind = 0; kind < kinds.Length; kind++)
            {
                var facts = kinds[kind];
                if ((facts.Writes & needed) != 0) needed |= facts.Reads | (_hasThrown[kind] ? facts.Writes : 0);
            }

            foreach (var group in _groups)
            {
                if ((group.Writes & needed) != 0) needed |= group.Reads;
            }
        }
        while (before != needed);

        return needed;
    }

    private static bool[] PromisesOf(ImmutableArray<KindFacts> kinds) => [.. kinds.Select(static kind => kind.Commutes)];

    private void NoteGroup(KindFacts facts)
    {
        if (_groups.Contains(facts)) return;
        if (_groups.Length < MaxGroups)
        {
            _groups = [.. _groups, facts];
            return;
        }

        var widened = new KindFacts(_groups[^1].Reads | facts.Reads, _groups[^1].Writes | facts.Writes);
        if (widened != _groups[^1]) _groups = [.. _groups[..^1], widened];
    }

    /// <summary>
    /// Finds the kinds whose updates commute with all others. A kind does so if <paramref name="promises"/> is true for it, and also for
    /// every kind that reads or writes one of the slices that it writes.
    /// </summary>
    private static bool[] FindCommuting(ImmutableArray<KindFacts> kinds, bool[] promises) =>
        [.. kinds.Select((kind, i) =>
            promises[i] && !kinds.Where((other, j) => !promises[j] && ((other.Reads | other.Writes) & kind.Writes) != 0).Any())];
}
