using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>SHA-256 over a state's canonical bytes. It is equal on all peers that hold the same updates and run the same code.</summary>
internal static class StateHash
{
    public static ChainHash Of<TState>(ReplayTable<TState> table, TState state, ReadBackCheck? check = null)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var buffer = new GrowingBuffer { Drain = hash };
        var writer = new CborWriter(buffer) { IsState = true, IsCompared = true, Check = check };
        table.WriteState(state, ref writer);
        hash.AppendData(writer.Written);
        return new ChainHash(hash.GetHashAndReset());
    }
}
