using System.Collections.Immutable;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt.Causality;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// The dots that an action's author had observed in a flag, an <see cref="MVRegister{T}"/> or an <see cref="RWSet{T}"/>. The action carries
/// them, so that its reducer cancels or replaces these changes and no others.
/// </summary>
/// <remarks>Call <c>Observe</c> when you dispatch the action. In the reducer, pass the result to the same CRDT.</remarks>
[DebuggerDisplay("{Dots.Length} dots")]
[JsonConverter(typeof(CrdtJsonConverter<ObservedDots>))]
public sealed class ObservedDots : IEquatable<ObservedDots>, ICborCodec<ObservedDots>, IJsonReadable
{
    /// <summary>The size of a part of <see cref="Split"/>: half of what an update holds.</summary>
    internal const int PartBytes = 16 * 1024;

    internal ObservedDots(Dot[] dots) => Array = dots;

    /// <summary>The dots, ascending.</summary>
    public ImmutableArray<Dot> Dots => ImmutableCollectionsMarshal.AsImmutableArray(Array);

    /// <summary>Whether nothing was observed.</summary>
    public bool IsEmpty => Array.Length == 0;

    internal Dot[] Array { get; }

    /// <summary>
    /// Splits an observation that may be too large for one action, because hundreds of sources have written. Dispatch each part as an
    /// update of its own. Together they have the effect of the whole, but that is not atomic: peers see the states in between.
    /// </summary>
    /// <returns>At least one part. Each takes at most 16 KiB, apart from its element or key.</returns>
    public IReadOnlyList<ObservedDots> Split() =>
        IsEmpty ? [this] : [.. Array.Chunk((PartBytes / Dot.GetMaxSize(default)) - 1).Select(static dots => new ObservedDots(dots))];

    /// <summary>Whether both observed the same dots.</summary>
    public bool Equals([NotNullWhen(true)] ObservedDots? other) => other is not null && DotSets.AreEqual(Array, other.Array);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ObservedDots);

    /// <inheritdoc/>
    public override int GetHashCode() => IsEmpty ? 0 : HashCode.Combine(Array.Length, Array[0]);

    void IJsonReadable.WriteJsonValue(Utf8JsonWriter writer, JsonSerializerOptions options)
    {
        writer.WriteStartArray();
        foreach (var dot in Array) writer.WriteStringValue(dot.ToString());
        writer.WriteEndArray();
    }

    /// <inheritdoc/>
    public static int GetMaxSize(ObservedDots value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(5 + (Dot.GetMaxSize(default) * value.Array.Length));
    }

    /// <summary>Writes <c>[dot*]</c>, ascending.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, ObservedDots value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(value.Array.Length);
        foreach (var dot in value.Array) Dot.Write(ref writer, dot);
    }

    /// <inheritdoc/>
    public static ObservedDots Read(ref CborReader reader)
    {
        var count = reader.ReadArrayHeader();
        reader.Enter();
        var dots = new List<Dot>();
        for (var index = 0; index < count; index++)
        {
            var start = reader.Position;
            dots.Add(Dot.Read(ref reader));
            if (index > 0 && dots[index - 1] >= dots[index]) Refuse.OutOfOrder(start, "Observed dots");
        }

        reader.Leave();
        return new ObservedDots([.. dots]);
    }

    /// <summary>Whether both observed the same dots.</summary>
    public static bool operator ==(ObservedDots? left, ObservedDots? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they observed different dots.</summary>
    public static bool operator !=(ObservedDots? left, ObservedDots? right) => !(left == right);
}
