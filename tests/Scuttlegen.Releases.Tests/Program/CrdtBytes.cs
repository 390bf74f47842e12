using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>Reads and writes CRDTs. With <c>isCompact</c>, bytes have the form of snapshots.</summary>
public static class CrdtBytes
{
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
