using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Remembers which new batches arrived over a medium that reaches all its peers. When the store relays these batches, they are not sent
/// over that medium again. If a peer on that medium has missed a batch, that peer pulls it. Records of presence count as batches
/// here. May be used from several threads.
/// </summary>
internal sealed class HeardBatches
{
    private const int Capacity = 4096;

    private readonly Lock _gate = new();
    private readonly HashSet<(Source Source, ulong LastSequence)> _batches = [];
    private readonly Queue<(Source Source, ulong LastSequence)> _inOrder = [];

    /// <summary>
    /// Notes the batches in a frame of the type <see cref="MessageType.Live"/>, because such frames carry new batches to all peers. The
    /// search for a fork sends such a frame to a single peer; its batches are noted all the same.
    /// </summary>
    /// <param name="frame">The frame.</param>
    /// <param name="reachesEveryPeer">
    /// Whether the medium reaches every peer. If not, <see cref="HasAll"/> is never called, so this method saves time and reads only the
    /// sender.
    /// </param>
    /// <returns>The sender that the frame names; <see langword="null"/> if the frame cannot be read.</returns>
    public Source? Note(ReadOnlySpan<byte> frame, bool reachesEveryPeer = true)
    {
        if (!TryRead(frame, reachesEveryPeer, out var sender, out var batches)) return null;
        if (batches.Count == 0) return sender;
        lock (_gate)
        {
            foreach (var batch in batches)
            {
                if (!_batches.Add(batch)) continue;
                _inOrder.Enqueue(batch);
                if (_inOrder.Count > Capacity) _batches.Remove(_inOrder.Dequeue());
            }
        }

        return sender;
    }

    /// <summary>Whether a frame of the type <see cref="MessageType.Live"/> holds batches, and all of them are noted.</summary>
    public bool HasAll(ReadOnlySpan<byte> frame)
    {
        if (!TryRead(frame, readsBatches: true, out _, out var batches) || batches.Count == 0) return false;
        lock (_gate) return batches.TrueForAll(_batches.Contains);
    }

    private static bool TryRead(
        ReadOnlySpan<byte> frame, bool readsBatches, out Source sender, out List<(Source Source, ulong LastSequence)> batches)
    {
        (sender, batches) = (default, []);
        try
        {
            var reader = new CborReader(frame);
            reader.ReadMessageHeader(5);
            if (reader.ReadUInt32() != Frame.ProtocolMajor) return false;
            reader.ReadStoreId();
            sender = reader.ReadSource();

            // Ignore the batches in other types of frames. The reply to a pull goes to one peer only, so the other peers may not have its
            // batches.
            var type = reader.ReadUInt32();
            if (type is not (MessageType.Live or MessageType.Presence) || !readsBatches) return true;
            reader.ReadMessageHeader(1);
            batches = type == MessageType.Live ? ReadBatches(ref reader) : ReadPresence(ref reader);
            return true;
        }
        catch (WireFormatException)
        {
            // The store reads the frame, too, and reports the error.
            return false;
        }
    }

    private static List<(Source, ulong)> ReadBatches(ref CborReader reader) =>
    [
        .. BatchSection.ReadAll(ref reader)
            .SelectMany(static section => section.Batches, static (section, batch) => (section.Source, batch.Header.LastSequence)),
    ];

    /// <summary>A record of presence is known by a hash. If two collide, a renewal makes up for the record that is not sent.</summary>
    private static List<(Source, ulong)> ReadPresence(ref CborReader reader)
    {
        var records = new List<(Source, ulong)>();
        for (var count = reader.ReadArrayHeader(); count > 0; count--)
        {
            var hash = default(HashCode);
            hash.AddBytes(reader.ReadBytes());
            records.Add((default, (uint)hash.ToHashCode()));
        }

        return records;
    }
}
