using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// SHA-256 over a store's <see cref="ReplayTable{TState}.Contract"/> and the version ids of the modules that compute its state, including
/// this library. Peers with equal fingerprints that hold the same updates must have equal states. So only such peers compare their states.
/// </summary>
/// <remarks>The result is a <see cref="ChainHash"/> only because that type holds 32 bytes. It has nothing to do with a feed.</remarks>
internal static class Fingerprint
{
    public static ChainHash Of<TState>(ReplayTable<TState> table)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(4);

        // Raise this number when heartbeats carry the state hash in another form. Then peers of other versions never compare states with
        // this one, even if a build tool has removed the ids of the modules.
        writer.WriteString("scuttlegen fingerprint 2");
        writer.WriteString(table.Contract);
        writer.WriteArrayHeader(table.CodeVersions.Length);
        foreach (var version in table.CodeVersions.Sort()) WriteGuid(ref writer, version);
        WriteGuid(ref writer, typeof(Fingerprint).Module.ModuleVersionId);
        return new ChainHash(SHA256.HashData(writer.Written));
    }

    private static void WriteGuid(ref CborWriter writer, Guid guid)
    {
        Span<byte> bytes = stackalloc byte[16];
        guid.TryWriteBytes(bytes, bigEndian: true, out _);
        writer.WriteBytes(bytes);
    }
}
