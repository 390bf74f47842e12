using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Something that happened in a store. Subscribe with <see cref="Store{TState}.SubscribeToEvents"/>.</summary>
public abstract record StoreEvent
{
    private protected StoreEvent()
    {
    }

    /// <summary>Describes the event for people.</summary>
    public abstract string Message { get; }

    /// <inheritdoc/>
    public sealed override string ToString() => Message;
}

/// <summary>Another peer sent a heartbeat for the first time, or for the first time since it left.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Name">The name that the peer gives itself; <see langword="null"/> if it has none.</param>
public sealed record PeerJoined(Source Peer, string? Name) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"Peer {Peer:S}{(Name is null ? "" : $" ({Name})")} joined.";
}

/// <summary>
/// A peer left, or sent no heartbeat for <see cref="GossipOptions.PeerTimeout"/>. In a large room, peers send heartbeats less often, and
/// the timeout is longer by the same factor.
/// </summary>
/// <param name="Peer">The peer.</param>
/// <param name="Name">The name that the peer gives itself; <see langword="null"/> if it has none.</param>
public sealed record PeerLeft(Source Peer, string? Name) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"Peer {Peer:S}{(Name is null ? "" : $" ({Name})")} left.";
}

/// <summary>The transport can reach its medium, such as a broker.</summary>
public sealed record TransportConnected : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => "The transport is connected.";
}

/// <summary>
/// The transport cannot reach its medium. It keeps trying, and actions can still be dispatched. Logged as information if this peer only
/// waits for others to connect.
/// </summary>
/// <param name="Reason">A sentence that says what failed.</param>
public sealed record TransportDisconnected(string Reason) : StoreEvent
{
    /// <summary>
    /// Whether something failed. <see langword="false"/> if this peer only waits for others to connect, as a server without visitors does.
    /// The store then logs the event as information, not as a warning. Default <see langword="true"/>.
    /// </summary>
    public bool IsFailure { get; init; } = true;

    /// <summary>
    /// Why the server has refused this peer; <see langword="null"/> if it has not. The last refusal stays until a connection succeeds.
    /// </summary>
    public Sync.ConnectionRefusal? Refusal { get; init; }

    /// <inheritdoc/>
    public override string Message => Reason;
}

/// <summary>
/// The transport's largest frame is smaller than the largest batch. The store sends longer frames in fragments, which peers of the first
/// release cannot read.
/// </summary>
/// <param name="MaxFrameBytes">The largest frame that the transport carries, in bytes.</param>
public sealed record TransportTooNarrow(int MaxFrameBytes) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The transport carries frames of at most {MaxFrameBytes} bytes, but a full batch needs {WireLimits.MinFrameBytes}. "
        + "Longer frames are sent in fragments. Raise the medium's limit (for NATS: max_payload).";
}

/// <summary>
/// Frames were lost on the way to this peer, or could not be sent. If they held updates, the peers that lack these updates ask for them
/// later.
/// </summary>
/// <param name="Reason">A sentence that says where the frames were lost.</param>
public sealed record FramesLost(string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => Reason;
}

/// <summary>Why a frame, or a batch in it, was refused.</summary>
public enum Refusal
{
    /// <summary>The frame is not a canonically encoded gossip message.</summary>
    Undecodable,

    /// <summary>The frame is of another major version of the protocol, or its sender runs a release that is too old.</summary>
    UnknownVersion,

    /// <summary>The frame belongs to another store or room.</summary>
    ForeignStore,

    /// <summary>The frame, or a batch in it, is larger than the protocol allows. Or this peer has no room for another fork proof.</summary>
    TooLarge,

    /// <summary>
    /// The frame holds a message of a type that this version of Scuttlegen does not know, and that is marked as one that must not be
    /// ignored.
    /// </summary>
    UnknownMessage,

    /// <summary>A batch breaks a rule of the protocol.</summary>
    BadBatch,

    /// <summary>
    /// A batch cannot be accepted yet, because its logical time is too far ahead, for example. This peer asks for it again.
    /// </summary>
    NotYet,

    /// <summary>
    /// A batch is unsigned, and this store accepts only signed ones. Its author opened the store with <c>AllowUnsigned</c>, or somebody
    /// removed the signature.
    /// </summary>
    Unsigned,

