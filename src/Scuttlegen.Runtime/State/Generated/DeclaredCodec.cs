using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <summary>Calls the codec that <see cref="GossipCodecAttribute{T, TCodec}"/> declares for a type. Used by generated code.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class DeclaredCodec
{
    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="value"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int GetMaxSize<T, TCodec>(T value)
        where TCodec : ICborCodecFor<T> => TCodec.GetMaxSize(value);

    /// <summary>Writes <paramref name="value"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Write<T, TCodec>(ref CborWriter writer, T value)
        where TCodec : ICborCodecFor<T>
    {
        writer.NoteForInspector(value);
        var start = writer.ChecksCodecs ? writer.Length : 0;
        TCodec.Write(ref writer, value);
        if (writer.ChecksCodecs) writer.CheckCodec(value, start, TCodec.Read);
    }

    /// <summary>Reads a value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Read<T, TCodec>(ref CborReader reader)
        where TCodec : ICborCodecFor<T> => TCodec.Read(ref reader);
}
