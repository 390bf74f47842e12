using System.Buffers;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>The copy of one logged action that its readers share. It is replaced once its bytes differ from those of the action.</summary>
internal sealed class SharedCopy
{
    // Keeping the bytes saves one encoding in each read. For large actions, it could double the memory of the log.
    private const int MaxKeptBytes = 1024;

    private readonly WeakReference _copy = new(null);
    private byte[]? _bytes;

    /// <summary>Returns the logged action itself if its type does not read back as it was. Dispatch has reported that.</summary>
    public object Get<TState>(ReplayTable<TState> table, int kind, object logged)
    {
        if (_bytes is { } kept) return FindCopy(table, kind, kept) ?? logged;

        using var encoded = new Encoded<TState>(table, kind, logged);
        if (encoded.Bytes.IsEmpty) return logged;
        if (encoded.Bytes.Length <= MaxKeptBytes) _bytes = encoded.Bytes.ToArray();
        return FindCopy(table, kind, encoded.Bytes) ?? logged;
    }

    private static bool HasBytes<TState>(ReplayTable<TState> table, int kind, object? copy, ReadOnlySpan<byte> bytes)
    {
        if (copy is null) return false;
        using var encoded = new Encoded<TState>(table, kind, copy);
        return encoded.Bytes.SequenceEqual(bytes);
    }

    private static object? TryDecode<TState>(ReplayTable<TState> table, int kind, ReadOnlySpan<byte> bytes)
    {
        try
        {
            var reader = new CborReader(bytes);
            return table.Read(kind, ref reader);
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            // The type does not read back.
            return null;
        }
    }

    private object? FindCopy<TState>(ReplayTable<TState> table, int kind, ReadOnlySpan<byte> bytes)
    {
        var known = _copy.Target;
        if (HasBytes(table, kind, known, bytes)) return known;

        var fresh = TryDecode(table, kind, bytes);
        if (!HasBytes(table, kind, fresh, bytes)) return null;
        _copy.Target = fresh;
        return fresh;
    }

    /// <summary>The bytes of an action, in a pooled buffer. They are empty if it cannot be encoded.</summary>
    private readonly ref struct Encoded<TState>
    {
        private readonly byte[] _buffer = [];

        public Encoded(ReplayTable<TState> table, int kind, object action)
        {
            try
            {
                _buffer = ArrayPool<byte>.Shared.Rent(table.GetMaxSize(kind, action));
                var writer = new CborWriter(_buffer);
                table.Write(kind, action, ref writer);
                Bytes = writer.Written;
            }
            catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
            {
                // For example, a reader has put a null into its copy, which is therefore no true copy.
                Bytes = [];
            }
        }

        public ReadOnlySpan<byte> Bytes { get; }

        public void Dispose() => ArrayPool<byte>.Shared.Return(_buffer);
    }
}
