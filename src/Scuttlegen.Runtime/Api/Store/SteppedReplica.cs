using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>
/// One peer of a store without clock, threads or I/O, for simulations: the caller takes the place of the clock, the disk and the network.
/// <c>Scuttlegen.Testing</c> uses it. Only one thread at a time may use it.
/// </summary>
/// <remarks>
/// Call <see cref="Dispatch"/> and <see cref="Receive"/> as often as you like, then <see cref="EndTurn"/>. Store the cut and the batches of
/// the turn, call <see cref="Stored"/>, and only then deliver the frames. To simulate a crash, drop the instance. To restart the peer,
/// create another instance from the same storage.
/// </remarks>
/// <typeparam name="TState">The root state.</typeparam>
internal sealed class SteppedReplica<TState>
{
    // Simulations are short, so the state is saved much more often than in a store.
    private const int FewestUpdatesPerSave = 8;

    // Each save encodes the whole state. A larger state is saved less often, so that an update pays for about this many bytes.
    private const int SavedBytesPerUpdate = 256;

    // A short simulation can afford frequent saves of any state. So the interval is at most the number of updates, divided by this.
    private const int SavesPerHistory = 16;

    private readonly Replica<TState> _replica;
    private readonly ActionKinds<TState> _kinds;
    private readonly SynchronousDriver<TState> _driver;
    private readonly StateSaver<TState>? _saver;

    /// <summary>Opens the store with the contents of its storage, and connects it to the network.</summary>
    /// <param name="table">The store's replay table.</param>
    /// <param name="options">
    /// The options of the store. Storage, transport, signer and room key are ignored: updates are unsigned.
    /// An authority reads the time from its <see cref="StoreOptions.TimeProvider"/>.
    /// </param>
    /// <param name="self">
    /// The source that was recorded last (<see cref="SteppedTurn.Self"/>), or a new source if the storage is new.
    /// </param>
    /// <param name="proofs">The stored fork proofs.</param>
    /// <param name="cut">The stored cut; <see langword="null"/> if the log was not cut.</param>
    /// <param name="batches">
    /// The stored batches, in the order in which they were stored. The peer may enumerate this collection again in a later turn. It must
    /// then also return the batches that were stored meanwhile. If the collection implements <see cref="ISavedStates"/>, the peer
    /// saves its state there from time to time, and begins with that state.
    /// </param>
    /// <param name="seed">The seed of all random numbers that the peer draws. Use a different seed for each start.</param>
    /// <param name="now">The time since any fixed moment. It never goes back while the peer runs.</param>
    public SteppedReplica(
        ReplayTable<TState> table,
        StoreOptions options,
        Source self,
        IEnumerable<StoredProof> proofs,
        StoredCut? cut,
        IEnumerable<StoredBatch> batches,
        int seed,
        TimeSpan now)
    {
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(proofs);
        ArgumentNullException.ThrowIfNull(batches);
        var store = options.Genesis is { } genesis
            ? StoreId.Create(table.StoreName, options.Room, genesis)
            : StoreId.Create(table.StoreName, options.Room);
        var random = new Random(seed);
        _kinds = new ActionKinds<TState>(table);
        _replica = new Replica<TState>(table, store, self, options, random, () => (ulong)random.NextInt64())
        {
            WallClock = () => options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds(),
        };
        _driver = new SynchronousDriver<TState>(_replica, () => batches);
        if (StateSaver<TState>.TryCreate(_replica, batches, NullLogger.Instance) is { } saver)
        {
            _replica.Context.Modules.Add(saver);
            _saver = saver;
            saver.FewestUpdates = FewestUpdatesPerSave;
        }

        var covered = (cut?.Covered ?? []).ToDictionary(static part => part.Source);
        var log = new StoredLogInMemory(cut, proofs, _ => batches.Where(batch => !IsCovered(batch)));
        new OpeningSequence<TState>(_replica, log) { Saver = _saver, ReadsAllBatches = true }.Run();
        _replica.Connected(now);

        bool IsCovered(StoredBatch batch) =>
            covered.GetValueOrDefault(batch.Source).Covers(BatchHeader.Read(batch.Header.Span).LastSequence);
    }

    /// <summary>The source under which the peer writes.</summary>
    public Source Source => _replica.Self;

    /// <summary>The state that the peer shows.</summary>
    public TState State => _replica.State;

