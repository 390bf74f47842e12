using System.Text.Json;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>
/// Lets tests of later versions give their bytes to the CRDTs of this release. Reflection cannot call the codecs, because readers and
/// writers live on the stack. With <c>isCompact</c>, bytes have the form of snapshots.
/// </summary>
public static class CrdtBytes
{
    /// <summary>Reads a value, and writes it again.</summary>
    public static byte[] Rewrite<T>(byte[] value, bool isCompact)
        where T : ICborCodec<T> => Write(Read<T>(value, isCompact), isCompact);

    public static byte[] Merge<T>(byte[] value, byte[] other, bool isCompact)
        where T : ICrdt<T>, ICborCodec<T> => Write(Read<T>(value, isCompact).Merge(Read<T>(other, isCompact)), isCompact);

    public static byte[] MergeDelta<T, TDelta>(byte[] value, byte[] delta, bool isCompact)
        where T : IDeltaCrdt<T, TDelta>, ICborCodec<T>
        where TDelta : ICrdt<TDelta>, ICborCodec<TDelta> =>
        Write(Read<T>(value, isCompact).MergeDelta(Read<TDelta>(delta, isCompact)), isCompact);

    public static string ToJson<T>(byte[] value, bool isCompact)
        where T : ICborCodec<T> => JsonSerializer.Serialize(Read<T>(value, isCompact));

    public static T Read<T>(byte[] value, bool isCompact)
        where T : ICborCodec<T>
    {
        var reader = new CborReader(value) { IsCompact = isCompact };
        var read = T.Read(ref reader);
        reader.EnsureEnd();
        return read;
    }

    public static byte[] Write<T>(T value, bool isCompact)
        where T : ICborCodec<T>
    {
        var writer = new CborWriter(new byte[T.GetMaxSize(value)]) { IsCompact = isCompact };
        T.Write(ref writer, value);
        return writer.Written.ToArray();
    }
}
