using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <summary>
/// Lets generated code call the codec of an action. Actions implement <see cref="IGossipAction{TSelf}"/> explicitly, so that they may have
/// members of their own named Kind, Write or Read. Explicit static members can be called only through a type parameter, as these methods
/// do. Only generated code uses this class.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ActionCodec
{
    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="action"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int GetMaxSize<T>(T action)
        where T : IGossipAction<T> => T.GetMaxSize(action);

    /// <summary>Writes the canonical bytes of <paramref name="action"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Write<T>(ref CborWriter writer, T action)
        where T : IGossipAction<T> => T.Write(ref writer, action);

    /// <summary>Reads an action from its canonical bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Read<T>(ref CborReader reader)
        where T : IGossipAction<T> => T.Read(ref reader);
}
