using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// A hash of a store's rules, which are its reducers, guards and verifiers. Peers tell each other this hash, so that people can see whether
/// others run the same rules. It is SHA-256 over the store's <see cref="ReplayTable{TState}.Contract"/>, a hash of the rules' code and of
/// the code that they use, and this library's version. Unlike the <see cref="Fingerprint"/>, it stays the same in a rebuild that changes
/// none of these. It does not cover all code of other assemblies, so peers with equal rules may still compute different states.
/// </summary>
internal static class Rules
{
    /// <returns>
    /// The first 8 bytes of the hash; <see langword="null"/> if the generator did not hash the code, or if this peer only keeps and relays
    /// updates, and runs no rules (<see cref="ReplayTable{TState}.IsKeeper"/>).
    /// </returns>
    public static ulong? Of<TState>(ReplayTable<TState> table)
    {
        if (table.Rules.Length == 0 || table.IsKeeper) return null;
        var version = typeof(Rules).Assembly.GetName().Version?.ToString() ?? "";
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(4);
        writer.WriteString("scuttlegen rules 1");
        writer.WriteString(table.Contract);
        writer.WriteString(table.Rules);
        writer.WriteString(version);
        return new ChainHash(SHA256.HashData(writer.Written)).Prefix;
    }
}
