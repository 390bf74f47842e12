using Scuttlegen.Crdt;
using Scuttlegen.Gossip;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Fuzz;

/// <summary>The one list of what the decoder is fed with: who adds a form of bytes that come from strangers adds a line.</summary>
internal static class Corpora
{
    public static IReadOnlyList<Corpus> All { get; } =
    [
        new("frames", [.. Conversation.All.SelectMany(static conversation => conversation.Frames)], ReadFrame),
        new("batches", [.. Disks.SelectMany(static disk => disk.Batches).Select(ToArray)], ReadBatch),
        new("several actions", [.. SeveralActions], ReadSeveralActions),
        new("fork proofs", [.. Disks.SelectMany(static disk => disk.Proofs.Values).Select(static proof => proof.Record.ToArray())], static bytes => ForkProof.Read(bytes, Lab.Store)),
        new("records of cuts", [.. Disks.Select(static disk => disk.Cut).OfType<StoredCut>().Select(static cut => cut.Record.ToArray())], ReadCutChain),
        new("snapshots", [.. Conversation.All.SelectMany(static conversation => conversation.Snapshots)], ReadSnapshot),
        new("probes of states", [.. Conversation.All.SelectMany(static conversation => conversation.StateProbes)], static bytes => StateProbe.Read(bytes)),
        new("fragments", [new FragmentMessage(7, 1, 2, new byte[20]).ToFrame(Lab.Store, Lab.SourceOf(1))], ReadFragment),
        new(
            "deltas",
            [new CborNode { Major = CborNode.Bytes, Content = BinaryDelta.Create(new byte[99], [1, .. new byte[98], 2], 99)! }.ToBytes()],
            static bytes => BinaryDelta.Apply(new byte[99], new CborReader(bytes).ReadBytes(), new byte[100])),
        new("conditions", [ThrottlingHeartbeat.ToFrame(Lab.Store, Lab.SourceOf(1))], ReadFrame),
        new("pages", [new Sync.PageMessage(Lab.SourceOf(1), 1, [FirstBatch]).ToFrame(Lab.Store, Lab.SourceOf(1))], ReadFrame),
        new("reasons", [new Sync.ReasonList(Lab.SourceOf(1), [(1, new("late", [0x80])), (2, null)]).ToBytes(new(Lab.Store, null))],
            static bytes => Sync.ReasonList.Read(bytes, new(Lab.Store, null))),
        new("values", Values.Encoded, Values.Read),
        .. CrdtCorpora.All,
        .. TableCorpora.All,
        .. OrderCorpora.All,
    ];

    // What is encrypted is read with its key, by a peer.
    private static IEnumerable<Lab.Disk> Disks => Conversation.All.Where(static conversation => !conversation.IsEncrypted).SelectMany(static conversation => conversation.Disks);

    private static Batch FirstBatch =>
        Disks.SelectMany(static disk => disk.Batches).Select(static batch => Batch.Read(batch.Header.Span, batch.Body.Span)).First();

    /// <summary>A frame, as the protocol reads it.</summary>
    private static HeartbeatMessage ThrottlingHeartbeat => new(1, default, null, null, Session: 1)
    {
        Condition = new(IsServer: true, Sync.SyncCause.None) { Throttled = [Lab.SourceOf(2).Peer, Lab.SourceOf(3).Peer] },
    };

