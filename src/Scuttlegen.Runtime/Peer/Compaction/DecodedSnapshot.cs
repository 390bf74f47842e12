using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A snapshot whose state was read.</summary>
/// <param name="Snapshot">The snapshot. Its version and bytes are those of the state alone, without the confirmations.</param>
/// <param name="State">The state in it.</param>
/// <param name="IsPartial">As in <see cref="CutWithState{TState}"/>.</param>
/// <param name="Order">As in <see cref="CutWithState{TState}"/>.</param>
internal sealed record DecodedSnapshot<TState>(Snapshot Snapshot, TState State, bool IsPartial, CoveredOrder? Order)
{
    /// <exception cref="WireFormatException">The state is malformed, or this version of the application cannot read it.</exception>
    public static DecodedSnapshot<TState> Read(ReplayTable<TState> table, Snapshot snapshot)
    {
        var reader = new CborReader(snapshot.State.Span) { IsCompact = true };
        CoveredOrder? order = null;
        if (table.HasAuthority && snapshot.StateVersion == CoveredOrder.Marker)
        {
            reader.ReadArrayHeader(3);
            (order, var version) = (CoveredOrder.Read(ref reader), (int)reader.ReadUInt32());
            snapshot = snapshot with { StateVersion = version, State = snapshot.State[reader.Position..] };
        }

        var state = table.ReadSnapshot(snapshot.StateVersion, ref reader);
        reader.EnsureEnd();
        return new DecodedSnapshot<TState>(snapshot, state, reader.HasSkippedMembers, order);
    }

    /// <summary>Reads a snapshot that this peer has just written, and checks that it gives the same state.</summary>
    /// <param name="table">Reads the state.</param>
    /// <param name="bytes">The snapshot, not encrypted.</param>
    /// <param name="stateHash">The hash of the state that was written.</param>
    /// <exception cref="CutRefusedException">The state is nested too deep, or a codec does not read what it has written.</exception>
    public static DecodedSnapshot<TState> ReadBack(ReplayTable<TState> table, ReadOnlyMemory<byte> bytes, ChainHash stateHash)
    {
        const string advice = "Check that each codec of your own reads exactly what it writes.";
        try
        {
            var decoded = Read(table, Snapshot.Read(bytes));
            if (StateHash.Of(table, decoded.State) == stateHash) return decoded;
        }
        catch (WireFormatException exception) when (exception.Error == WireFormatError.TooDeep)
        {
            throw CutDraft<TState>.TooDeep(exception);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            throw new CutRefusedException(
                $"No snapshot was made, because the state could not be read again. {advice} The error was: {exception.Message}", exception);
        }

        throw new CutRefusedException($"No snapshot was made, because the state would be different after it was read again. {advice}");
    }
}
