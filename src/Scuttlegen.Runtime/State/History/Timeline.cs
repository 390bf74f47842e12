using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// The history that the store shows. A change that may take long is made on a copy, a <see cref="Rewrite{TState}"/>. Meanwhile the store
/// reads from and dispatches to the present history. The copy replaces it once the change is complete.
/// </summary>
internal sealed partial class Timeline<TState>
{
    private const int MaxThrownRemembered = 4096;

    private readonly ReplayTable<TState> _table;
    private readonly StoreId _store;
    private readonly SourceTable _sources;
    private readonly FeedSet _feeds;
    private readonly UpdateDecoder<TState> _decoder;
    private readonly TurnOutput _output;
    private readonly PeerId _self;

    // The updates whose exceptions were reported. The key has the logical time instead of the sequence, because local actions have no
    // sequence.
    private readonly HashSet<(int Source, ulong Time)> _thrown = [];
    private ReplayLog<TState> _log;
    private OwnRefusals _refusals;

    /// <param name="table">The store's reducers.</param>
    /// <param name="store">Identifies the store and its room.</param>
    /// <param name="self">This peer. An event reports when a guard begins or ceases to refuse one of its updates.</param>
    /// <param name="sources">The sources of the log's entries.</param>
    /// <param name="feeds">The feeds from which the updates come.</param>
    /// <param name="encryption">Decrypts bodies.</param>
    /// <param name="genesis">
    /// The genesis. Only needed if the initial state depends on it (<see cref="ReplayTable{TState}.TakesGenesis"/>).
    /// </param>
    /// <param name="checksCommuting">Whether to check that kinds commute if they promise it (<see cref="KindFacts.Commutes"/>).</param>
    /// <param name="output">Receives the events.</param>
    public Timeline(
        ReplayTable<TState> table,
        StoreId store,
        PeerId self,
        SourceTable sources,
        FeedSet feeds,
        RoomEncryption encryption,
        Genesis? genesis,
        bool checksCommuting,
        TurnOutput output)
    {
        (_table, _store, _self, _sources, _feeds, _output) = (table, store, self, sources, feeds, output);
        _decoder = new UpdateDecoder<TState>(table, encryption, output.Raise, HaltBecause);
        _refusals = new OwnRefusals(sources, self);
        _log = new ReplayLog<TState>(
            Watched(_refusals),
            new StampOrder(sources),
            NewReportingContext(),
            ReportThrown,
            commutationBroken: checksCommuting ? ReportCommutationBroken : null,
            genesis: genesis);
        Order = new StampMerge<TState>(sources, feeds, encryption, _decoder, Reissues);
        Memory = new HistoryMemory<TState>(this, table, sources, feeds, encryption);
    }

    /// <summary>The log, for the classes that load, save and unload it. Do not keep it: a rewrite replaces it.</summary>
    public ReplayLog<TState> Log => _log;

    public HistoryMemory<TState> Memory { get; }

    /// <summary>Decodes updates.</summary>
    public UpdateDecoder<TState> Decoder => _decoder;

    /// <summary>Describes the first write that a reducer has lost; <see langword="null"/> if none has.</summary>
    public string? LostWrite { get; private set; }

    /// <summary>Whether a reducer or a guard has thrown for an update of this peer's key, since the store was opened.</summary>
    public bool HasOwnUpdateThrown { get; private set; }

    public TState State => _log.State;

    public int Count => _log.Count + (Confirmed?.Count ?? 0);

    /// <inheritdoc cref="ReplayLog{TState}.Confirmed"/>
    public ConfirmedLog<TState>? Confirmed => _log.Confirmed;

    /// <summary>How many updates and local actions follow the confirmed ones; 0 if the store has no authority.</summary>
    public int PendingCount => Confirmed is null ? 0 : _log.Count;

    public bool HasAuthority => Confirmed is not null;

    /// <summary>Whether a fork forbids saved states. With an authority, such a state cannot tell which updates a fork repeats.</summary>
    public bool HasForkWithAuthority => HasAuthority && (Reissues.Any || _feeds.Proofs.Count > 0);

    /// <inheritdoc cref="ReplayLog{TState}.SavedCount"/>
    public int SavedCount => Confirmed?.SavedCount ?? _log.SavedCount;

    /// <summary>The number of updates that are in memory.</summary>
    public int LoadedCount => _log.LaterCount + (Confirmed?.LoadedCount ?? 0);

    /// <summary>Identifies the <see cref="Cut"/>; 0 if the log was not cut.</summary>
    public ulong CutHash => _log.Cut?.Hash.Prefix ?? 0;

    /// <inheritdoc cref="ReplayLog{TState}.Cut"/>
    public SignedCut? Cut => _log.Cut;

