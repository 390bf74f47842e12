using System.Runtime.InteropServices;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// The log of one store in stamp order, and the state that results from folding it. An update is late if it arrives after updates that
/// follow it in stamp order. Late updates are merged together, with one replay. That replay computes only the slices (members of the root
/// state) that the late updates can change. If the order of the updates does not matter, they are applied without a replay.
/// </summary>
/// <remarks>
/// A change may take long, so it is made in steps: call <see cref="Begin"/>, then <see cref="Advance"/> until it returns
/// <see langword="false"/>. To use the log meanwhile, make the change on a <see cref="Copy"/>.
/// </remarks>
internal sealed partial class ReplayLog<TState>
{
    // Merging up to this many updates takes only a fraction of a millisecond.
    private const int ShortMerge = 1024;

    private readonly ReplayTable<TState> _table;
    private readonly ReplayContext _context;
    private readonly Checkpoints<TState> _checkpoints;
    private readonly Dependencies _dependencies;
    private readonly UpdateLog _log;
    private readonly StampOrder _order;
    private readonly Action<LogEntry, Exception> _reducerThrew;

    // These two handlers report a reducer's exception. _reportAndGoOn always goes on with the next update. _reportAndStopAtFirstOfKind
    // stops the replay if this kind has never thrown before, so that the replay can be planned again. An exception undoes its update in all
    // slices, so the new plan may have to compute more slices (Dependencies).
    private readonly ReducerThrewHandler _reportAndGoOn;
    private readonly ReducerThrewHandler _reportAndStopAtFirstOfKind;
    private TState _state;

    // The first updates, if they are not in memory. _log holds only the later ones.
    private UnloadedLog<TState>? _unloaded;
    private int _deepestRewind;

    // This process has folded all updates after this stamp. Of earlier ones, it does not know whether a reducer throws.
    private Stamp _foldedAfter;

    /// <param name="table">The store's reducers.</param>
    /// <param name="order">The order of the log.</param>
    /// <param name="context">The context for the reducers.</param>
    /// <param name="reducerThrew">Called for every update that has no effect because a reducer threw.</param>
    /// <param name="checkpointInterval">The least distance between two checkpoints, in updates.</param>
    /// <param name="commutationBroken">
    /// Called for an update that does not commute with later ones, although its kind promises that (<see cref="KindFacts.Commutes"/>). If
    /// this callback is given, every such promise is checked, which costs a replay each time.
    /// </param>
    /// <param name="genesis">
    /// The genesis. Only needed if the initial state depends on it (<see cref="ReplayTable{TState}.TakesGenesis"/>).
    /// </param>
    public ReplayLog(
        ReplayTable<TState> table,
        StampOrder order,
        ReplayContext context,
        Action<LogEntry, Exception> reducerThrew,
        int checkpointInterval = Checkpoints<TState>.DefaultInterval,
        Action<LogEntry>? commutationBroken = null,
        Genesis? genesis = null)
        : this(table, order, context, reducerThrew, commutationBroken, CreateEmpty(table, order, checkpointInterval, genesis))
    {
    }

    private ReplayLog(
        ReplayTable<TState> table,
        StampOrder order,
        ReplayContext context,
        Action<LogEntry, Exception> reducerThrew,
        Action<LogEntry>? commutationBroken,
        Contents contents)
    {
        (_table, _order, _context, _reducerThrew, _commutationBroken) = (table, order, context, reducerThrew, commutationBroken);
        (_state, _checkpoints, _dependencies, _log) = contents;
        _reportAndGoOn = (in LogEntry entry, Exception exception) =>
        {
            ReportThrown(in entry, exception);
            return true;
        };
        _reportAndStopAtFirstOfKind = (in LogEntry entry, Exception exception) => !ReportThrown(in entry, exception);
    }

    public TState State => _state;

    /// <summary>The number of updates, including those in <see cref="Unloaded"/>.</summary>
    public int Count => _log.Count + (_unloaded?.Count ?? 0);

    /// <summary>
    /// How many updates are folded into the state that was saved last. 0 if no state was saved, or if the saved state is no longer valid,
    /// because one of these updates was removed, or another one was inserted between them.
    /// </summary>
    public int SavedCount { get; private set; }

    /// <summary>The number of updates without those in <see cref="Unloaded"/>.</summary>
    public int LaterCount => _log.Count;