    /// <summary>A signature is invalid. Somebody writes in another peer's name, or has changed updates of that peer.</summary>
    BadSignature,

    /// <summary>
    /// A batch is signed, but this store was opened with <c>AllowUnsigned</c>. It cannot check signatures, so the batch may be forged.
    /// </summary>
    Signed,

    /// <summary>A peer or a source exceeded its quota (<see cref="Quotas"/>). This peer asks again for refused batches.</summary>
    OverQuota,

    /// <summary>The author of a batch is blocked here (<see cref="Store{TState}.Block(PeerId, string)"/>).</summary>
    Blocked,

    /// <summary>
    /// A fork proof (<see cref="StoredProof"/>) lacks the signatures that this store requires, or is signed although this store cannot
    /// check signatures. So this peer cannot tell whether the feed has really forked.
    /// </summary>
    BadProof,

    /// <summary>
    /// A compaction, which replaces the oldest updates of the log by a snapshot, was not made by the peer that may compact the log. Or its
    /// snapshot is not the one that was signed.
    /// </summary>
    BadCut,
}

/// <summary>A frame, or a batch in it, was refused. It changed nothing, and later frames are not affected.</summary>
/// <param name="Peer">The sender that the frame names; <see langword="null"/> if it is unknown.</param>
/// <param name="Refusal">The reason.</param>
/// <param name="Detail">What was wrong, and where.</param>
/// <param name="Occurrences">
/// How often frames of that peer were refused for this reason. The event is raised at 1, 2, 4, 8, … occurrences, so that a flood of frames
/// causes no flood of events.
/// </param>
public sealed record FrameRefused(Source? Peer, Refusal Refusal, string Detail, long Occurrences) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"A frame from {(Peer is { } peer ? $"peer {peer:S}" : "an unknown peer")} was refused "
        + $"({Refusal}, {Occurrences} so far): {Detail}.";
}

/// <summary>An author was blocked here. This peer no longer uses, stores or relays the author's updates.</summary>
/// <param name="Author">The author.</param>
/// <param name="Reason">The reason that the application gave.</param>
/// <param name="UpdatesRemoved">How many of the author's updates were removed from the history.</param>
public sealed record PeerBlocked(PeerId Author, string Reason, int UpdatesRemoved) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The author {Author} is blocked: {Reason}."
        + (UpdatesRemoved == 0 ? "" : $" {UpdatesRemoved} updates of this author were removed here.");
}

/// <summary>
/// A feed has forked: its source continued it in two different ways, because its storage was copied or restored from a backup. Once it is
/// known where the two branches part, every peer ends the feed there (<see cref="FeedFrozen"/>). Raised once per source.
/// </summary>
/// <param name="Source">The source.</param>
/// <param name="Peer">The peer that showed the other branch, or this peer itself.</param>
/// <param name="Detail">Where the branches part, as far as that is known.</param>
public sealed record ForkDetected(Source Source, Source Peer, string Detail) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"Source {Source:S} wrote two branches of its feed: {Detail} (shown by peer {Peer:S}).";
}

/// <summary>
/// A feed was frozen: it ends for good at <paramref name="Sequence"/>, because two of its batches prove that it forked. The later updates
/// were removed from the history, and have no effect on any peer. Their author writes them again under a new source
/// (<see cref="UpdatesReissued"/>). Raised again if an earlier fork of the feed comes to light. Logged as information if no update was
/// removed.
/// </summary>
/// <param name="Source">The feed's source.</param>
/// <param name="Sequence">The sequence of the last update that still has an effect; 0 if there is none.</param>
/// <param name="UpdatesRemoved">How many updates were removed here.</param>
public sealed record FeedFrozen(Source Source, ulong Sequence, int UpdatesRemoved) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The feed of source {Source:S} forked and ends at sequence {Sequence}"
        + (UpdatesRemoved == 0 ? "." : $"; {UpdatesRemoved} later updates were removed here, until their author writes them again.");
}