    /// <inheritdoc cref="ReplayLog{TState}.Halt"/>
    public Exception? Halt => _log.Halt;

    /// <summary>The event that has reported <see cref="Halt"/>.</summary>
    public HistoryHalted? ReportedHalt { get; private set; }

    /// <summary>
    /// The change that is being made on a copy, if any. Call <see cref="Rewrite{TState}.Advance"/> on any thread until it returns
    /// <see langword="false"/>, then <see cref="TryShow"/>.
    /// </summary>
    public Rewrite<TState>? Rewriting { get; private set; }

    /// <summary>Goes up with each change of the history, except when an update is appended.</summary>
    public long Changes { get; private set; }

    /// <summary>
    /// Whether events report when a guard begins or ceases to refuse one of this peer's own updates. If not, no guard is called for this
    /// purpose.
    /// </summary>
    public bool IsWatching
    {
        set
        {
            _refusals.IsWatching = value;
            if (Rewriting is not null) Rewriting.Refusals.IsWatching = value;
        }
    }

    public History<TState> GetHistory()
    {
        var (log, checkpoints, confirmed) = (_log.View(), _log.CopyCheckpoints(), Confirmed);
        if (confirmed is not null)
        {
            var first = confirmed.View();
            var later = checkpoints.Select(checkpoint => checkpoint with { Position = checkpoint.Position + first.Count });
            (log, checkpoints) = (first.Then(log), [.. confirmed.Checkpoints, .. _log.Halt is null ? later : []]);
        }

        return new(_table, _store, _sources, log, checkpoints, _log.State, confirmed?.Unloaded ?? _log.Unloaded)
        {
            IsHalted = _log.Halt is not null,
            Cut = _log.Cut,
            Confirmed = confirmed,
            Removals = _log.Removals,
            IsUnloading = Memory.IsUnloading,
        };
    }

    /// <summary>A context for an update that follows all others.</summary>
    public ReplayContext NewContext() => new(_store, _sources) { Places = Confirmed?.Places };

    /// <summary>Returns the statistics with the numbers about the history filled in.</summary>
    public StoreStatistics AddTo(StoreStatistics statistics) => statistics with
    {
        Updates = Count,
        Rewinds = _log.Rewinds,
        UpdatesRewound = _log.UpdatesRewound,
        UpdatesReplayed = _log.UpdatesReplayed,
        BatchesUndecryptable = _decoder.Locked.Count,
    };

    /// <summary>Stops reducing updates. They are still held, stored and relayed.</summary>
    public void HaltBecause(Exception reason) => _log.HaltBecause(reason);

    /// <inheritdoc cref="ReplayLog{TState}.Append(in LogEntry)"/>
    public void Append(in LogEntry entry) => _log.Append(in entry);

    /// <inheritdoc cref="ReplayLog{TState}.Append(in LogEntry, TState)"/>
    public void Append(in LogEntry entry, TState state) => _log.Append(in entry, state);

    /// <summary>Calls <see cref="ReplayLog{TState}.TryFold"/>. A trial reports no lost write, because it logs nothing.</summary>
    public bool TryFold(in LogEntry entry, bool isTrial, out TState state, out string? mistake) =>
        _log.TryFold(_table, in entry, isTrial ? NewContext() : null, out state, out mistake);

    /// <summary>
    /// Changes the history, and returns when the change is complete. If another change is being made on a copy, that one is made first.
    /// </summary>
    public void ChangeNow(LogChange<TState> change)
    {
        var hasCut = change.Start is not null || Rewriting?.Change.Start is not null;
        if (Rewriting is { } unfinished)
        {
            // Another thread may be working on the copy. So drop the copy, and make its change again here.
            Rewriting = null;
            _log.Change(unfinished.Change);
            unfinished.Change.Shown?.Invoke();
        }

        _log.Change(change);
        change.Shown?.Invoke();
        NoteChange();
        if (hasCut) ReportUpdatesThatFollowCut();
    }

    /// <summary>Begins a change on a copy. There can be only one such change at a time.</summary>
    public void BeginRewrite(LogChange<TState> change)
    {
        if (Rewriting is not null)
            throw new InvalidOperationException("Another change of the history is not finished. Finish it before this one begins.");

        // Only guards note refusals during the replay.
        var refusals = _table.HasGuards ? _refusals.Copy() : _refusals;
        var reports = new HeldReports(ReportThrown, ReportCommutationBroken);
        var log = _log.Copy(Watched(refusals), NewReportingContext(), reports.ReducerThrew, reports.CommutationBroken);
        Rewriting = new Rewrite<TState>(change, log, refusals, reports, _log.LaterCount);
    }