    /// <summary>The first updates, which are only in the storage; <see langword="null"/> if all are in memory.</summary>
    public UnloadedLog<TState>? Unloaded => _unloaded;

    /// <summary>
    /// The cut after which the history begins: a snapshot of the state takes the place of the earlier updates. <see langword="null"/> if
    /// the log was not cut.
    /// </summary>
    public SignedCut? Cut
    {
        get;
        private set
        {
            field = value;
            
            // With an authority, an update's place does not depend on cuts.
            _context.CutTime = Confirmed is null ? value?.Record.Time ?? 0 : 0;
        }
    }

    public int CheckpointCount => _checkpoints.Kept.Length;

    /// <summary>
    /// Why the state no longer follows the log; <see langword="null"/> if it does. Usually memory or stack ran out while an update was
    /// decoded, verified or reduced. Other peers may be able to apply that update, so it must not be skipped.
    /// </summary>
    public Exception? Halt { get; private set; }

    /// <summary>The update whose reducer or guard has just caused <see cref="Halt"/>, if one has.</summary>
    public LogEntry? HaltedAt { get; private set; }

    /// <summary>How often the state went back to an earlier position, because an update was merged or removed there.</summary>
    public long Rewinds { get; private set; }

    /// <summary>How many updates followed the earliest update that a rewind merged or removed, summed over all rewinds.</summary>
    public long UpdatesRewound { get; private set; }

    /// <summary>The number of updates that were folded because of rewinds, including the late ones.</summary>
    public long UpdatesReplayed { get; private set; }

    /// <summary>Goes up with each change that does more than add updates.</summary>
    public int Removals { get; private set; }

    public LogView View() => _log.View();

    public Checkpoint<TState>[] CopyCheckpoints() => _checkpoints.Kept.ToArray();

    /// <summary>Stops folding until the store is opened again. The log still takes updates.</summary>
    public void HaltBecause(Exception reason) => Halt ??= reason;

    /// <summary>
    /// A copy that can be changed independently. It shares nearly all memory with this log. One thread may use the copy while another one
    /// uses this log.
    /// </summary>
    /// <param name="table">The store's reducers.</param>
    /// <param name="context">The context for the reducers. Only the copy may use it.</param>
    /// <param name="reducerThrew">Called if a reducer throws while the copy folds an update.</param>
    /// <param name="commutationBroken">
    /// Called for updates of the copy that do not commute. Only used if this log was given such a callback, too.
    /// </param>
    public ReplayLog<TState> Copy(
        ReplayTable<TState> table,
        ReplayContext context,
        Action<LogEntry, Exception> reducerThrew,
        Action<LogEntry> commutationBroken)
    {
        var dependencies = _dependencies.Copy();
        var contents = new Contents(_state, _checkpoints.Copy(), dependencies, _log.Copy(dependencies));
        return new ReplayLog<TState>(table, _order, context, reducerThrew, _commutationBroken is null ? null : commutationBroken, contents)
        {
            _unloaded = _unloaded,
            Confirmed = Confirmed,
            Cut = Cut,
            SavedCount = SavedCount,
            Halt = Halt,
            Rewinds = Rewinds,
            UpdatesRewound = UpdatesRewound,
            UpdatesReplayed = UpdatesReplayed,
            Removals = Removals,
            _deepestRewind = _deepestRewind,
            _foldedAfter = _foldedAfter,
        };
    }

    /// <summary>Sets the state of a halted log, which no longer computes it.</summary>
    public void SetStateWhileHalted(TState state) => _state = state;

    /// <summary>Folds one update and appends it. It must be the last in stamp order.</summary>
    /// <param name="entry">The update.</param>
    /// <exception cref="OutOfMemoryException">Memory ran out in a reducer; nothing changed.</exception>
    /// <exception cref="InsufficientExecutionStackException">A reducer recursed too deep; nothing changed.</exception>
    public void Append(in LogEntry entry)
    {
        _context.Predicts = false;
        var state = _state;
        if (Halt is null) Fold(_table, new ReadOnlySpan<LogEntry>(in entry), ref state, _context, _reportAndGoOn);
        Append(in entry, state);
    }

