using System.Diagnostics.CodeAnalysis;
using System.Text;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The encoded value of a slot: the CBOR array <c>[kind, payload]</c>. Any thread may use it.</summary>
internal sealed class PresenceValue
{
    /// <summary>The largest size of a value, in bytes.</summary>
    public const int MaxBytes = 1024;

    private readonly int _payloadStart;

    // What the payload was decoded to last, so that the slots of one store share that work.
    private volatile object? _decoded;
    private volatile Type? _failedType;

    private PresenceValue(ReadOnlyMemory<byte> bytes, string kind, int payloadStart) =>
        (Bytes, Kind, _payloadStart) = (bytes, kind, payloadStart);

    public ReadOnlyMemory<byte> Bytes { get; }

    public string Kind { get; }

    /// <exception cref="ArgumentException">The value has no canonical form, or is too large.</exception>
    public static PresenceValue Encode<T>(T value)
        where T : IGossipAction<T>
    {
        if (value is null) throw new ArgumentNullException(nameof(value));
        using var sequences = LazySequences.Keep();
        var headBytes = FieldSize.Small + FieldSize.ShortStringHead + Encoding.UTF8.GetByteCount(T.Kind);
        var writer = new CborWriter(new byte[headBytes + T.GetMaxSize(value)]);
        writer.WriteArrayHeader(2);
        writer.WriteString(T.Kind);
        var payloadStart = writer.Length;
        try
        {
            T.Write(ref writer, value);
        }
        catch (WireFormatException failure)
        {
            throw new ArgumentException($"The presence '{T.Kind}' cannot be encoded: {failure.Message}", nameof(value), failure);
        }

        return writer.Length <= MaxBytes
            ? new PresenceValue(writer.Written.ToArray(), T.Kind, payloadStart)
            : throw new ArgumentException(
                $"The presence '{T.Kind}' has {writer.Length} bytes, but a slot holds at most {MaxBytes}. "
                    + "Keep large data in the state, and refer to it by an id.",
                nameof(value));
    }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static PresenceValue Read(ReadOnlyMemory<byte> bytes)
    {
        var reader = new CborReader(bytes.Span);
        var unknownFields = reader.ReadMessageHeader(2);
        var (kind, payloadStart) = (reader.ReadString(), reader.Position);
        reader.SkipValues(1 + unknownFields);
        reader.EnsureEnd();
        return new PresenceValue(bytes, kind, payloadStart);
    }

    public bool HasSameBytes(PresenceValue? other) => other is not null && Bytes.Span.SequenceEqual(other.Bytes.Span);

    /// <summary>Decodes the payload. That runs the application's code, so do not hold the store's lock.</summary>
    /// <param name="value">The result.</param>
    /// <param name="failure">Why the payload is no <typeparamref name="T"/>. It is given only the first time.</param>
    public bool TryDecode<T>([MaybeNullWhen(false)] out T value, out Exception? failure)
        where T : IGossipAction<T>
    {
        (value, failure) = (default, null);
        if (_decoded is T known)
        {
            value = known;
            return true;
        }

        if (_failedType == typeof(T)) return false;
        try
        {
            var reader = new CborReader(Bytes.Span[_payloadStart..]);
            _decoded = value = T.Read(ref reader);
            return true;
        }
        catch (Exception exception)
        {
            // The type's constructor may throw anything for another peer's value.
            (_failedType, failure) = (typeof(T), exception);
            return false;
        }
    }
}

/// <summary>A value, and the slot that shows it.</summary>
internal readonly record struct ShownValue(Source Source, int Slot, PresenceValue Value);