    /// <summary>
    /// Replaces the history by the changed copy, if the copy holds all updates that were dispatched meanwhile. If some are missing, this
    /// method hands them to the copy instead. Then call <see cref="Rewrite{TState}.Advance"/> again until it returns
    /// <see langword="false"/>, and call this method again.
    /// </summary>
    /// <returns>Whether the copy has replaced the history; also <see langword="true"/> if there is no copy.</returns>
    public bool TryShow()
    {
        if (Rewriting is not { } rewrite) return true;

        // Raise the pending events about this peer's refused updates before the present history is replaced.
        ReportRefusals();
        rewrite.Refusals.CatchUpWith(_refusals);
        if (_log.LaterCount > rewrite.KnownCount)
        {
            rewrite.CatchUpWith(_log.View());
            return false;
        }

        // If the present history or the copy is halted, the result is halted too, and goes on showing the present state.
        if (_log.Halt is { } reason && reason != rewrite.FormerHalt) rewrite.Log.HaltBecause(reason);
        if (rewrite.Log.Halt is not null) rewrite.Log.SetStateWhileHalted(_log.State);
        (_log, _refusals, Rewriting) = (rewrite.Log, rewrite.Refusals, null);
        rewrite.Reports.Release();
        rewrite.Change.Shown?.Invoke();
        NoteChange();
        if (rewrite.Change.Start is not null) ReportUpdatesThatFollowCut();
        return true;
    }

    /// <summary>Raises an event for each of this peer's own updates that a guard has begun or ceased to refuse.</summary>
    public void ReportRefusals()
    {
        foreach (var (stamp, kind, guard) in _refusals.TakeChanged())
        {
            var name = _table.NameOf(kind);
            _output.Raise(guard is null ? new UpdateNoLongerRefused(stamp, name) : new UpdateRefused(stamp, name, guard));
        }
    }

    /// <summary>Counts a change that the history shows now, and reports a new halt.</summary>
    public void NoteChange()
    {
        Changes++;
        if (_log.Halt is null) ReportedHalt = null;
        if (_log.Halt is not { } reason || reason == ReportedHalt?.Reason) return;
        ReportedHalt = _log.HaltedAt is { } entry
            ? new HistoryHalted(reason) { Stamp = new Stamp(entry.Time, _sources[entry.Source]), Kind = _table.NameOf(entry.Kind) }
            : new HistoryHalted(reason);
        _output.Raise(ReportedHalt);
    }

    /// <summary>
    /// The replay table. If the store has guards, the table is wrapped so that replays note in <paramref name="refusals"/> which of this
    /// peer's own updates a guard refuses.
    /// </summary>
    private ReplayTable<TState> Watched(OwnRefusals refusals) => _table.HasGuards ? new WatchedTable<TState>(_table, refusals) : _table;

    /// <summary>
    /// Reports this peer's own updates that arrived too late for the cut. Their logical times are not after the cut's time, but the
    /// snapshot does not contain them. So they are now applied after the snapshot. Local actions (sequence 0) are not reported.
    /// </summary>
    private void ReportUpdatesThatFollowCut()
    {
        var cut = _log.Cut!.Record;
        var stamps = _log.View().Stretches
            .SelectMany(static stretch => MemoryMarshal.ToEnumerable(stretch))
            .TakeWhile(entry => entry.Time <= cut.Time)
            .Where(entry => entry.Sequence > 0 && _sources[entry.Source].Peer == _self)
            .Select(entry => new Stamp(entry.Time, _sources[entry.Source]))
            .ToImmutableArray();
        if (stamps.Length > 0) _output.Raise(new UpdatesFollowCut(cut.Number, stamps));
    }

    private ReplayContext NewReportingContext() => new(_store, _sources) { WriteLost = message => LostWrite ??= message };

    private void ReportThrown(LogEntry entry, Exception exception)
    {
        HasOwnUpdateThrown |= entry.Sequence > 0 && _sources[entry.Source].Peer == _self;

        // The same update throws in every replay, but is reported only once. When the set is full it is cleared, so an update may be
        // reported again.
        if (_thrown.Count == MaxThrownRemembered) _thrown.Clear();
        if (_thrown.Add((entry.Source, entry.Time)))
            _output.Raise(new ReducerThrew(new Stamp(entry.Time, _sources[entry.Source]), _table.NameOf(entry.Kind), exception));
    }

    private void ReportCommutationBroken(LogEntry entry) =>
        _output.Raise(
            new CommutationBroken(new Stamp(entry.Time, _sources[entry.Source]), _table.NameOf(entry.Kind), _table.ReducersOf(entry.Kind)));
}