    /// <summary>Folds a new update as <see cref="Append(in LogEntry)"/> would, but neither appends it nor reports its failure.</summary>
    /// <param name="table">The table that notes no refusals.</param>
    /// <param name="entry">The update.</param>
    /// <param name="context">The context; <see langword="null"/> for the log's own, which reports lost writes.</param>
    /// <param name="state">The state after the update.</param>
    /// <param name="mistake">The <see cref="ReplayContext.Mistake"/> of its reducers.</param>
    /// <returns>Whether no reducer or guard has thrown.</returns>
    public bool TryFold(ReplayTable<TState> table, in LogEntry entry, ReplayContext? context, out TState state, out string? mistake)
    {
        context ??= _context;
        (context.Predicts, context.IsWriting, context.Mistake, state) = (false, true, null, _state);
        var hasEnded = Fold(table, new ReadOnlySpan<LogEntry>(in entry), ref state, context, static (in _, _) => false);
        (mistake, context.IsWriting) = (context.Mistake, false);
        return hasEnded;
    }

    /// <summary>Appends an update with the state that folding it has given.</summary>
    public void Append(in LogEntry entry, TState state)
    {
        _state = state;
        _log.Append(in entry);
        if (Halt is null && _log.Count >= _checkpoints.NextPosition(_log.Count)) _checkpoints.Add(_log.Count, _state, _log.Count);
    }

    /// <summary>Merges updates, given in any order. The log must not hold any of them.</summary>
    public void Merge(ReadOnlySpan<LogEntry> incoming) => Change(new LogChange<TState>(Removed: null, [.. incoming]));

    /// <summary>Removes updates and their effect.</summary>
    public void Remove(Predicate<LogEntry> match) => Change(new LogChange<TState>(new LogRemoval(match, from: 0), Incoming: []));

    /// <summary>
    /// Removes updates and merges others, with one rewind. An update may be removed and merged again, to change its effect.
    /// </summary>
    public void Change(LogChange<TState> change)
    {
        Begin(change);
        while (Advance(int.MaxValue))
        {
        }
    }

    /// <summary>
    /// Merges updates without folding them, while a store is opened. Call <see cref="FinishLoading"/> after the last ones, before any other
    /// change.
    /// </summary>
    public void Load(List<LogEntry> incoming)
    {
        // Ignore the positions at which Merge inserts the updates: FinishLoading folds the whole log anyway.
        if (incoming.Count > 0) _log.Merge(CollectionsMarshal.AsSpan(InOrder(incoming)), positions: new int[incoming.Count]);
    }

    /// <summary>Removes and merges updates without folding them. Call it before <see cref="FinishLoading"/>.</summary>
    public void ChangeLoaded(Predicate<LogEntry>? removed, List<LogEntry> incoming)
    {
        if (removed is not null) _log.Remove(removed);
        Load(incoming);
    }

    /// <summary>Begins the history with the state of a snapshot. Call this method before the first update is loaded.</summary>
    public void LoadCut(SignedCut cut, TState state)
    {
        (Cut, _state) = (cut, state);
        _checkpoints.Restart(state);
    }

    /// <summary>Folds updates into a state for <see cref="Resume"/>, and does not keep them. Halts if memory or stack runs out.</summary>
    /// <param name="position">The index of the first update in the history.</param>
    /// <param name="entries">The updates.</param>
    /// <param name="places">The places of rejected updates, if the updates are confirmed; else <see langword="null"/>.</param>
    /// <param name="state">The state before the updates. Becomes the state after them.</param>
    public void FoldAside(int position, ReadOnlySpan<LogEntry> entries, RejectedPlaces? places, ref TState state)
    {
        var before = (_context.Places, _context.ConfirmedCount);
        (_context.Places, _context.ConfirmedCount) = (places, places is null ? 0 : position + entries.Length);
        try
        {
            ConfirmedLog<TState>.FoldAt(position, _table, entries, ref state, _context, _reportAndGoOn);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            HaltBecause(exception);
            HaltedAt = _context.Exhausted;
        }

        (_context.Places, _context.ConfirmedCount) = before;
    }

    /// <summary>Folds all loaded updates, in steps. Enumerate the result to its end.</summary>
    /// <returns>After each step, the share of updates that is folded, from 0 to 1.</returns>
    public IEnumerable<double> FinishLoading()
    {
        _firstChanged = 0;
        BeginSteps(Halt is null ? Replay(0) : []);
        var folded = 0;
        while (Advance(int.MaxValue))
        {
            folded += _running!.Current;
            yield return (double)folded / _log.Count;
        }
    }