    private static void ReadFrame(byte[] bytes)
    {
        _ = GossipFrame.UseOf(bytes);
        var reader = new CborReader(bytes);
        var more = reader.ReadMessageHeader(5);
        reader.ReadUInt32();
        reader.ReadStoreId();
        reader.ReadSource();
        switch (reader.ReadUInt32())
        {
            case MessageType.Heartbeat: HeartbeatMessage.Read(ref reader); break;
            case MessageType.Pull: PullMessage.Read(ref reader); break;
            case MessageType.Reply: ReplyMessage.Read(ref reader); break;
            case MessageType.Live: LiveMessage.Read(ref reader); break;
            case MessageType.Greeting: GreetingMessage.Read(ref reader); break;
            case MessageType.Probe: ProbeMessage.Read(ref reader); break;
            case MessageType.Proof: ProofMessage.Read(ref reader); break;
            case MessageType.Cut: CutMessage.Read(ref reader); break;
            case MessageType.ChunkRequest: ChunkRequest.Read(ref reader); break;
            case MessageType.PageRequest: Sync.PageRequest.Read(ref reader); break;
            case MessageType.Page: Sync.PageMessage.Read(ref reader); break;
            case MessageType.ReasonRequest or MessageType.Reasons: Sync.ReasonList.ReadMessage(ref reader, new(Lab.Store, null)); break;
            case MessageType.Chunks: ChunksMessage.Read(ref reader); break;
            case MessageType.Compare: CompareMessage.Read(ref reader); break;
            case MessageType.Differences: DifferencesMessage.Read(ref reader); break;
            case MessageType.StateProbe: StateProbeMessage.Read(ref reader); break;
            case MessageType.Farewell: FarewellMessage.Read(ref reader); break;
            case MessageType.Position: PositionMessage.Read(ref reader); break;
            case MessageType.Presence: PresenceMessage.Read(ref reader); break;
            case MessageType.Suspicion: Suspicion.Read(ref reader); break;
            default: reader.SkipValue(); break;
        }

        reader.SkipValues(more);
        reader.EnsureEnd();
    }

    /// <summary>A fragment, as a narrow link reads it: once as the first piece of its frame, and once more after that.</summary>
    private static void ReadFragment(byte[] bytes)
    {
        if (FragmentMessage.TryReadFrame(bytes) is not var (sender, fragment)) return;
        var fragments = new Fragments();
        fragments.Add(sender, fragment);
        fragments.Add(sender, fragment with { Index = 0, Count = 2 });
    }

    private static IEnumerable<byte[]> SeveralActions
    {
        get
        {
            var encoder = new ActionEncoder<Ledger>(new LedgerTable());
            var added = new GroupPart(LedgerTable.AddedKind, "Added", new Added(12345));
            var noted = new GroupPart(LedgerTable.NotedKind, "Noted", new Noted("a note"));
            yield return encoder.EncodeNew(new ActionGroup([added, noted]), static part => part.Action);
            yield return encoder.EncodeNew(new ActionGroup([noted, added, added, noted]), static part => part.Action);
        }
    }

    private static void ReadSeveralActions(byte[] bytes) => GroupCodec.Read(
        new LedgerTable(),
        new Dictionary<string, int> { ["Added"] = LedgerTable.AddedKind, ["Noted"] = LedgerTable.NotedKind },
        bytes,
        out _);

    private static void ReadCutChain(byte[] bytes)
    {
        var reader = new CborReader(bytes);
        CutChain.Read(ref reader);
        reader.EnsureEnd();
    }

    private static void ReadSnapshot(byte[] bytes)
    {
        var snapshot = Snapshot.Read(bytes);
        var reader = new CborReader(snapshot.State.Span);
        new LedgerTable().ReadSnapshot(snapshot.StateVersion, ref reader);
        reader.EnsureEnd();
    }

    private static byte[] ToArray(StoredBatch batch)
    {
        var writer = new CborWriter(new byte[batch.Header.Length + batch.Body.Length + 16]);
        writer.WriteArrayHeader(2);
        writer.WriteBytes(batch.Header.Span);
        writer.WriteBytes(batch.Body.Span);
        return writer.Written.ToArray();
    }

    private static void ReadBatch(byte[] bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(2);
        var header = reader.ReadBytes();
        var batch = Batch.Read(header, reader.ReadBytes());
        var table = new LedgerTable();
        var updates = batch.Updates();
        while (updates.MoveNext())
        {
            var kind = table.Kinds.IndexOf(batch.Header.Kinds[updates.Kind]);
            if (kind < 0) continue;
            var payload = new CborReader(updates.Payload);
            table.Read(kind, ref payload);
            payload.EnsureEnd();
        }
    }
}
