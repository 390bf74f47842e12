using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A state at which a replay can begin. It is encoded once, and decoded on demand. Any thread may use it.</summary>
internal sealed class EarlierState<TState>
{
    private readonly ReplayTable<TState>? _table;
    private StrongBox<TState>? _state;
    private byte[]? _bytes;

    public EarlierState(TState state) => _state = new StrongBox<TState>(state);

    /// <summary>Takes the bytes that <see cref="Encode"/> has returned in this build.</summary>
    public EarlierState(ReplayTable<TState> table, byte[] bytes) => (_table, _bytes) = (table, bytes);

    public TState Value => (_state ??= new StrongBox<TState>(Decode(_table!, _bytes))).Value!;

    /// <returns>The bytes; empty if they would not give this state back.</returns>
    public byte[] Encode(ReplayTable<TState> table) => _bytes ??= EncodeChecked(table);

    private static TState Decode(ReplayTable<TState> table, ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes) { IsCompact = true };
        return table.ReadState(ref reader);
    }

    private byte[] EncodeChecked(ReplayTable<TState> table)
    {
        using var buffer = new GrowingBuffer();
        var notes = new ReadBackCheck();
        var writer = new CborWriter(buffer) { IsCompact = true, ChecksCodecs = true, Check = notes };
        try
        {
            table.WriteState(Value, ref writer);
            if ((writer.Loss ?? StateReadBack.FindLoss(table, Value, writer.Written, notes)) is not null) return [];

            // A constructor may refuse the values. That must not happen later, in a replay.
            if (!notes.NeedsCopy) Decode(table, writer.Written);
            return buffer.MoveToArray(writer.Length);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The present state may still be savable. A late update then replays from a state before this one.
            return [];
        }
    }
}
