using System.Collections.Immutable;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// The effects that a vertex of the call graph is known to have: the least trace to each cause. Only the nearest causes of each category
/// are kept, so the set is bounded however many members are reached.
/// </summary>
internal sealed class EffectSet
{
    private const int MaxOfCategory = 24;

    // Each list is sorted.
    private readonly Dictionary<EffectCategory, List<Trace>> _traces = [];

    public bool Contains(Trace trace) => _traces.TryGetValue(trace.Effect.Category, out var known) && known.Contains(trace);

    /// <returns>Whether the trace was new, or less than the one known to the same cause.</returns>
    public bool Offer(Trace trace)
    {
        if (!_traces.TryGetValue(trace.Effect.Category, out var known))
            _traces.Add(trace.Effect.Category, known = []);
        if (known.Count == MaxOfCategory && known[MaxOfCategory - 1].CompareTo(trace) <= 0)
            return false;
        var (cause, group) = (trace.CauseKey, new Sym(trace.Effect.Group));
        var same = known.FindIndex(other => other.CauseKey == cause && new Sym(other.Effect.Group) == group);
        if (same >= 0 && known[same].CompareTo(trace) <= 0)
            return false;
        if (same >= 0 || known.Count == MaxOfCategory)
            known.RemoveAt(same >= 0 ? same : MaxOfCategory - 1);
        var place = known.BinarySearch(trace);
        known.Insert(place < 0 ? ~place : place, trace);
        return true;
    }

    /// <summary>In <see cref="Trace"/>'s order.</summary>
    public ImmutableArray<Trace> Ordered() => [.. _traces.Values.SelectMany(static traces => traces).OrderBy(static trace => trace)];
}