/// <summary>
/// Updates after <paramref name="Sequence"/> were removed here, because no signature covers them. One signature can cover several batches,
/// and only the last of these carries it. There are two possible causes. First, an admission (<see cref="AdmissionAttribute"/>) holds back
/// that last batch. This peer then removes the earlier batches that need its signature, and asks for all of them again. Second, the author
/// was restored from a backup that lacks the removed updates, and has signed different updates in their place.
/// </summary>
/// <param name="Source">The feed's source.</param>
/// <param name="Sequence">The sequence of the last update before the removed ones.</param>
/// <param name="UpdatesRemoved">How many updates were removed here.</param>
public sealed record UpdatesWithdrawn(Source Source, ulong Sequence, int UpdatesRemoved) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"{UpdatesRemoved} updates of source {Source:S} after sequence {Sequence} were removed here: "
        + "an admission holds back the batch with their signature, or their author has signed others in their place.";
}

/// <summary>The stamp that an update had, and the one it has now.</summary>
/// <param name="Old">
/// The stamp that <c>Dispatch</c> returned. For an update that was written again, the stamp that it had before a fork cut it off.
/// </param>
/// <param name="New">
/// The stamp that the update has now. Usually it names the new source. But an update that was written again and keeps its place in the
/// order also keeps its old stamp.
/// </param>
public readonly record struct RestampedUpdate(Stamp Old, Stamp New);

/// <summary>
/// This peer writes under a new source from now on, with another <see cref="Source.Incarnation"/>, because its storage was copied or
/// restored from a backup. Another copy may write, or may have written, under the old source. Durable updates stay in the old feed. Updates
/// that are not durable yet move to the new feed, and <c>DispatchAsync</c> returns their new stamps.
/// </summary>
/// <param name="Old">The source under which this peer wrote before.</param>
/// <param name="New">The source under which this peer writes from now on.</param>
/// <param name="Reason">How this peer noticed the copy or the restored backup, as the end of a sentence after "because".</param>
/// <param name="Moved">The updates that were not durable yet and have new stamps, in the order of dispatch.</param>
public sealed record IncarnationChanged(Source Old, Source New, string Reason, ImmutableArray<RestampedUpdate> Moved) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"This peer writes as {New:S} from now on, no longer as {Old:S}, because {Reason}. "
        + "That follows a copy or a restore of its storage, or a restamp."
        + (Moved.IsEmpty ? "" : $" {Moved.Length} updates that were not stored yet have new stamps.");
}

/// <summary>
/// A fork had cut off updates that this peer wrote under an earlier source. This peer has now written them again. If another process of the
/// same peer has done so, too, only the first copy of each update takes effect.
/// </summary>
/// <param name="Source">The source whose feed has forked.</param>
/// <param name="Updates">The old and the new stamp of each update that was written again.</param>
public sealed record UpdatesReissued(Source Source, ImmutableArray<RestampedUpdate> Updates) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"{Updates.Length} updates that a fork had cut off from the feed of {Source:S} were written again.";
}

/// <summary>
/// Another peer holds the same updates and runs the same code, but has another state. So a reducer, or the codec of a type in the state, is
/// not deterministic. The store does not repair this. Raised on both peers, once per peer and set of updates.
/// </summary>
/// <param name="Peer">The other peer.</param>
/// <param name="StateHash">The first 8 bytes of the hash of this peer's state: see <see cref="Store{TState}.ComputeStateHash"/>.</param>
/// <param name="PeerStateHash">The first 8 bytes of the hash of the other peer's state.</param>
public sealed record DivergenceDetected(Source Peer, ulong StateHash, ulong PeerStateHash) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"Peer {Peer:S} holds the same updates and runs the same code, but the hash of its state begins with {PeerStateHash:x16}, "
        + $"here with {StateHash:x16}: a reducer is not deterministic. "
        + "The peers now look for the update after which their states differ, and report it as DivergenceTraced.";
}

/// <summary>
/// The current state cannot be hashed. So other peers cannot compare it with theirs, and would not notice a divergence. The store tries
/// again with later states, but raises this event only once.
/// </summary>
/// <param name="Reason">The reason, for example a value without an encoding, or nesting that is too deep for the stack.</param>
public sealed record StateNotHashed(Exception Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The state cannot be hashed, so it is not compared with those of other peers: {Reason.Message}";
}

/// <summary>A reducer or a guard threw. The whole update is a no-op on every peer.</summary>
/// <param name="Stamp">The stamp of the update.</param>
/// <param name="Kind">The action's kind.</param>
/// <param name="Exception">The exception.</param>
public sealed record ReducerThrew(Stamp Stamp, string Kind, Exception Exception) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"A reducer or guard of '{Kind}' threw {Exception.GetType().Name} on update {Stamp:S}, "
        + $"which therefore changes nothing: {Exception.Message}";
}

