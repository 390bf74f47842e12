using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The places that refused insertions have left in a store without an authority. A late update can change a refusal there, so the places
/// are a part of the state, unlike the final <see cref="RejectedPlaces"/>. Immutable.
/// </summary>
internal sealed class RefusedPlaces
{
    private const int Fields = 4;
    private const int MaxHeadBytes = FieldSize.Small + FieldSize.Source + FieldSize.UInt64 + (2 * FieldSize.UInt32);

    private readonly ImmutableSortedDictionary<(Source Source, ulong Sequence, int Part), ImmutableArray<byte>> _places;

    private RefusedPlaces(ImmutableSortedDictionary<(Source, ulong, int), ImmutableArray<byte>> places) => _places = places;

    public static RefusedPlaces Empty { get; } = new(ImmutableSortedDictionary<(Source, ulong, int), ImmutableArray<byte>>.Empty);

    public bool IsEmpty => _places.IsEmpty;

    public static RefusedPlaces Read(ref CborReader reader)
    {
        var count = reader.ReadArrayHeader();
        reader.Enter();
        var places = Empty._places.ToBuilder();
        (Source, ulong, int)? previous = null;
        for (var i = 0; i < count; i++)
        {
            var start = reader.Position;
            reader.ReadArrayHeader(Fields);
            var action = (reader.ReadSource(), reader.ReadUInt64(), (int)reader.ReadUInt16());
            if (previous?.CompareTo(action) >= 0)
                throw new WireFormatException(WireFormatError.OutOfRange, start, "Places stand in the order of their actions, each once");
            places.Add(action, [.. reader.ReadBytes()]);
            previous = action;
        }

        reader.Leave();
        return new(places.ToImmutable());
    }

    /// <summary>Adds the places of an action, as <see cref="Runtime.ReplayTable{TState}.GetPlaces"/> gives them.</summary>
    public RefusedPlaces Add(Source source, ulong sequence, int part, byte[] places) =>
        new(_places.SetItem((source, sequence, part), [.. places]));

    /// <summary>The places of an action; empty if it has left none.</summary>
    public ReadOnlyMemory<byte> Find(Source source, ulong sequence, int part) =>
        _places.TryGetValue((source, sequence, part), out var found) ? found.AsMemory() : default;

    public bool HasSameEntries(RefusedPlaces? other) => ReferenceEquals(this, other)
        || (_places.Count == other?._places.Count && _places.Zip(other._places).All(static pair =>
            pair.First.Key == pair.Second.Key && pair.First.Value.AsSpan().SequenceEqual(pair.Second.Value.AsSpan())));

    public int GetMaxSize() => checked(FieldSize.UInt32 + _places.Sum(static entry => MaxHeadBytes + entry.Value.Length));

    /// <summary>Writes <c>[[source, sequence, part, bytes]*]</c>.</summary>
    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(_places.Count);
        foreach (var ((source, sequence, part), bytes) in _places)
        {
            writer.WriteArrayHeader(Fields);
            writer.WriteSource(source);
            writer.WriteUInt64(sequence);
            writer.WriteUInt32((uint)part);
            writer.WriteBytes(bytes.AsSpan());
        }
    }
}
