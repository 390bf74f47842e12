using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>
/// The base class of the code that the generator writes for each store. It lists the kinds of actions, encodes and decodes actions, and
/// folds updates into the state by calling the reducers.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class ReplayTable<TState>
{
    /// <summary>The name of the store. Peers exchange updates if the names of their stores and of their rooms are equal.</summary>
    public abstract string StoreName { get; }

    /// <summary>
    /// The names of the kinds of actions that peers exchange, in ordinal order. All other members identify a kind by its index in this
    /// list.
    /// </summary>
    public abstract ImmutableArray<string> Kinds { get; }

    /// <summary>
    /// The names of the kinds of local actions, which never leave this peer. Their indices follow those of <see cref="Kinds"/>.
    /// </summary>
    public virtual ImmutableArray<string> LocalKinds => [];

    /// <summary>
    /// The kinds that a wire contract records as removed, and that are not among <see cref="Kinds"/>. Their updates change nothing, and
    /// need no upgrade. Empty in a store with an authority, where an accepted update must keep its effect.
    /// </summary>
    public virtual ImmutableArray<string> RetiredKinds => [];

    /// <summary>The type of the actions of each of <see cref="Kinds"/>.</summary>
    public virtual ImmutableArray<Type> ActionTypes => [];

    /// <summary>The upcasts that the store calls. Only a store with an authority lists them, for its effects.</summary>
    public virtual ImmutableArray<ActionUpcast> Upcasts => [];

    /// <summary>
    /// Lists the kinds whose reducers or guards depend on the version of the application that wrote the update. Each item is a kind with a
    /// range of versions; the items are in the order of the kinds. Each item has a kind index of its own, and these indices follow those of
    /// <see cref="LocalKinds"/>. Such an index is valid for <see cref="Replay"/>, <see cref="Facts"/>, the guards and the members that
    /// return names. It is not valid for the members that encode or decode actions, or that call verifiers, signers or admissions.
    /// </summary>
    public virtual ImmutableArray<VersionedKind> VersionedKinds => [];

    /// <summary>The version of the application: <see cref="GossipStoreAttribute.Version"/>.</summary>
    public virtual int ApplicationVersion => 1;

    /// <inheritdoc cref="GossipStoreAttribute.OrdersByClock" path="/summary"/>
    public virtual bool OrdersByClock => false;

    /// <summary>Whether the store's attribute leaves <see cref="OrdersByClock"/> at its default.</summary>
    public virtual bool HasDefaultOrder => false;

    /// <summary>
    /// The latest version of the application for which the store has reducers and guards. It may be later than
    /// <see cref="ApplicationVersion"/>.
    /// </summary>
    internal int LatestVersion => VersionedKinds.Select(static kind => kind.First).Append(ApplicationVersion).Max();

    /// <summary>
    /// Maps an index of <see cref="VersionedKinds"/> to the index of the same kind in <see cref="Kinds"/>. Returns an index of
    /// <see cref="Kinds"/> or <see cref="LocalKinds"/> unchanged.
    /// </summary>
    internal int WithoutVersion(int kind) => VersionedKindAt(kind)?.Kind ?? kind;

    /// <summary>
    /// The name of a kind. Takes the indices of <see cref="Kinds"/>, <see cref="LocalKinds"/> and <see cref="VersionedKinds"/>.
    /// </summary>
    public string NameOf(int kind) =>
        kind < Kinds.Length ? Kinds[kind]
        : kind < Kinds.Length + LocalKinds.Length ? LocalKinds[kind - Kinds.Length]
        : kind == LogEntry.GroupKind ? ActionGroup.Kind
        : Kinds[VersionedKindAt(kind)!.Value.Kind];

    /// <summary>
    /// The item of <see cref="VersionedKinds"/> that the kind index <paramref name="kind"/> stands for; <see langword="null"/> if that is
    /// an index of <see cref="Kinds"/> or <see cref="LocalKinds"/>.
    /// </summary>
    internal VersionedKind? VersionedKindAt(int kind)
    {
        var position = kind - Kinds.Length - LocalKinds.Length;
        return position < 0 ? null : VersionedKinds[position];
    }

    /// <summary>The kind of an action, from <see cref="Kinds"/>; -1 if the store has no kind of exactly that type.</summary>
    public int KindOf(object action) => ActionTypes.IndexOf(action.GetType());

    /// <summary>
    /// A canonical description of the wire contract, the replay table, and the code of reducers, guards and verifiers. Two builds with
    /// equal contracts and equal <see cref="CodeVersions"/> compute equal states from equal updates.
    /// </summary>
    public abstract string Contract { get; }

    /// <summary>
    /// A hash of all code that the store's reducers, guards and verifiers reach. It stays the same if only formatting, comments or other
    /// code change. Builds with different hashes may compute different states from equal updates. Empty if the generator did not hash the
    /// code.
    /// </summary>
    public virtual string Rules => "";

    /// <summary>The module versions of the assemblies that declare the store's reducers, actions and states.</summary>
    public abstract ImmutableArray<Guid> CodeVersions { get; }

    /// <summary>The state before the <see cref="Genesis"/> and the first update are reduced.</summary>
    public abstract TState InitialState { get; }

    /// <summary>Whether a reducer takes the <see cref="Genesis"/>, so that the store cannot be opened without one.</summary>
    public virtual bool TakesGenesis => false;

    /// <summary>
    /// Reduces the genesis, which comes before every update. Only called if <see cref="TakesGenesis"/> is <see langword="true"/>.
    /// </summary>
    public virtual TState ReduceGenesis(TState state, Genesis genesis) => state;

    /// <summary>
    /// Whether actions of this kind are immutable, and no reducer can tell an action from the copy that <see cref="Write"/> and
    /// <see cref="Read"/> make of it. If not, the peer that dispatches an action reduces the copy, as all receivers do.
    /// </summary>
    public abstract bool RoundTripsExactly(int kind);

    /// <summary>Whether the holder of an action of this kind may be able to change it, so that readers of the log get a copy.</summary>
    public virtual bool HasMutableParts(int kind) => false;

    /// <summary>The <see cref="IGossipAction{TSelf}.RecordedLayout"/> of one of <see cref="Kinds"/>.</summary>
    public virtual string? RecordedLayoutOf(int kind) => null;

    /// <summary>An upper bound for the number of bytes that <see cref="Write"/> writes for an action.</summary>
    public abstract int GetMaxSize(int kind, object action);

    /// <summary>Writes an action's canonical bytes.</summary>
    /// <exception cref="WireFormatException">A string of the action holds a lone surrogate.</exception>
    public abstract void Write(int kind, object action, ref CborWriter writer);

    /// <summary>Reads an action from its canonical bytes.</summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of an action of this kind.</exception>
    public abstract object Read(int kind, ref CborReader reader);

    /// <summary>
    /// The slices of the state that each kind reads and writes: first for <see cref="Kinds"/>, then for <see cref="LocalKinds"/> and
    /// <see cref="VersionedKinds"/>.
    /// </summary>
    public abstract ImmutableArray<KindFacts> Facts { get; }

    /// <summary>
    /// The names of the slices that have a bit in <see cref="Facts"/>, from bit 0 on. All slices from the 64th on share bit 63. Empty if
    /// the state is reduced as a whole.
    /// </summary>
    public virtual ImmutableArray<string> Slices => [];

    /// <summary>The names of the methods that reduce a kind, for use in messages.</summary>
    public virtual string ReducersOf(int kind) => NameOf(kind);

    /// <summary>
    /// For each of <see cref="Kinds"/>, whether it has verifiers, a signer or admissions. Empty if no kind has any of these.
    /// </summary>
    public virtual ImmutableArray<KindHooks> Hooks => [];

    /// <summary>Whether the kind's verifiers accept an update.</summary>
    /// <param name="kind">A kind with <see cref="KindHooks.Verifier"/>.</param>
    /// <param name="action">The action of the update.</param>
    /// <param name="update">The update.</param>
    /// <param name="prefix">
    /// The earlier updates of the same feed. Empty unless any kind of the store has <see cref="KindHooks.FeedPrefix"/>.
    /// </param>
    /// <param name="verifier">
    /// Receives the name of each verifier just before that verifier is called. So if a verifier refuses or throws, this is its name.
    /// </param>
    public virtual bool Verify(int kind, object action, Update update, FeedPrefix prefix, ref string verifier) => true;

    /// <summary>
    /// Calls the signer of a kind with <see cref="KindHooks.Signer"/>, and returns the action to log instead of <paramref name="action"/>.
    /// </summary>
    /// <remarks>Only a kind with <see cref="KindHooks.SignerHistory"/> gets a history.</remarks>
    public virtual object Sign(int kind, object action, SignerContext context, History<TState>? history) => action;

    /// <summary>
    /// Calls the signer of a kind with <see cref="KindHooks.AsyncSigner"/>, and returns the action to log instead of
    /// <paramref name="action"/>.
    /// </summary>
    /// <inheritdoc cref="Sign" path="/remarks"/>
    public virtual ValueTask<object> SignAsync(
        int kind, object action, SignerContext context, History<TState>? history, CancellationToken cancellationToken) => new(action);

    /// <summary>
    /// Calls the admissions of a kind with <see cref="KindHooks.Admission"/>, and returns whether this peer accepts the update now.
    /// </summary>
    public virtual ValueTask<bool> AdmitAsync(
        int kind, object action, Update update, History<TState> history, CancellationToken cancellationToken) => new(true);

    /// <summary>
    /// Folds the <paramref name="entries"/> from <paramref name="position"/> on into <paramref name="state"/>. For each entry, the reducers
    /// of slices run first, and all of them see the state before the entry. Then the root-level reducers run. An entry changes nothing if a
    /// guard refuses it, or if its kind is <see cref="LogEntry.NoKind"/>.
    /// </summary>
    /// <param name="entries">Updates in stamp order.</param>
    /// <param name="position">
    /// The index of the first entry to fold. Afterwards, the index of the first entry that is not folded. If a guard or a reducer throws,
    /// that is the entry for which it threw.
    /// </param>
    /// <param name="state">
    /// The state before the first entry to fold. Afterwards, the state after the last folded entry, even if a guard or a reducer throws.
    /// </param>
    /// <param name="context">The context for the guards and reducers that take one.</param>
    public abstract void Replay(ReadOnlySpan<LogEntry> entries, ref int position, ref TState state, ReplayContext context);

    /// <summary>The version of the application whose reducers and guards apply to an update: <see cref="ReplayContext.Version"/>.</summary>
    /// <param name="entry">The update.</param>
    /// <param name="minimum">The <see cref="AccessControl.MinimumVersion"/> at the update's place in the order.</param>
    protected int VersionOf(in LogEntry entry, int minimum = 1) =>
        Math.Max(VersionedKindAt(entry.Kind)?.First ?? ApplicationVersion, minimum);

    /// <summary>
    /// Whether this peer has decoded an update of several actions (<see cref="LogEntry.GroupKind"/>). While this is
    /// <see langword="false"/>, replays skip the search for such updates.
    /// </summary>
    internal virtual bool HasGroups { get; set; }

    /// <summary>
    /// Whether this is the table of a <see cref="StoreKeeper"/>, which lacks the code of the store. It only keeps and relays updates: it
    /// decodes none of them, and sends other peers no hash of <see cref="Rules"/>.
    /// </summary>
    internal virtual bool IsKeeper => false;

    /// <summary>
    /// Called if a guard refuses one action of an update that holds several (<see cref="LogEntry.GroupKind"/>). Override it to record which
    /// guard has refused.
    /// </summary>
    internal virtual void NoteRefused(in LogEntry part, string guard)
    {
    }

    /// <summary>Whether any kind has a guard. If not, <see cref="FindRefusingGuard"/> always returns <see langword="null"/>.</summary>
    public virtual bool HasGuards => false;

    /// <summary>
    /// Whether one of <see cref="Kinds"/> may have a guard that reads the state, in any version. The check for writers does not count.
    /// </summary>
    public virtual bool HasGuardOnState(int kind) => HasGuards;

    /// <summary>Calls the guards of an update's kind, as <see cref="Replay"/> does before it reduces the update.</summary>
    /// <param name="entry">The update. Its kind must not be <see cref="LogEntry.NoKind"/>.</param>
    /// <param name="state">The state before the update.</param>
    /// <param name="context">The context for the guards that take one.</param>
    /// <returns>The first guard that refuses the update, as <c>Type.Method</c>; <see langword="null"/> if none does.</returns>
    public virtual string? FindRefusingGuard(in LogEntry entry, TState state, ReplayContext context) => null;

    /// <summary>
    /// Does the same as <see cref="Replay"/>, but only for the given slices. Reducers of other slices may be skipped. So the other slices
    /// of the state may have any value before the call and after it.
    /// </summary>
    /// <param name="entries">Updates in stamp order.</param>
    /// <param name="position">As in <see cref="Replay"/>.</param>
    /// <param name="state">As in <see cref="Replay"/>, but only the given slices count.</param>
    /// <param name="context">As in <see cref="Replay"/>.</param>
    /// <param name="slices">
    /// The slices to fold, as a set of bits (<see cref="KindFacts"/>). If a kind writes a slice of this set, the set must also include all
    /// slices that the kind's guards and root-level reducers read.
    /// </param>
    public virtual void ReplaySlices(
        ReadOnlySpan<LogEntry> entries, ref int position, ref TState state, ReplayContext context, ulong slices) =>
        Replay(entries, ref position, ref state, context);

    /// <summary>
    /// Returns a state that has the given slices of <paramref name="replayed"/> and all other slices of <paramref name="kept"/>.
    /// </summary>
    public abstract TState Combine(TState kept, TState replayed, ulong slices);

    /// <summary>
    /// Whether the given slices of two states are equal bit for bit, so that no reducer can tell them apart. May return
    /// <see langword="false"/> for equal slices, but never <see langword="true"/> for different ones.
    /// </summary>
    public abstract bool AreIdentical(TState x, TState y, ulong slices);

    /// <summary>The local slices of a state, by their names. Development tools show them.</summary>
    public virtual ImmutableArray<KeyValuePair<string, object?>> GetLocalSlices(TState state) => [];

    /// <summary>Whether <see cref="WriteState"/> can encode states, so that peers can compare them.</summary>
    public virtual bool HasStateCodec => false;

    /// <summary>
    /// Whether states may be saved. They may if reducers get the same results from a state that was written and read again
    /// (<see cref="ReadState"/>) as from the original. Even then, a state is not saved if it holds a collection that would be read again
    /// with another comparer or type. The <see cref="CborWriter"/> that is passed to <see cref="WriteState"/> detects such collections.
    /// </summary>
    public virtual bool CanSaveStates => false;

    /// <summary>
    /// Writes a state's canonical bytes, without its local slices, which differ from peer to peer. Equal states have equal bytes, whichever
    /// updates led to them. Only called if <see cref="HasStateCodec"/> is <see langword="true"/>. A state may have any size, so the buffer
    /// of <paramref name="writer"/> must be able to grow.
    /// </summary>
    /// <exception cref="WireFormatException">A value of the state has no encoding.</exception>
    /// <exception cref="InsufficientExecutionStackException">The state is nested too deep.</exception>
    public virtual void WriteState(TState state, ref CborWriter writer) =>
        throw new NotSupportedException("States of this store cannot be encoded, because their type has no canonical form.");

    /// <summary>
    /// Reads a state from its canonical bytes. The local slices are those of <see cref="InitialState"/>. Only called if
    /// <see cref="HasStateCodec"/> is <see langword="true"/>.
    /// </summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of a state.</exception>
    public virtual TState ReadState(ref CborReader reader) =>
        throw new NotSupportedException("States of this store cannot be decoded, because their type has no canonical form.");

    /// <summary>
    /// The version of the layout that <see cref="WriteState"/> writes: <see cref="GossipStoreAttribute.StateVersion"/>. 0 if the layout is
    /// not tracked: later builds may then be unable to read states that this one has written.
    /// </summary>
    public virtual int StateVersion => 0;

    /// <summary>
    /// The owner of the store in a state with an <see cref="AccessControl"/>; <see langword="null"/> if the state has none. Only called if
    /// <see cref="StateVersion"/> is not 0, or the store has an authority.
    /// </summary>
    public virtual PeerId? OwnerIn(TState state) => null;

    /// <summary>Whether a state has an <see cref="AccessControl"/>, and that has no owner.</summary>
    public virtual bool LacksOwnerIn(TState state) => false;

    /// <summary>Whether a peer is an owner in a state's <see cref="AccessControl"/>; never if the state has none.</summary>
    public virtual bool IsOwnerIn(TState state, PeerId peer) => false;

    /// <inheritdoc cref="GossipStoreAttribute.HasAuthority" path="/summary"/>
    public virtual bool HasAuthority => false;

    /// <summary>Whether a peer may write in a state; always if the state has no <see cref="AccessControl"/>.</summary>
    public virtual bool MayWriteIn(TState state, PeerId peer) => true;

    /// <summary>The table of a state that a generated edit changes; <see langword="null"/> for other actions.</summary>
    public virtual object? EditedTableIn(TState state, object action) => null;

    /// <summary>The message of a validation attribute of one of the state's tables; <see langword="null"/> if none has it.</summary>
    public virtual string? MessageOf(Tables.BrokenRule rule) => null;

    /// <summary>Whether the application's own guards or reducers of an action may read or change a mirrored table.</summary>
    public virtual bool MayUseMirrors(Type action) => true;

    /// <summary>The role of a peer in a state; that of a writer if the state has no <see cref="AccessControl"/>.</summary>
    public virtual AccessRole RoleIn(TState state, PeerId peer) => AccessRole.Writer;

    /// <summary>Whether a state's <see cref="AccessControl"/> has removed a key, or revoked its person; never if it has none.</summary>
    public virtual bool IsRevokedIn(TState state, PeerId peer) => false;

    /// <summary>Whether a key's person was given a role, lost one, or may write. Only called if the store has an authority.</summary>
    public virtual bool HasGrantIn(TState state, PeerId peer) => false;

    /// <summary>
    /// Encodes the places of the text and list items that an action inserts, without their content. They remain if the authority rejects
    /// the action, so that later edits beside them take effect.
    /// </summary>
    /// <param name="kind">An index of <see cref="Kinds"/>.</param>
    /// <param name="action">The action.</param>
    /// <returns>The places; <see langword="null"/> if the action inserts nothing.</returns>
    public virtual byte[]? GetPlaces(int kind, object action) => null;

    /// <summary>Calls <see cref="GetPlaces"/> for an update with one action, whichever version wrote it.</summary>
    protected byte[]? PlacesOf(in LogEntry entry) => GetPlaces(WithoutVersion(entry.Kind), entry.Action!);

    /// <summary>The state after a guard has refused an action: see <see cref="GossipStoreAttribute.KeepsPlacesSince"/>.</summary>
    public virtual TState KeepPlaces(TState state, in LogEntry entry, ReplayContext context) => state;

    /// <summary>
    /// Whether <c>Dispatch</c> refuses an action without effect. An authority judges it in another state, in which it may have one. But
    /// it never sees a local action.
    /// </summary>
    internal bool JudgesAlone(int kind) => !HasAuthority || (kind != LogEntry.GroupKind && kind >= Kinds.Length);

    /// <summary>Checks the validation attributes of a new action. Replays do not ask.</summary>
    /// <param name="kind">An index of <see cref="Kinds"/>, or of a local kind.</param>
    /// <param name="action">The action.</param>
    /// <returns>The first broken rule, as <c>Type.Member.Rule</c>; <see langword="null"/> if the action is valid.</returns>
    public virtual string? FindBrokenRule(int kind, object action) => null;

    /// <summary>Whether the authority has accepted the update that is being folded. Guards must not judge such an update again.</summary>
    protected static bool IsConfirmed(ReplayContext context) => context?.IsConfirmed == true;

    /// <summary>Whether a guard has returned a reason. Keeps it for the update's <see cref="UnappliedCause"/>.</summary>
    protected static bool Refuses(Sync.IReason? reason, ReplayContext context)
    {
        context?.Reason = reason;
        return reason is not null;
    }

    /// <summary>
    /// The <see cref="AccessControl.MinimumVersion"/> in a state; 1 if the state has no access control, or <see cref="StateVersion"/> is 0.
    /// </summary>
    public virtual int MinimumVersionIn(TState state) => 1;

    /// <summary>
    /// Reads a state that this build or another one has written with <see cref="WriteState"/>, and migrates it to this build's
    /// <see cref="StateVersion"/>. The local slices are those of <see cref="InitialState"/>. Only called if <see cref="HasStateCodec"/> is
    /// <see langword="true"/>.
    /// </summary>
    /// <param name="version">The <see cref="StateVersion"/> of the build that wrote the bytes.</param>
    /// <param name="reader">Reads the bytes.</param>
    /// <exception cref="WireFormatException">
    /// The version is newer than this build's, no migration takes it, or the bytes are not the canonical form of such a state.
    /// </exception>
    public virtual TState ReadSnapshot(int version, ref CborReader reader)
    {
        if (version == StateVersion) return ReadState(ref reader);
        throw new WireFormatException(
            WireFormatError.OutOfRange, reader.Position,
            version > StateVersion
                ? $"The snapshot has version {version} of the state, and this build reads versions up to {StateVersion}: "
                    + "update the application"
                : $"The snapshot has version {version} of the state, and this build has no migration from it");
    }
}
