using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Reads the batches in an entry of an archive, with the head of their frame.</summary>
internal static class ArchivedSection
{
    // The version, the store, the sender, the type and the message.
    private const int FrameFields = 5;

    /// <returns><see langword="null"/> if the entry holds something else, or is damaged. The store reports that when it gets it.</returns>
    public static (StoreId Store, Source Sender, BatchSection Section)? Read(ArchiveEntry entry)
    {
        try
        {
            var reader = new CborReader(entry.Frame.Span);
            if (ReadHead(ref reader, MessageType.Live) is not var (store, sender)) return null;
            return LiveMessage.Read(ref reader) is [var section] ? (store, sender, section) : null;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    /// <summary>Whether an entry holds fork proofs instead of batches.</summary>
    public static bool IsProof(ArchiveEntry entry)
    {
        try
        {
            var reader = new CborReader(entry.Frame.Span);
            return ReadHead(ref reader, MessageType.Proof) is not null && ProofMessage.Read(ref reader) is [_, ..];
        }
        catch (WireFormatException)
        {
            return false;
        }
    }

    private static (StoreId Store, Source Sender)? ReadHead(ref CborReader reader, uint expectedType)
    {
        if (reader.ReadArrayHeader() < FrameFields) return null;
        var version = reader.ReadUInt32();
        var store = reader.ReadStoreId();
        var sender = reader.ReadSource();
        return version == Frame.ProtocolMajor && reader.ReadUInt32() == expectedType ? (store, sender) : null;
    }
}
