using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>
/// Finds the kinds whose updates have other rules if another version of the application wrote them. Such updates get indices of their own
/// when they are decoded. So other kinds, and the stores that use none of this, pay nothing.
/// </summary>
/// <param name="store">The store.</param>
/// <param name="latest">The latest version for which the store has rules.</param>
/// <param name="methodsOf">The versions that each reducer and guard of an action serves, and whether the method reads the version.</param>
/// <param name="bind">Binds an action as one version writes it.</param>
internal sealed class VersionBinder(
    StoreModel store,
    int latest,
    Func<ActionFacts, List<(VersionRange Versions, bool ReadsVersion)>> methodsOf,
    Func<ActionFacts, int, KindBinding> bind)
{
    /// <summary>
    /// The latest version for which a store has rules. It may be later than the store's own, so that peers can know of a change
    /// before it comes: that a rule begins, or that one ends.
    /// </summary>
    public static int LatestOf(StoreModel store, IEnumerable<ReducerModel> reducers, HookSet hooks) =>
        reducers.Where(reducer => StoreBinder.Concerns(store, reducer)).Select(static reducer => reducer.Versions)
            .Concat(hooks.Guards.Where(guard => HookBinder.Concerns(store, guard)).Select(static guard => guard.Versions))
            .Select(static versions => versions.Until < VersionRange.Latest ? versions.Until + 1 : versions.Since)
            .Append(store.Version)
            .Max();

    /// <summary>Binds the gossiped kinds.</summary>
    /// <param name="actions">Their actions, in the order of the kinds.</param>
    /// <param name="firstIndex">The index of the first versioned kind.</param>
    /// <returns>The kinds as the present version writes them, and as other versions do.</returns>
    public (EquatableArray<KindBinding> Kinds, EquatableArray<KindBinding> Versioned) Bind(
        IReadOnlyList<ActionFacts> actions, int firstIndex)
    {
        var kinds = new List<KindBinding>(actions.Count);
        var versioned = new List<KindBinding>();
        foreach (var action in actions)
        {
            var methods = methodsOf(action);
            var isSameInAll = methods.TrueForAll(static method => method.Versions == VersionRange.All && !method.ReadsVersion);
            kinds.Add(isSameInAll ? bind(action, 1) : BindVersions(action, kinds.Count, StartsOf(methods), firstIndex, versioned));
        }

        return (kinds.ToEquatableArray(), versioned.ToEquatableArray());
    }

    /// <summary>Returns a kind as the present version writes it, and adds the others to <paramref name="versioned"/>.</summary>
    private KindBinding BindVersions(ActionFacts action, int kind, List<int> starts, int firstIndex, List<KindBinding> versioned)
    {
        var present = starts.FindLastIndex(start => start <= store.Version);
        var bound = starts.ConvertAll(start => bind(action, start));
        var index = firstIndex + versioned.Count;
        var indices = starts.ConvertAll(start => start == starts[present] ? kind : index++);

        // From the last to the first: an update of one version may have to follow the rules of a later one.
        for (var i = starts.Count - 1; i >= 0 && starts.Count > 1; i--)
        {
            if (i == starts.Count - 1)
            {
                bound[i] = bound[i] with { WrittenBy = new WrittenBy(kind, starts[i], int.MaxValue, null, IsSameAsNext: false) };
                continue;
            }

            var own = bound[i];
            var next = bound[i + 1];
            bound[i] = own with
            {
                WrittenBy = new WrittenBy(kind, starts[i], starts[i + 1] - 1, indices[i + 1], HaveSameRules(own, next)),
                Facts = store.MinimumVersion is null ? own.Facts : Union(own.Facts, next.Facts),
            };
        }

        versioned.AddRange(bound.Where((_, i) => i != present));
        return bound[present];
    }

    /// <summary>
    /// The versions with which the rules of a kind change, from 1 on. A method that reads the version may change with each.
    /// </summary>
    private List<int> StartsOf(IReadOnlyCollection<(VersionRange Versions, bool ReadsVersion)> methods)
    {
        var starts = new SortedSet<int> { 1 };
        foreach (var (versions, _) in methods)
        {
            starts.Add(versions.Since);
            if (versions.Until < latest) starts.Add(versions.Until + 1);
        }

        if (methods.Any(static method => method.ReadsVersion)) starts.UnionWith(Enumerable.Range(1, latest));
        return [.. starts];
    }

    private static bool HaveSameRules(KindBinding one, KindBinding other) =>
        one.Slices.Equals(other.Slices) && Equals(one.Root, other.Root) && one.Hooks.Guards.Equals(other.Hooks.Guards);

    private static SliceFacts Union(SliceFacts one, SliceFacts other) => new(
        one.Reads | other.Reads, one.Writes | other.Writes, one.RootWrites | other.RootWrites, one.Commutes && other.Commutes);
}
