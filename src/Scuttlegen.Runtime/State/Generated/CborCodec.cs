using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <summary>
/// Calls the members of <see cref="ICborCodec{TSelf}"/> for generated code. A type may implement the interface explicitly. Its members can
/// then be called only through a type parameter, as the methods of this class do.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class CborCodec
{
    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="value"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int GetMaxSize<T>(T value)
        where T : ICborCodec<T> => T.GetMaxSize(value);

    /// <summary>Writes <paramref name="value"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Write<T>(ref CborWriter writer, T value)
        where T : ICborCodec<T>
    {
        writer.NoteForInspector(value);
        var start = writer.ChecksCodecs ? writer.Length : 0;
        T.Write(ref writer, value);
        if (writer.ChecksCodecs) writer.CheckCodec(value, start, T.Read);
    }

    /// <summary>Reads a value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Read<T>(ref CborReader reader)
        where T : ICborCodec<T> => T.Read(ref reader);

    /// <summary>
    /// Checks that a value is exactly of type <typeparamref name="T"/>. The codec of <typeparamref name="T"/> would leave out the members
    /// that a derived type adds.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="value"/> is <see langword="null"/>.</exception>
    /// <exception cref="InvalidOperationException">The value is of a derived type.</exception>
    public static void RequireExactType<T>(T value)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(value);
        if (value.GetType() == typeof(T)) return;
        throw new InvalidOperationException(
            $"A member is declared as '{typeof(T)}', but holds a '{value.GetType()}'. The codec would leave out the members that the "
            + $"derived type adds. Declare the member with the derived type, or seal '{typeof(T).Name}'.");
    }

    /// <summary>Creates the exception for a member of a state that is null, or holds a null, although its type does not allow that.</summary>
    public static ArgumentNullException NullIn(string type, string member) => new(
        $"{type}.{member}",
        $"'{type}.{member}' is null or holds a null, which its type does not allow. Give it a value, or declare it with '?'.");

    /// <summary>Returns the items of a sequence. While a store encodes an action, it enumerates each lazy sequence only once.</summary>
    public static IEnumerable<T> ReadOnce<T>(IEnumerable<T> sequence) => LazySequences.Read(sequence);
}
