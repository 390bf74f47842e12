using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Another peer that is present, with the content of its last heartbeat.</summary>
internal sealed class Member(Source source)
{
    public Source Source { get; } = source;

    public TimeSpan LastHeard { get; set; }

    /// <summary>
    /// Whether the member has left a pull unanswered since its last heartbeat. It may be gone, so other members are asked first.
    /// </summary>
    public bool HasNotAnswered { get; set; }

    /// <summary>Whether a pull from it has timed out, and no answer has come since. A heartbeat does not reset this.</summary>
    public bool OwesAnswer { get; set; }

    /// <summary>
    /// The member's timeout is multiplied by at least this number. In a large room, each peer sends a heartbeat only every n intervals.
    /// This is the highest n that this peer itself has used since it last heard the member, because the member may send just as rarely.
    /// </summary>
    public int MostOwnIntervals { get; set; }

    public string? Name { get; set; }

    /// <summary>The hash of the member's digest, the list of what it holds; <see langword="null"/> if it is not known.</summary>
    public ulong? DigestHash { get; set; }

    public ChainHash Fingerprint { get; set; }

    /// <summary>The hash of the member's reducers, guards and verifiers; <see langword="null"/> if the member does not send it.</summary>
    public ulong? Rules { get; set; }

    public ApplicationBuild? Build { get; set; }

    /// <summary>The newest version of the state that the member reads in snapshots; 0 if it names none.</summary>
    public uint StateVersion { get; set; }

    /// <summary>Whether the member keeps the updates that a cut covers.</summary>
    public bool KeepsHistory { get; set; }

    /// <summary>How many heartbeat intervals pass between two heartbeats of the member.</summary>
    public uint Intervals { get; set; }

    /// <summary>
    /// If the member is a host of rooms: in how many intervals it needs one heartbeat of this peer, and in which session it has said so.
    /// </summary>
    public (int Intervals, ulong Session)? Asks { get; set; }

    /// <summary>
    /// The hashes of the member's digest and of this peer's digest, noted when the member last sent a pull that showed something that this
    /// peer lacks. Such a pull makes this peer pull in return, but not again while both hashes stay the same. Otherwise two peers could
    /// pull from each other without end.
    /// </summary>
    public (ulong Theirs, ulong Ours)? LastAhead { get; set; }

    /// <summary>
    /// What the member lacked when it last asked this peer for missing updates; <see langword="null"/> if it has not asked since
    /// <see cref="Membership.NotesLacks"/> was set.
    /// </summary>
    public ImmutableArray<MissingUpdates>? Lacks { get; set; }

    /// <summary>The hash of the evidence that the member holds: the batches that forks have cut off from their feeds.</summary>
    public ulong EvidenceHash { get; set; }

    /// <summary>
    /// Two hashes, noted when this peer last got all evidence from the member: that of the member's evidence, and that of the fork proofs
    /// for which this peer wanted evidence. The member's heartbeats cause another pull for evidence only if one of the two has changed.
    /// </summary>
    public (ulong Theirs, ulong Wanted)? EvidenceTaken { get; set; }

    /// <summary>Whether a confirmed update has exhausted the member, so that it needs a later snapshot.</summary>
    public bool IsHalted { get; set; }

    /// <summary>Whether its last heartbeat showed a digest that this peer has had since the heartbeat before.</summary>
    public bool IsInStep { get; set; }

    /// <summary>How often this peer's digest had changed at the member's last heartbeat.</summary>
    public long? OwnChanges { get; set; }
}