    /// <summary>The state after the confirmed updates; in a store without an authority, <see cref="State"/>.</summary>
    public TState FinalState => _replica.Order is null ? State : _replica.ConfirmedState;

    /// <summary>The updates that led to the state.</summary>
    public History<TState> History => _replica.GetHistory();

    /// <summary>A hash of all updates that the peer holds. Peers with equal hashes hold the same updates.</summary>
    public ulong DigestHash => _replica.DigestHash;

    /// <summary>
    /// The hash of the cut with which the log begins; 0 if it was not cut. Peers with the same updates and the same cut show equal states.
    /// </summary>
    public ulong CutHash => _replica.Cut?.Hash.Prefix ?? 0;

    /// <summary>How many updates the cut covers.</summary>
    public long UpdatesCut => (long)(_replica.Cut?.Record.Updates ?? 0);

    /// <summary>Whether the peer still has updates to fetch, to merge, to write again or to store.</summary>
    public bool IsConverging => _driver.HasResults || _replica.IsConverging || _replica.DurableCount < _replica.WrittenCount;

    /// <summary>When the next turn has to begin at the latest.</summary>
    public TimeSpan NextDeadline => _driver.NextDeadline;

    /// <summary>
    /// The state that an action would give, without dispatching it. Signers and verifiers do not run. If a guard refuses the action or a
    /// reducer throws, the result is <see cref="State"/>.
    /// </summary>
    /// <exception cref="ActionRefusedException">The store has no such action.</exception>
    public TState Preview(IGossipAction action)
    {
        ArgumentNullException.ThrowIfNull(action);
        var (own, state, wallClock) = (_replica.Parts.Own, State, _replica.WallClock!());
        var kind = _kinds.Join([action]).Parts[0].Kind;
        var entry = new LogEntry(action, kind, own.NextTime(wallClock), own.Outbox.NextSequence, wallClock, own.Index);
        var judge = new UpdateJudge<TState>(_replica.Table, _replica.Parts.Timeline.NewContext());
        return judge.Fold(in entry, ref state) is null ? state : State;
    }

    /// <summary>Dispatches an action, as the store's <c>Dispatch</c> does. Waits for a signer that is asynchronous.</summary>
    /// <param name="action">An action of the store, or a list of several actions to dispatch as one update.</param>
    /// <param name="wallClock">The time that the peer's clock shows.</param>
    /// <exception cref="ArgumentException">The store has no such action, or the list is empty.</exception>
    /// <exception cref="ActionRefusedException">The action cannot be logged, for example because a verifier refuses it.</exception>
    public Stamp Dispatch(object action, DateTimeOffset wallClock)
    {
        ArgumentNullException.ThrowIfNull(action);
        var table = _replica.Table;
        var kind = table.KindOf(action);
        var time = wallClock.ToUnixTimeMilliseconds();
        if (kind >= 0) return _replica.Dispatch(kind, SignIfAsync(kind, action, time), time);
        if (action is not IEnumerable<IGossipAction> actions)
            throw new ArgumentException($"The store '{table.StoreName}' has no action '{action.GetType()}'.", nameof(action));
        var parts = _kinds.Join(actions).Parts
            .Select(part => part with { Action = (IGossipAction)SignIfAsync(part.Kind, part.Action, time) });
        return _replica.Dispatch(ActionGroup.KindIndex, new ActionGroup([.. parts]), time);
    }

