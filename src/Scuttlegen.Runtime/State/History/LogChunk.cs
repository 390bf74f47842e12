using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// A part of the log. New entries are written after the existing ones, which never change. So a view that remembers <see cref="Count"/>
/// can read the chunk while the log grows. Every other change of the log creates new chunks.
/// </summary>
internal sealed class LogChunk
{
    /// <summary>
    /// The number of entries in a full chunk. Together they take 16 KiB. A chunk is small enough to be copied for one late update, and
    /// large enough that a million entries need only two thousand chunks. Late updates may make a chunk twice as long.
    /// </summary>
    public const int Capacity = 512;

    // If copies share the array: how many of its entries any of them has written. The first copy that appends may use the free space.
    private StrongBox<int>? _written;

    public LogChunk(int capacity) => Entries = new LogEntry[capacity];

    public LogChunk(LogEntry[] entries, ulong writes)
    {
        Entries = entries;
        Count = entries.Length;
        Writes = writes;
    }

    public LogEntry[] Entries { get; private set; }

    public int Count { get; private set; }

    /// <summary>
    /// The slices that the entries write, as a set of bits (<see cref="KindFacts"/>). A replay of other slices skips the chunk.
    /// </summary>
    public ulong Writes { get; private set; }

    public ReadOnlySpan<LogEntry> Span => Entries.AsSpan(0, Count);

    public ref readonly LogEntry Last => ref Entries[Count - 1];

    public bool IsFull => Count >= Capacity;

    public void Add(in LogEntry entry, ulong writes)
    {
        Writes |= writes;
        if (Count == Entries.Length || (_written is not null && Interlocked.CompareExchange(ref _written.Value, Count + 1, Count) != Count))
        {
            var grown = new LogEntry[Math.Min(Capacity, 2 * Count)];
            Span.CopyTo(grown);
            Entries = grown;
            _written = null;
        }

        Entries[Count++] = entry;
    }

    /// <summary>A copy that another thread may append to.</summary>
    public LogChunk Copy()
    {
        if (_written is null) Interlocked.CompareExchange(ref _written, new StrongBox<int>(Count), null);
        return (LogChunk)MemberwiseClone();
    }
}
