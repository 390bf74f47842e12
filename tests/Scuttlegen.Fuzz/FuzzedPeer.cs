using Scuttlegen.Sync;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Gossip;
using Scuttlegen.Tests.Presence;

namespace Scuttlegen.Fuzz;

/// <summary>A replica driven as a store drives it, with a disk that is fast and never fails.</summary>
internal sealed class FuzzedPeer
{
    private readonly SynchronousDriver<Ledger> _driver;
    private readonly PresenceModule _presence;
    private readonly SortedDictionary<string, long> _seen = new(StringComparer.Ordinal);

    public FuzzedPeer(LedgerTable table, Lab.Disk disk, StoreOptions options, Dice dice, Conversation conversation)
    {
        Disk = disk;
        Replica = new Replica<Ledger>(table, Lab.Store, disk.Self, options, new Random(dice.Below(int.MaxValue)), dice.Next, conversation.NewSigner(disk.Self.Peer), Conversation.Secret, conversation.NewCipher(dice.Below(1000)));
        disk.LoadInto(Replica);
        _presence = Replica.With(PresenceModule.Create(Replica));
        Replica.Connected(TimeSpan.Zero);
        _driver = new SynchronousDriver<Ledger>(Replica, () => disk.Batches);
    }

    public Replica<Ledger> Replica { get; }

    public Lab.Disk Disk { get; }

    public Source Self => Replica.Self;

    /// <summary>A peer without a room key cannot write once it has got an encrypted batch of the owner.</summary>
    public bool MayWrite => Replica.Context.Encryption.IsOn || Replica.PlainText.AllowsPlainText;

    public bool ReachesEveryPeer
    {
        init => Replica.ReachesEveryPeer = value;
    }

    /// <summary>How often what happened.</summary>
    public IReadOnlyDictionary<string, long> Seen => _seen;

    public void Receive(byte[] frame, TimeSpan now)
    {
        _driver.Receive(frame, now);

        // Presence is decrypted and decoded only when an application looks at it.
        foreach (var shown in _presence.GetValues()) shown.Value.TryDecode<Pointer>(out _, out _);
    }

    public void Dispatch(Dice dice)
    {
        var (action, wallClock) = (new Added(dice.Below(100)), dice.Below(1000));
        if (MayWrite) Replica.Dispatch(LedgerTable.AddedKind, action, wallClock);
    }

    public List<(Source? To, byte[] Frame)> Turn(TimeSpan now) => Store(_driver.EndTurn(now)).Frames;

    /// <summary>Merges whatever waits for the end of a pull, and stores.</summary>
    public void Settle(ref TimeSpan now)
    {
        // What is merged may have to be written again, by its author alone, in a turn of its own. A snapshot needs up to two jobs.
        for (var turn = 0; turn < 5; turn++) Turn(now += TimeSpan.FromMilliseconds(100));
    }

    private TurnOutput Store(TurnOutput output)
    {
        Disk.Write(output);
        _driver.Stored();
        foreach (var happened in output.Events)
        {
            var name = happened is FrameRefused refused ? $"{nameof(FrameRefused)} {refused.Refusal}" : happened.GetType().Name;
            _seen[name] = _seen.GetValueOrDefault(name) + 1;
        }

        return output;
    }
}
