using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Checks a state before its bytes take its place, if it holds types whose code the build could not verify.</summary>
internal static class StateReadBack
{
    /// <summary>Says what the bytes of a state lose; <see langword="null"/> if its copy shows the same values.</summary>
    /// <param name="table">The store's codecs.</param>
    /// <param name="state">The state.</param>
    /// <param name="bytes">Its compact form.</param>
    /// <param name="notes">The codec's notes from writing those bytes.</param>
    public static string? FindLoss<TState>(ReplayTable<TState> table, TState state, ReadOnlySpan<byte> bytes, ReadBackCheck notes)
    {
        if (!notes.NeedsCopy) return notes.Loss;
        var (ofState, ofCopy) = (new ReadBackCheck(), new ReadBackCheck());
        try
        {
            var isChanged = StateHash.Of(table, Read(bytes), ofCopy) != StateHash.Of(table, state, ofState);
            return isChanged ? notes.ChangedBytes : notes.Loss ?? ofState.FindLostMember(ofCopy, bytes, CopyAgain);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return ReadBackCheck.Describe(exception);
        }

        TState Read(ReadOnlySpan<byte> compact)
        {
            var reader = new CborReader(compact) { IsCompact = true };
            return table.ReadState(ref reader);
        }

        ReadBackCheck CopyAgain(ReadOnlySpan<byte> compact)
        {
            var ofNext = new ReadBackCheck();
            StateHash.Of(table, Read(compact), ofNext);
            return ofNext;
        }
    }
}
