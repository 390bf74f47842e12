using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// The places that rejected insertions have left in texts and lists. A later edit may refer to such a place, because its author saw the
/// insertion as a prediction. Immutable.
/// </summary>
internal sealed class RejectedPlaces
{
    private readonly ImmutableDictionary<(Source Source, ulong Sequence), (int Position, ImmutableArray<EditPlaces> Edits)> _places;

    private RejectedPlaces(ImmutableDictionary<(Source, ulong), (int, ImmutableArray<EditPlaces>)> places) => _places = places;

    public static RejectedPlaces Empty { get; } = new([]);

    public bool IsEmpty => _places.IsEmpty;

    /// <summary>Adds the places of a rejected update.</summary>
    /// <param name="source">The source of the update.</param>
    /// <param name="sequence">Its sequence.</param>
    /// <param name="position">Its index in the history; negative if a snapshot covers it.</param>
    /// <param name="edits">The places of its actions.</param>
    public RejectedPlaces Add(Source source, ulong sequence, int position, ImmutableArray<EditPlaces> edits) =>
        _places.ContainsKey((source, sequence)) ? this : new(_places.Add((source, sequence), (position, edits)));

    /// <summary>The places of an update that was rejected before a position in the history; empty if there are none.</summary>
    public ImmutableArray<EditPlaces> Find(Source source, ulong sequence, int before) =>
        _places.TryGetValue((source, sequence), out var found) && found.Position < before ? found.Edits : [];
}

/// <summary>The places of the items that one action inserts.</summary>
/// <param name="Part">The number of the action in its update.</param>
/// <param name="Bytes">The result of <see cref="Runtime.ReplayTable{TState}.GetPlaces"/>.</param>
internal readonly record struct EditPlaces(int Part, ReadOnlyMemory<byte> Bytes);
