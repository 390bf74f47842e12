using Scuttlegen.Gossip;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Gossip;
using Scuttlegen.Tests.Presence;
using Scuttlegen.Wire;

namespace Scuttlegen.Fuzz;

/// <summary>
/// What real peers said and stored in a short life with everything in it: writing, latecomers, lost connections, a restored backup, a clone,
/// forks, evidence, re-issues, a kind of a newer version, a cut of the log, farewell.
/// </summary>
internal sealed class Conversation
{
    private const int FramesPerType = 200;

    private readonly Dictionary<uint, List<byte[]>> _frames = [];
    private readonly HashSet<string> _seen = [];

    private Conversation(int seed, bool isSigned, bool isEncrypted)
    {
        (IsSigned, IsEncrypted) = (isSigned, isEncrypted);
        var lab = new Lab(seed, isSigned) { Tap = Note, Secret = Secret, Options = new StoreOptions { Genesis = Genesis }, ComparesAlways = seed % 4 == 2 };
        var (a, b, c) = (Add(1), Add(2), Add(3));
        lab.Run(0.5);
        Write(a, seed);
        Write(b, seed + 1);
        lab.Run(1.5);

        var backup = b.Disk.Copy();
        lab.Cut(a, c);
        Write(a, seed + 2);
        Write(b, seed + 3);
        Write(c, seed + 4);
        lab.Run(1);

        // Restored, and a clone of the same disk beside it.
        b.Crash();
        b.Start(backup);
        b.Write(100, 101, 102);
        var clone = lab.Add(backup.Copy(), NewCipher(4), NewTable());
        clone.Write(200, 201);
        lab.Run(1);
        lab.Heal();
        lab.Run(8);

        // Half of the logs are cut.
        if (seed % 2 == 0) a.CutLog();
        Write(a, seed + 5);
        var latecomer = Add(9);
        latecomer.Write(7);
        lab.Run(3);
        a.Replica.With(PresenceModule.Create(a.Replica)).Join(PresenceValue.Encode(new Pointer("here")));
        lab.Run(0.01);
        StateProbes = [.. Diverge(a, b)];
        foreach (var peer in new[] { a, c }) peer.Replica.Leave();
        lab.Run(0.1);
        Disks = [a.Disk, b.Disk, c.Disk, clone.Disk, latecomer.Disk, backup];
        _frames[MessageType.Suspicion] = [new Suspicion(a.Replica.Self).ToFrame(a.Replica.Context.Store, c.Replica.Self)];
        Frames = [.. _frames.Values.SelectMany(static frames => frames)];
        Snapshots = [.. Disks.Select(static disk => disk.Cut).OfType<StoredCut>().Select(Decrypt).DistinctBy(Convert.ToHexString)];

        Lab.Peer Add(byte number) => lab.Add(number, NewCipher(number), NewTable());
    }

    /// <summary>Names the owner of the store, who may cut its log.</summary>
    public static Genesis Genesis { get; } = Genesis.Create(Lab.SourceOf(1).Peer, nonce: new byte[Genesis.NonceSize]);

    /// <summary>By which whoever is spoken to knows tokens: what was said to one may be said to another.</summary>
    public static byte[] Secret { get; } = new byte[32];

    /// <summary>Whether its peers signed what they wrote.</summary>
    public bool IsSigned { get; }

    /// <summary>Whether its room has a key.</summary>
    public bool IsEncrypted { get; }

    /// <summary>Frames of every type.</summary>
    public IReadOnlyList<byte[]> Frames { get; }

    /// <summary>The snapshots with which logs begin, decrypted.</summary>
    public IReadOnlyList<byte[]> Snapshots { get; }

    /// <summary>What two peers say to each other if their states differ, decrypted.</summary>
    public IReadOnlyList<byte[]> StateProbes { get; }

    /// <summary>What the peers held at the end, and an old backup.</summary>
    public IReadOnlyList<Lab.Disk> Disks { get; }

    public IEnumerable<uint> Types => _frames.Keys;

    public static IReadOnlyList<Conversation> All { get; } = 
        [.. Enumerable.Range(1, 9).Select(static seed => new Conversation(seed, isSigned: seed % 3 != 1, isEncrypted: seed % 3 == 0))];

    /// <summary>Signs as whoever speaks here does; <see langword="null"/> where nobody does.</summary>
    public TestSigner? NewSigner(PeerId peer) => IsSigned ? new TestSigner(peer) : null;

    /// <summary>Holds the room's key, if it has one.</summary>
    public TestCipher? NewCipher(int seed) => IsEncrypted ? new TestCipher(seed, 1) : null;

    private static LedgerTable NewTable() => new() { HashesStates = true, IgnoresFailed = true };

    /// <summary>Lets two peers search for the place where their states part. The second one pretends to have reduced the last updates otherwise.</summary>
    private IEnumerable<byte[]> Diverge(Lab.Peer one, Lab.Peer other)
    {
        var (basis, history) = (one.Replica.StateHashes.Basis, one.Replica.GetHistory());
        var (asking, answering) = (one.Replica, other.Replica);
        StateProbe? probe = null;
        for (var i = 0; i < 8; i++)
        {
            var states = new StateBisection<Ledger>(history, answering.Self, basis) { Received = probe };
            foreach (var _ in states.Answer())
            {
            }

            if (states.Reply is not { } reply) break;
            var end = reply.Updates * 2 / 3;
            probe = reply with { Places = [.. reply.Places.Select(place => place.Count <= end ? place : place with { Hash = place.Hash + 1 })] };
            yield return probe.ToBytes();
            var (key, bytes) = asking.Context.Encryption.Encrypt(DivergenceTracer<Ledger>.Purpose, probe.ToBytes());
            Note(new StateProbeMessage(key, bytes, answering.TokenFor(asking.Self)).ToFrame(Lab.Store, asking.Self));
            (asking, answering) = (answering, asking);
        }
    }

    private byte[] Decrypt(StoredCut cut)
    {
        var reader = new CborReader(cut.Record.Span);
        var key = CutChain.Read(ref reader).Record.Key;
        return new RoomEncryption(Lab.Store, NewCipher(1)).TryDecrypt(Snapshot.Purpose, key, cut.Snapshot)!.Value.ToArray();
    }

    private static void Write(Lab.Peer peer, int seed)
    {
        var dice = new Dice((ulong)seed);
        for (var i = 0; i < 12; i++)
        {
            switch (dice.Below(6))
            {
                case 0: peer.Replica.Dispatch(LedgerTable.MultipliedKind, new Multiplied(dice.Below(5) - 2), i * 1000); break;
                case 1: peer.Replica.Dispatch(LedgerTable.NotedKind, new Noted(new string('n', dice.OneIn(6) ? 3000 : dice.Below(20))), i); break;
                case 2: peer.Replica.Dispatch(LedgerTable.FailedKind, new Failed(), 0); break;
                default: peer.Write(Enumerable.Range(0, dice.UpTo(4)).Select(n => (long)n)); break;
            }
        }
    }

    private void Note(byte[] frame)
    {
        var reader = new CborReader(frame);
        reader.ReadArrayHeader();
        reader.SkipValues(3);
        var type = reader.ReadUInt32();
        if (!_frames.TryGetValue(type, out var frames)) _frames.Add(type, frames = []);
        if (frames.Count < FramesPerType && _seen.Add(Convert.ToHexString(frame))) frames.Add(frame);
    }
}
