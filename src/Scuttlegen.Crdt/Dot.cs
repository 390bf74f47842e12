using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json.Serialization;
using Scuttlegen.Json;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A dot: the unique id of one change to one CRDT. It consists of a source, the sequence number of that source's update, and the number of
/// the change within the update. Dots are ordered by source, then sequence, then number.
/// </summary>
/// <remarks>
/// <para>
/// No two changes to one CRDT may share a dot. A source uses its dots in ascending order and may skip some: an update that makes no dot
/// leaves a gap. The numbers alone do not tell such a gap from a dot that has not arrived. <see cref="ORSet{T}"/> explains how causal
/// contexts still stay compact.
/// </para>
/// <para>
/// In a reducer, pass the context in place of a dot, as in <c>Add(tag, context)</c>. If one action changes
/// a set, map or tree several times, pass <c>n</c> = 0, 1, 2, …
/// An edit of a text or list uses one number for each character or item, so give each action one edit. Outside a store,
/// keep a counter for each replica and use it as the sequence.
/// </para>
/// <para>
/// P. S. Almeida et al., "Scalable and Accurate Causality Tracking for Eventually Consistent Stores", DAIS 2014. In the paper, a dot is a
/// pair of replica and counter.
/// </para>
/// </remarks>
/// <param name="Source">The source that made the change.</param>
/// <param name="Sequence">The sequence number of the update in its source's feed, from 1.</param>
/// <param name="N">The number of the change within the update, from 0.</param>
[JsonConverter(typeof(TextJsonConverter<Dot>))]
public readonly record struct Dot(Source Source, ulong Sequence, uint N) : IComparable<Dot>, ISpanParsable<Dot>, ICborCodec<Dot>
{
    internal const int ItemCount = 3;

    /// <summary>The dot's place on the line of its source's dots: one number, so that spans of dots are spans of integers.</summary>
    internal UInt128 Position => ToPosition(Sequence, N);

    // If several actions were dispatched as one update, each has so many numbers for its changes.
    internal const uint NumbersPerPart = 1 << 19;

    /// <summary>The number of the action, within its update, to which the dot belongs.</summary>
    internal int Part => (int)(N / NumbersPerPart);

    /// <summary>The dot that <c>Dot.From(context)</c> gives that action.</summary>
    internal Dot FirstOfAction => this with { N = NumberWithin(Part, 0) };

    /// <summary>The dot of the action that is being reduced.</summary>
    /// <param name="context">The context of the running reducer.</param>
    /// <param name="n">
    /// The number of the change within the action, ascending from 0. Give each change that one action makes to one CRDT its own number. A
    /// second add with the same dot counts as a duplicate, and does nothing.
    /// </param>
    /// <exception cref="ArgumentNullException"><paramref name="context"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// Several actions were dispatched as one update, and <paramref name="n"/> is 524,288 or more.
    /// </exception>
    public static Dot From(ReplayContext context, uint n = 0)
    {
        ArgumentNullException.ThrowIfNull(context);
        if (context.PartCount > 1) ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(n, NumbersPerPart);
        return new Dot(context.Source, context.Sequence, NumberWithin(context.Part, n));
    }

    /// <inheritdoc/>
    public static int GetMaxSize(Dot value) => 1 + 2 + Source.Size + 9 + 5;

    /// <summary>Writes <c>[source, sequence, n]</c>, the source as a byte string.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, Dot value)
    {
        writer.WriteArrayHeader(ItemCount);
        writer.WriteSource(value.Source);
        writer.WriteUInt64(value.Sequence);
        writer.WriteUInt32(value.N);
    }

    /// <inheritdoc/>
    public static Dot Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(ItemCount);
        return ReadItems(ref reader);
    }

    /// <summary>Reads what follows the head.</summary>
    internal static Dot ReadItems(ref CborReader reader)
    {
        var source = reader.ReadSource();
        var start = reader.Position;
        var sequence = reader.ReadUInt64();
        if (sequence == 0) Refuse.OutOfRange(start, "Sequences begin at 1");
        return new Dot(source, sequence, reader.ReadUInt32());
    }

    /// <inheritdoc/>
    public int CompareTo(Dot other)
    {
        var order = Source.CompareTo(other.Source);
        return order != 0 ? order : Position.CompareTo(other.Position);
    }

    /// <summary><c>&lt;source&gt;:&lt;sequence&gt;.&lt;n&gt;</c>, the source in full.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Source}:{Sequence}.{N}");

    /// <summary>Parses the form that <see cref="ToString()"/> gives.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static Dot Parse(ReadOnlySpan<char> s, IFormatProvider? provider) => TryParse(s, provider, out var result)
        ? result
        : throw new FormatException("A dot has the form <source>:<sequence>.<n>, its sequence from 1.");

    /// <summary>Parses the form that <see cref="ToString()"/> gives.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static Dot Parse(string s, IFormatProvider? provider) => Parse(s.AsSpan(), provider);

    /// <summary>Parses the form that <see cref="ToString()"/> gives.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static Dot Parse(string s) => Parse(s.AsSpan(), null);

    /// <summary>Parses the form that <see cref="ToString()"/> gives.</summary>
    public static bool TryParse(ReadOnlySpan<char> s, IFormatProvider? provider, out Dot result)
    {
        result = default;
        var colon = s.IndexOf(':');
        if (colon < 0 || !Source.TryParse(s[..colon], provider, out var source)) return false;
        var numbers = s[(colon + 1)..];
        var point = numbers.IndexOf('.');
        if (point < 0 || !ulong.TryParse(numbers[..point], NumberStyles.None, CultureInfo.InvariantCulture, out var sequence) || sequence == 0) return false;
        if (!uint.TryParse(numbers[(point + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var n)) return false;
        result = new Dot(source, sequence, n);
        return true;
    }

    /// <summary>Parses the form that <see cref="ToString()"/> gives.</summary>
    public static bool TryParse([NotNullWhen(true)] string? s, IFormatProvider? provider, out Dot result) =>
        TryParse(s.AsSpan(), provider, out result);

    /// <summary>Whether <paramref name="left"/> comes first.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Whether <paramref name="left"/> comes first or is the same.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Whether <paramref name="left"/> comes last.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Whether <paramref name="left"/> comes last or is the same.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;

    /// <summary>Checks the number of a change. Callers may pass any type of integer.</summary>
    internal static uint NumberOf(long n)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(n);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(n, uint.MaxValue);
        return (uint)n;
    }

    /// <summary>The number within its update of a change that has the number <paramref name="n"/> within its action.</summary>
    internal static uint NumberWithin(int part, uint n) => checked(((uint)part * NumbersPerPart) + n);

    internal static UInt128 ToPosition(ulong sequence, uint n) => new(sequence >> 32, (sequence << 32) | n);

    /// <summary>Refuses the dot that no source can have made, <c>default</c> above all.</summary>
    internal void Validate(string parameterName)
    {
        if (Sequence == 0) throw new ArgumentOutOfRangeException(parameterName, "A dot's sequence begins at 1.");
    }
}
