using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>
/// The reducers of a store by the action and the slice that they serve. For each version of the application there is at most one.
/// </summary>
internal sealed class ReducerSlots
{
    /// <summary>Stands for the root state in place of a slice.</summary>
    public const string Root = "";

    private readonly Dictionary<string, List<(string Slice, ReducerModel Reducer)>> _byAction = new(StringComparer.Ordinal);

    public bool IsEmpty => _byAction.Count == 0;

    public IEnumerable<(string Slice, ReducerModel Reducer)> All => _byAction.Values.SelectMany(static slots => slots);

    public void Add(string action, string slice, ReducerModel reducer)
    {
        if (!_byAction.TryGetValue(action, out var slots)) _byAction.Add(action, slots = []);
        slots.Add((slice, reducer));
    }

    /// <summary>The reducer that serves the same action and slice for some of the same versions, if there is one.</summary>
    public ReducerModel? FindRival(string action, string slice, ReducerModel reducer) => _byAction.TryGetValue(action, out var slots)
        ? slots.Find(other => other.Slice == slice && other.Reducer.Versions.Overlaps(reducer.Versions)).Reducer
        : null;

    public ReducerModel? Find(string action, string slice, int version)
    {
        if (!_byAction.TryGetValue(action, out var slots)) return null;
        foreach (var slot in slots)
        {
            if (slot.Slice == slice && slot.Reducer.Versions.Includes(version)) return slot.Reducer;
        }

        return null;
    }

    /// <summary>All reducers of an action.</summary>
    public IEnumerable<ReducerModel> Of(string action) =>
        _byAction.TryGetValue(action, out var slots) ? slots.Select(static slot => slot.Reducer) : [];
}
