using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>An <see cref="IReason"/> as it is stored and sent: <c>[kind, payload]</c>.</summary>
internal sealed record EncodedReason(string Kind, byte[] Payload)
{
    public const int MaxBytes = 1024;

    /// <summary>Stands for a reason that the authority has, and tells only the author.</summary>
    public static EncodedReason Withheld { get; } = new("", []);

    /// <exception cref="ArgumentException">The reason is too large, or a member is null and must not be.</exception>
    public static EncodedReason? Of(IReason? reason)
    {
        if (reason is null) return null;
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        reason.Write(ref writer);
        return writer.Length <= MaxBytes
            ? new EncodedReason(reason.Kind, writer.Written.ToArray())
            : throw new ArgumentException($"The reason '{reason.Kind}' has {writer.Length} bytes. Shorten it to {MaxBytes}.");
    }

    public static EncodedReason? Read(ref CborReader reader)
    {
        if (reader.TryReadNull()) return null;
        reader.ReadArrayHeader(2);
        var reason = new EncodedReason(reader.ReadString(), reader.ReadBytes().ToArray());
        return reason is { Kind.Length: <= WireLimits.MaxKindBytes, Payload.Length: <= MaxBytes }
            ? reason
            : throw new WireFormatException(WireFormatError.OutOfRange, reader.Position, "A reason is too large");
    }

    public static void Write(ref CborWriter writer, EncodedReason? reason)
    {
        if (reason is null)
        {
            writer.WriteNull();
            return;
        }

        writer.WriteArrayHeader(2);
        writer.WriteString(reason.Kind);
        writer.WriteBytes(reason.Payload);
    }

    public T? Decode<T>()
        where T : class, IGossipAction<T>
    {
        if (Kind != T.Kind) return null;
        try
        {
            var reader = new CborReader(Payload);
            return T.Read(ref reader);
        }
        catch (WireFormatException)
        {
            // Another build has another layout. The caller then shows its text for unknown reasons.
            return null;
        }
    }

    public bool Equals(EncodedReason? other) => Kind == other?.Kind && Payload.AsSpan().SequenceEqual(other.Payload);

    public override int GetHashCode() => Payload.Length;
}