/// <summary>
/// The reducers of a kind declare that its updates may be applied in any order (<see cref="ReducerAttribute.Commutes"/>). But applying late
/// updates without a replay gave another state than a replay (<see cref="StoreOptions.CheckCommuting"/>). The store uses the state of the
/// replay, and ignores the declaration until it is closed. Peers that run without this check still trust the declaration, so their states
/// have diverged, or will diverge. Remove <c>Commutes = true</c>.
/// </summary>
/// <param name="Stamp">
/// The stamp of the first late update of the kind. If updates of several kinds were late at once, the store cannot tell which kind has the
/// wrong declaration. It then raises the event for each of them.
/// </param>
/// <param name="Kind">The kind.</param>
/// <param name="Reducers">The methods that reduce updates of the kind.</param>
public sealed record CommutationBroken(Stamp Stamp, string Kind, string Reducers) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"Update {Stamp:S} of '{Kind}' does not commute with later updates, although its reducers ({Reducers}) declare Commutes = true. "
        + "The store replayed the update instead. Remove Commutes = true.";
}

/// <summary>
/// The history halted, because memory or stack ran out while an update was decoded, verified or reduced. The update is not skipped, because
/// other peers may be able to apply it. The history also halts if the store is opened without replay after a crash
/// (<see cref="StoreOptions.ReplayAfterCrash"/>). The state stays as it was before the replay; updates are still stored and relayed. To
/// apply them all, open the store again, with more memory or with a reducer that recurses less. With an authority, only a confirmed update
/// halts the history, and a compaction that covers it ends the halt.
/// </summary>
/// <param name="Reason">The exception that the reducer threw, or the reason why the store was opened without replay.</param>
public sealed record HistoryHalted(Exception Reason) : StoreEvent
{
    /// <summary>The update whose reducer or guard ran out of memory or stack, if one did. Its source names the author.</summary>
    public Stamp? Stamp { get; init; }

    /// <summary>The kind of that update.</summary>
    public string? Kind { get; init; }

    /// <inheritdoc/>
    public override string Message =>
        Explain(Reason) + (Stamp is { } stamp ? $" It halted at update {stamp:S} ({Kind}) of peer {stamp.Source.Peer}." : "");

    internal static string Explain(Exception reason) =>
        $"The history is halted, so the state no longer follows the log: {reason.Message} Updates are still stored and relayed. "
        + "Open the store again to apply them.";
}

/// <summary>
/// An update is void, because its payload is not an action of its kind, or because a <see cref="VerifierAttribute"/> method refused it. The
/// update is stored and relayed, but changes nothing on any peer.
/// </summary>
/// <param name="Stamp">The stamp of the update.</param>
/// <param name="Kind">The kind that the update names.</param>
/// <param name="Detail">What was wrong, and where.</param>
/// <param name="Occurrences">
/// How many updates of this source and kind were voided for the same reason or by the same verifier. The event is raised at 1, 2, 4, 8, …
/// of them.
/// </param>
public sealed record UpdateVoided(Stamp Stamp, string Kind, string Detail, long Occurrences) : StoreEvent
{
    /// <summary>
    /// The verifier that refused the update or threw; <see langword="null"/> if the payload is not an action of the kind.
    /// </summary>
    public string? Verifier { get; init; }

    /// <inheritdoc/>
    public override string Message => Verifier is null
        ? $"Update {Stamp:S} is not a valid '{Kind}' and therefore changes nothing ({Occurrences} so far): {Detail}"
        : $"Update {Stamp:S}, of kind '{Kind}', is void and changes nothing ({Occurrences} so far): {Detail}";
}

/// <summary>
/// An <see cref="AdmissionAttribute"/> method threw. The batch is not accepted yet, as if the method had returned <see langword="false"/>.
/// This peer asks for the batch again.
/// </summary>
/// <param name="Stamp">The stamp of the update for which the admission was called.</param>
/// <param name="Kind">The action's kind.</param>
/// <param name="Exception">The exception.</param>
/// <param name="Occurrences">
/// How often admissions threw for updates of this source and kind. The event is raised at 1, 2, 4, 8, … of these exceptions.
/// </param>
public sealed record AdmissionThrew(Stamp Stamp, string Kind, Exception Exception, long Occurrences) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"An admission of '{Kind}' threw {Exception.GetType().Name} on update {Stamp:S}, "
        + $"which is therefore not accepted yet ({Occurrences} so far): {Exception.Message}";
}