    /// <summary>Notes that the present state is being saved.</summary>
    public void NoteSaved() => SavedCount = Count;

    /// <summary>
    /// Whether the first step of a change may take long. The first step merges the updates into the log. If the change concerns unloaded
    /// updates, the first step also decodes these.
    /// </summary>
    public bool IsFirstStepLong(LogChange<TState> change) =>
        change.Start is not null
        || change.Steps is not null
        || change.Incoming.Count + (change.Confirmed?.Entries.Count ?? 0) > ShortMerge
        || (change.Removed is not null && _log.Count > ShortMerge)
        || ConcernsUnloaded(change);

    private List<LogEntry> InOrder(List<LogEntry> updates)
    {
        // Sort only if needed: updates that come from one feed, or from the storage in the order of writing, are mostly sorted already.
        var entries = CollectionsMarshal.AsSpan(updates);
        for (var i = 1; i < entries.Length; i++)
        {
            if (_order.Compare(in entries[i - 1], in entries[i]) < 0) continue;
            List<LogEntry> sorted = [.. entries];
            CollectionsMarshal.AsSpan(sorted).Sort(_order);
            return sorted;
        }

        return updates;
    }

    private static Contents CreateEmpty(ReplayTable<TState> table, StampOrder order, int checkpointInterval, Genesis? genesis)
    {
        var state = table.TakesGenesis
            ? table.ReduceGenesis(table.InitialState, genesis ?? throw new GenesisMissingException(table.StoreName))
            : table.InitialState;
        var dependencies = new Dependencies(table.Facts);
        return new Contents(state, new Checkpoints<TState>(state, checkpointInterval), dependencies, new UpdateLog(order, dependencies));
    }

    private void Fold(ReadOnlySpan<LogEntry> entries) => Fold(_table, entries, ref _state, _context, _reportAndGoOn);

    /// <returns>
    /// Whether an update of this kind threw for the first time. If so, the slices that an update can change have to be determined again.
    /// </returns>
    private bool ReportThrown(in LogEntry entry, Exception exception)
    {
        _reducerThrew(entry, exception);
        return _dependencies.NoteThrown(entry.Kind);
    }

    /// <summary>
    /// Folds entries. If a reducer or a guard throws, its whole update has no effect, and <paramref name="threw"/> is called, if there is
    /// one. If memory or stack runs out, this method throws instead of skipping the update, because other peers may be able to apply it. In
    /// the resulting state, only the slices given in <paramref name="slices"/> are valid.
    /// </summary>
    /// <returns>
    /// Whether all entries were folded; <see langword="false"/> if <paramref name="threw"/> returned <see langword="false"/>.
    /// </returns>
    internal static bool Fold(
        ReplayTable<TState> table,
        ReadOnlySpan<LogEntry> entries,
        ref TState state,
        ReplayContext context,
        ReducerThrewHandler? threw = null,
        ulong slices = KindFacts.AllSlices)
    {
        using var offered = RejectedEdits.Offer(context);
        var position = 0;
        while (position < entries.Length)
        {
            // Generated code folds only updates with one action. So stop before the next update that holds several, and let GroupReplay
            // fold that one.
            var end = table.HasGroups ? ActionGroup.FindNext(entries, position) : entries.Length;
            if (position == end)
            {
                if (!GroupReplay.Fold(table, in entries[position], ref state, context, threw, slices)) return false;
                position++;
                continue;
            }

            try
            {
                if (slices == KindFacts.AllSlices) table.Replay(entries[..end], ref position, ref state, context);
                else table.ReplaySlices(entries[..end], ref position, ref state, context, slices);
            }
            catch (Exception exception) when (context.MaySkip(in entries[position], exception))
            {
                if (threw?.Invoke(in entries[position], exception) == false) return false;
                position++;
            }
        }

        return true;
    }

    private sealed record Contents(TState State, Checkpoints<TState> Checkpoints, Dependencies Dependencies, UpdateLog Log);
}

/// <summary>Called for an update that has no effect because a reducer or a guard threw.</summary>
/// <returns>Whether to go on with the next update.</returns>
internal delegate bool ReducerThrewHandler(in LogEntry entry, Exception exception);
