using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>The position of one effect in the log. No cut passes the stored one.</summary>
internal sealed class Lease(string name)
{
    private readonly Lock _gate = new();
    private volatile EffectGap? _gap;
    private ImmutableDictionary<string, EffectDoubt> _doubts = ImmutableDictionary<string, EffectDoubt>.Empty;

    public string Name => name;

    public EffectCursor Cursor
    {
        get
        {
            lock (_gate) return field;
        }

        set
        {
            lock (_gate) field = value;
        }
    }

    /// <summary>The cursor in the storage; <see langword="null"/> if the effect is new.</summary>
    public EffectCursor? Stored { get; set; }

    /// <summary>When the update was decided that the effect has last reached, in this opening.</summary>
    public DateTimeOffset? Reached
    {
        get
        {
            lock (_gate) return field;
        }

        set
        {
            lock (_gate) field = value;
        }
    }

    /// <summary>The updates that the effect has missed, until an operator accepts that.</summary>
    public EffectGap? Gap { get => _gap; set => _gap = value; }

    /// <summary>The doubts by the keys of their calls, until an attempt or an operator ends them.</summary>
    public ImmutableDictionary<string, EffectDoubt> Doubts => Volatile.Read(ref _doubts);

    public void SetDoubt(string key, EffectDoubt? doubt) =>
        ImmutableInterlocked.Update(ref _doubts, doubts => doubt is null ? doubts.Remove(key) : doubts.SetItem(key, doubt));
}

/// <summary>
/// Updates that a cut has removed while their effect held no lease. It is stored as the CBOR array <c>[updates, end, found at]</c>.
/// </summary>
/// <param name="Updates">Their number.</param>
/// <param name="End">The position after the last of them.</param>
/// <param name="FoundAt">When that was noticed, in milliseconds since the Unix epoch.</param>
internal sealed record EffectGap(ulong Updates, ulong End, long FoundAt)
{
    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static EffectGap Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(3);
        return new EffectGap(reader.ReadUInt64(), reader.ReadUInt64(), BatchHeader.ReadWallClock(ref reader));
    }

    public byte[] ToBytes()
    {
        var writer = new CborWriter(stackalloc byte[FieldSize.Small + (3 * FieldSize.UInt64)]);
        writer.WriteArrayHeader(3);
        writer.WriteUInt64(Updates);
        writer.WriteUInt64(End);
        writer.WriteInt64(FoundAt);
        return writer.Written.ToArray();
    }
}