/// <summary>
/// An update is of a kind that this store does not know. It is stored and relayed, but changes nothing here until the application is
/// upgraded to a version that knows the kind. Raised once per kind, and not for a kind that the wire contract has retired.
/// </summary>
/// <param name="Stamp">The stamp of the first such update.</param>
/// <param name="Kind">The kind.</param>
public sealed record UnknownKind(Stamp Stamp, string Kind) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"Update {Stamp:S} is of the kind '{Kind}', which this version of the application does not know. "
        + $"The update changes nothing here. {AdviceFor(Kind)}";

    /// <summary>A rename, a removal and a rollback leave the same log, so the advice names all three.</summary>
    internal static string AdviceFor(string kind) =>
        $"If the action was renamed, keep its old kind with [GossipAction(\"{kind}\")], or the old name in a table's [Row]. "
        + "If it was removed, declare it again, or retire it as the page of SCUT3012 says. "
        + "If a later version wrote it, also before a rollback, upgrade the application.";

    internal static string DescribeWriterOf(string kind) =>
        $"A writer has used the kind '{kind}', which this version of the application does not know. {AdviceFor(kind)}";
}

/// <summary>
/// Updates are encrypted with a key that this peer does not hold. They are stored and relayed, but change nothing here until the key is
/// added. A peer that holds a wrong key gets this event, too.
/// </summary>
/// <param name="Stamp">The stamp of the first update in the batch.</param>
/// <param name="Key">The key that is missing.</param>
/// <param name="Occurrences">
/// How many batches of this source and key could not be read. The event is raised at 1, 2, 4, 8, … of them.
/// </param>
public sealed record UpdatesUndecryptable(Stamp Stamp, RoomKeyId Key, long Occurrences) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"Updates from {Stamp:S} on are encrypted with the room key {Key}, which this peer does not hold. "
        + $"They are stored and relayed, but change nothing here until the key is added ({Occurrences} batches so far).";
}

/// <summary>
/// The encrypted body of a batch cannot be decrypted with the room key that its header names, or does not match the header. Its updates are
/// void on every peer that holds the key. Only an author that breaks the protocol writes such a batch.
/// </summary>
/// <param name="Stamp">The stamp of the first update in the batch.</param>
/// <param name="Count">The number of updates that its header states.</param>
/// <param name="Detail">What is wrong.</param>
/// <param name="Occurrences">
/// How many batches of this source were void for the same reason. The event is raised at 1, 2, 4, 8, … of them.
/// </param>
public sealed record BodyVoided(Stamp Stamp, int Count, string Detail, long Occurrences) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"The {Count} updates from {Stamp:S} on are void and change nothing ({Occurrences} batches so far): {Detail}";
}

/// <summary>
/// The storage failed to store updates. Updates that were dispatched here and are not durable were taken back: they are no longer in the
/// history. The store accepts no more updates.
/// </summary>
/// <param name="Stamps">The stamps of the updates that were taken back. <c>DispatchAsync</c> completed for none of them.</param>
/// <param name="Exception">The exception of the storage.</param>
public sealed record AppendFailed(ImmutableArray<Stamp> Stamps, Exception Exception) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        (Stamps.IsEmpty ? "" : $"{Stamps.Length} updates could not be stored and were taken back. ")
        + $"The store accepts no more updates, because its storage failed: {Exception.Message}";
}

/// <summary>
/// A subscriber to the state threw. The other subscribers were still called. If a subscriber to events throws, that is only logged.
/// </summary>
/// <param name="Exception">The exception.</param>
public sealed record SubscriberThrew(Exception Exception) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"A subscriber threw {Exception.GetType().Name}: {Exception.Message}";
}

/// <summary>The store stopped for good: nothing more is reduced, stored or gossiped. <c>Dispatch</c> throws.</summary>
/// <param name="Exception">The exception that stopped the store.</param>
public sealed record StoreFaulted(Exception Exception) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The store stopped: {Exception.Message}";
}
