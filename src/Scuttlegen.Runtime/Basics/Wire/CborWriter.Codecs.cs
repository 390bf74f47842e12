using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <content>Detects a codec that drops a part of its value. Comparing hashes cannot, because the same codec makes both.</content>
public ref partial struct CborWriter
{
    // Larger values are collections, whose items are checked by themselves.
    private const int MostCheckedBytes = 1024;

    /// <summary>Reads the value that was written from a position on, and notes in <c>Loss</c> if it has certainly changed.</summary>
    internal void CheckCodec<T>(T value, int start, CborReader.PartReader<T> read)
    {
        if (Loss is not null || _position - start > MostCheckedBytes) return;

        var first = new CborReader(_buffer[start.._position]) { IsCompact = IsCompact };
        var second = first;
        try
        {
            // If two copies differ too, the type compares references, and says nothing about its codec.
            var copy = read(ref first);
            if (Differ(value, copy) && !Differ(copy, read(ref second)))
                Loss = $"the codec of {typeof(T).Name} reads another value than it has written";
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Such a codec loses nothing silently. Reading the whole state reports the failure: before a cut, or at the next opening.
        }
    }

    // A record compares its arrays by reference, but prints its public members.
    private static bool Differ<T>(T one, T other) => !EqualityComparer<T>.Default.Equals(one, other)
        && (!RuntimeHelpers.IsReferenceOrContainsReferences<T>() || one?.ToString() != other?.ToString());
}
