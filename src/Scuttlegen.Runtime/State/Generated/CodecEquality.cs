using System.Buffers;
using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>
/// Compares values by their canonical bytes. Generated code of <see cref="ReplayTable{TState}.AreIdentical"/> calls these methods for types
/// that have a codec, but whose members the generator cannot see.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class CodecEquality
{
    private delegate void Writing<in T>(ref CborWriter writer, T value);

    /// <summary>Compares values of a type that implements its own codec.</summary>
    public static bool Of<T>(T? x, T? y)
        where T : ICborCodec<T> => AreSame(x, y, T.GetMaxSize, T.Write);

    /// <summary>Compares values of a type for which <see cref="GossipCodecAttribute{T, TCodec}"/> declares a codec.</summary>
    public static bool Of<T, TCodec>(T? x, T? y)
        where TCodec : ICborCodecFor<T> => AreSame(x, y, TCodec.GetMaxSize, TCodec.Write);

    private static bool AreSame<T>(T? x, T? y, Func<T, int> getMaxSize, Writing<T> write)
    {
        if (!typeof(T).IsValueType && ReferenceEquals(x, y)) return true;
        if (x is null || y is null) return x is null && y is null;
        var (left, right) = (Array.Empty<byte>(), Array.Empty<byte>());
        try
        {
            left = ArrayPool<byte>.Shared.Rent(getMaxSize(x));
            right = ArrayPool<byte>.Shared.Rent(getMaxSize(y));
            var leftWriter = new CborWriter(left);
            var rightWriter = new CborWriter(right);
            write(ref leftWriter, x);
            write(ref rightWriter, y);
            return leftWriter.Written.SequenceEqual(rightWriter.Written);
        }
        catch (WireFormatException)
        {
            // If a value cannot be encoded, report the two values as different. That is safe even if they are equal: a replay then applies
            // more updates than necessary, which costs only time.
            return false;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(left);
            ArrayPool<byte>.Shared.Return(right);
        }
    }
}