    /// <summary>
    /// Cuts the log, as the store's <c>CutAsync</c> does. If there is anything to cover, the log begins with the cut from the next turn on.
    /// </summary>
    /// <param name="options">What to cover.</param>
    /// <param name="wallClock">The time that the peer's clock shows.</param>
    /// <returns>
    /// <see langword="false"/> if the peer still has to store or merge updates. Nothing has changed then. Try again after the next turn.
    /// </returns>
    /// <exception cref="CutRefusedException">The log cannot be cut.</exception>
    public bool TryCut(CutOptions options, DateTimeOffset wallClock)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        return _driver.TryCut(options, wallClock.ToUnixTimeMilliseconds()) is { IsOvertaken: false };
    }

    /// <summary>Lets a paused authority go on from the next turn on, if resuming ends its pause.</summary>
    /// <returns>Whether this peer was such an authority.</returns>
    public bool TryResume() => _replica.Authority is { Pause.CanResume: true } authority && authority.TryResume();

    /// <summary>Reads a frame that another peer has sent.</summary>
    public void Receive(byte[] frame, TimeSpan now) => _driver.Receive(frame, now);

    /// <summary>Ends a turn: merges the received updates, and returns the data to store and to send.</summary>
    public SteppedTurn EndTurn(TimeSpan now)
    {
        _saver?.FewestUpdates = UpdatesPerSave(_saver.SavedBytes);
        var output = _driver.EndTurn(now);
        if (!output.HasDataToStore && _replica.DurableCount == _replica.WrittenCount) Stored();
        return new SteppedTurn(output);
    }

    /// <summary>
    /// Notes that the cut and the batches of the last turn are stored. Then does the work that a store does beside its turns: it calls
    /// admissions and waits for their answers, hashes and saves the state, and reads snapshots. The results take effect in the next turn.
    /// </summary>
    public void Stored()
    {
        if (_driver.IsStoring) _driver.Stored();
    }

    /// <summary>Whether two peers have equal states, apart from predictions and the slices that only local actions write.</summary>
    public bool HasStateOf(SteppedReplica<TState> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var table = _replica.Table;
        if (table.HasStateCodec) return StateHash.Of(table, FinalState) == StateHash.Of(table, other.FinalState);
        var locals = table.Facts.Skip(table.Kinds.Length).Take(table.LocalKinds.Length);
        var local = locals.Aggregate(0UL, static (slices, facts) => slices | facts.Writes);
        return table.AreIdentical(FinalState, other.FinalState, KindFacts.AllSlices & ~local);
    }

    private int UpdatesPerSave(int savedBytes)
    {
        var updates = UpdatesCut + _replica.Parts.Timeline.Count;
        var interval = (int)Math.Min(savedBytes / SavedBytesPerUpdate, updates / SavesPerHistory);
        return Math.Max(interval, FewestUpdatesPerSave);
    }

    /// <summary>Signs an action if its signer is asynchronous. The replica calls the other signers itself.</summary>
    private object SignIfAsync(int kind, object action, long time)
    {
        var table = _replica.Table;
        if (kind >= table.Hooks.Length || !table.Hooks[kind].HasFlag(KindHooks.AsyncSigner)) return action;
        object? signed;
        try
        {
            var (context, history) = _replica.SignerInput(kind, time);
            signed = Wait(table.SignAsync(kind, action, context, history, CancellationToken.None));
        }
        catch (Exception exception)
        {
            throw ActionRefusedException.SignerThrew(table.NameOf(kind), exception);
        }

        return signed ?? throw ActionRefusedException.SignedAsNull(table.NameOf(kind));
    }

    private static T Wait<T>(ValueTask<T> task) =>
        task.IsCompleted ? task.GetAwaiter().GetResult() : task.AsTask().GetAwaiter().GetResult();
}

/// <summary>The output of one turn of a <see cref="SteppedReplica{TState}"/>: the data to store and the frames to send.</summary>
internal sealed class SteppedTurn
{
    private readonly IReadOnlyDictionary<Source, ulong> _forgotten;

    internal SteppedTurn(TurnOutput output)
    {
        (Self, Proofs, Cut, _forgotten) = (output.Self, output.Proofs, output.Cut, output.Forgotten);
        (Batches, Frames, Events) = (output.Batches, output.Frames, output.Events);
    }

    /// <summary>The source to record before the batches are stored; <see langword="null"/> if it is recorded already.</summary>
    public Source? Self { get; }

    /// <summary>The fork proofs to record together with the source.</summary>
    public IReadOnlyList<StoredProof> Proofs { get; }

    /// <summary>
    /// The cut to store in place of the former one, before the batches; <see langword="null"/> if it is stored already, or the log was not
    /// cut.
    /// </summary>
    public StoredCut? Cut { get; }

    /// <summary>The batches to store.</summary>
    public IReadOnlyList<StoredBatch> Batches { get; }

    /// <summary>
    /// The frames to send once the batches are stored, each to one peer, or to all if its peer is <see langword="null"/>.
    /// </summary>
    public IReadOnlyList<(Source? Peer, byte[] Frame)> Frames { get; }

    /// <summary>The events of the turn.</summary>
    public IReadOnlyList<StoreEvent> Events { get; }

    /// <summary>Whether a stored batch has to be deleted when the <see cref="Cut"/> is stored.</summary>
    public bool Forgets(StoredBatch batch) =>
        _forgotten.TryGetValue(batch.Source, out var last) && BatchHeader.Read(batch.Header.Span).LastSequence <= last;
}
