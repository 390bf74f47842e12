using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Finds the index under which the store's replay table has the reducers and guards for an update. Usually this is the index of the
/// update's kind. But the reducers and guards of a kind may depend on the version of the application that wrote the update. The table then
/// has an extra index for each range of versions that needs separate treatment, and an update from such a range gets that index.
/// </summary>
internal sealed class KindVersions
{
    // One item for each extra index, in the order of the kinds.
    private readonly ImmutableArray<VersionedKind> _versioned;

    // For each kind, the position of its first item in _versioned. The items of a kind end where those of the next kind start.
    private readonly int[] _starts;

    // The extra index of the first item of _versioned. Item i has this index plus i.
    private readonly int _firstTableIndex;

    private KindVersions(ImmutableArray<VersionedKind> versioned, int kinds, int firstTableIndex)
    {
        (_versioned, _firstTableIndex, _starts) = (versioned, firstTableIndex, new int[kinds + 1]);

        // Count the items of each kind. Then add up these numbers, which gives the positions.
        foreach (var item in versioned) _starts[item.Kind + 1]++;
        for (var kind = 0; kind < kinds; kind++) _starts[kind + 1] += _starts[kind];
    }

    /// <summary>
    /// Creates the lookup for a store. Returns <see langword="null"/> if the version that wrote an update never matters.
    /// </summary>
    public static KindVersions? Of<TState>(ReplayTable<TState> table) =>
        table.VersionedKinds is { IsEmpty: false } versioned
            ? new KindVersions(versioned, table.Kinds.Length, table.Kinds.Length + table.LocalKinds.Length)
            : null;

    /// <summary>
    /// The index in the replay table for an update of <paramref name="kind"/> that <paramref name="version"/> of the application wrote.
    /// </summary>
    public int IndexOf(int kind, int version)
    {
        for (var i = _starts[kind]; i < _starts[kind + 1]; i++)
        {
            if (version >= _versioned[i].First && version <= _versioned[i].Last) return _firstTableIndex + i;
        }

        return kind;
    }
}
