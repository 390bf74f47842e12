using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Finds an update after which the states of two peers differ, although both peers hold the same updates. The peers send each other probes.
/// A probe lists up to 32 places of the history, with the hash of the sender's state at each of them. The receiver compares these hashes
/// with its own states, and answers with a probe for the interval between the last equal state and the first different one. That takes
/// O(log n) messages. When only one update is left between the two places, the peers tell each other what this update has changed.
/// </summary>
/// <remarks>
/// States may become equal again later, for example if an update overwrites the part that differed. Even then, the search ends at an update
/// before which the states were equal and after which they differ. In this class, a <i>place</i> names a state by the number of updates
/// before it. Local actions are not counted, so a place is the same on both peers. A <i>position</i> is an index into the history, which
/// also holds local actions.
/// </remarks>
/// <param name="history">The history. It must not be halted.</param>
/// <param name="peer">The other peer.</param>
/// <param name="basis">Identifies the updates on which the states depend (<see cref="StateProbe.Basis"/>).</param>
internal sealed class StateBisection<TState>(History<TState> history, Source peer, ulong basis)
{
    // How many updates are applied in one WorkStep.
    private const int UpdatesPerStep = 512;

    private readonly ReplayTable<TState> _table = history.Table;
    private readonly List<int> _localActions = history.FindLocalActions();

    // The state that was computed last. MoveTo replaces it.
    private Checkpoint<TState> _current = new(0, history.InitialState);

    // The last state of the history that was found to be equal on both peers.
    private Checkpoint<TState> _lastEqual = new(0, history.InitialState);

    /// <summary>The probe to answer; <see langword="null"/> to begin the search.</summary>
    public StateProbe? Received { get; set; }

    /// <summary>The probe to send; <see langword="null"/> if the other peer needs no answer.</summary>
    public StateProbe? Reply { get; private set; }

    /// <summary>The result; <see langword="null"/> if it is not known yet.</summary>
    public DivergenceTraced? Result { get; private set; }

    /// <summary>The number of updates in the history, without local actions. It is the same on both peers.</summary>
    private int Updates => history.Count - _localActions.Count;

    /// <summary>
    /// Answers <see cref="Received"/>. Enumerate the result to its end, on any thread. Afterwards, both <see cref="Reply"/> and
    /// <see cref="Result"/> are <see langword="null"/> if the states are equal now.
    /// </summary>
    /// <exception cref="InvalidDataException">The other peer says that it has another number of updates.</exception>
    public IEnumerable<WorkStep> Answer()
    {
        (Reply, Result) = (null, null);
        if (Received is not null && Received.Updates != Updates)
            throw new InvalidDataException($"This peer holds {Updates} updates, and the other one says that it holds {Received.Updates}.");

        // The last place with equal states (-1 if there is none), and the first place with different states.
        var (lastEqual, firstDifferent) = (-1, Updates);
        foreach (var place in Received?.Places ?? [])
        {
            foreach (var step in MoveTo(place.Count)) yield return step;
            if (HashOf(_current.State) != place.Hash)
            {
                firstDifferent = place.Count;
                break;
            }

            (lastEqual, _lastEqual) = (place.Count, _current);
        }

        // If the states after the last update are equal, there is nothing to search for.
        if (lastEqual == Updates) yield break;

        // To begin the search, or while more than one update lies between the two places, reply with a probe for that interval. Otherwise
        // the search is over: compare what the remaining update has changed.
        var steps = Received is null || firstDifferent - lastEqual > 1
            ? Probe(Math.Max(lastEqual, 0), firstDifferent)
            : CompareChanges(lastEqual, firstDifferent);
        foreach (var step in steps) yield return step;
    }

    /// <summary>Replies with a probe that lists evenly spaced places, including the first and the last.</summary>
    private IEnumerable<WorkStep> Probe(int first, int last)
    {
        var intervals = Math.Min(last - first, StateProbe.MaxPlaces - 1);
        var places = new List<StatePlace>(intervals + 1);
        for (var i = 0; i <= intervals; i++)
        {
            var count = intervals == 0 ? first : first + (int)((long)(last - first) * i / intervals);
            foreach (var step in MoveTo(count)) yield return step;
            places.Add(new StatePlace(count, HashOf(_current.State)));
        }

        Reply = new StateProbe(basis, Updates, [.. places]);
    }

    /// <summary>
    /// Ends the search at an update before which the states were equal, and after which they differ. Replies with the parts of the state
    /// that this update has changed here. If the other peer has already sent the parts that changed there, also sets the
    /// <see cref="Result"/>.
    /// </summary>
    /// <param name="lastEqual">The number of updates before this one; -1 if the initial states already differ.</param>
    /// <param name="firstDifferent">The number of updates up to and including this one; 0 if the initial states already differ.</param>
    private IEnumerable<WorkStep> CompareChanges(int lastEqual, int firstDifferent)
    {
        foreach (var step in MoveTo(firstDifferent)) yield return step;
        var layout = StateLayout.Of(_table.Contract);
        var (end, after) = (EndOf(firstDifferent), Encode(_current.State));

        // If the initial states already differ, there is no earlier state. Use an empty CBOR array instead, so that all members of the
        // initial state count as changed.
        byte[] before = lastEqual < 0 ? [CborMajorType.Array << 5] : Encode(_lastEqual.State);

        // An outcome says how the update has changed a peer's state. Use the other peer's outcome only if it is about the same update. That
        // peer may have ended its search at another update, because its states may differ from one replay to the next.
        var theirs = Received!.Places[^1].Count == firstDifferent ? Received.Outcome : null;
        var replayed = lastEqual < 0 ? _current.State : history.Apply(_lastEqual.State, _lastEqual.Position, end);
        var ours = new StateOutcome(HashOf(replayed), IsAnswer: theirs is not null, StateDiff.Between(layout, before, after));

        // Reply, unless the other peer has this peer's outcome already.
        if (theirs is not { IsAnswer: true })
        {
            StatePlace[] places = lastEqual < 0 ? [] : [new StatePlace(lastEqual, HashOf(before))];
            Reply = new StateProbe(basis, Updates, [.. places, new StatePlace(firstDifferent, HashOf(after))], ours);
        }

        if (theirs is null) yield break;
        var differences = Compare(ours.Changes, theirs.Changes);
        if (lastEqual < 0)
        {
            Result = new DivergenceTraced(peer, Stamp: null, Kind: null, Reducers: "", differences);
            yield break;
        }

        // Both peers have applied the update again to equal states. If the results differ again, this update is the cause.
        var isReproducible = ours.Replayed != theirs.Replayed;
        foreach (var step in NameCause(end, isReproducible, differences, layout)) yield return step;
    }

    /// <summary>Sets the <see cref="Result"/>: the update that caused the differences.</summary>
    /// <param name="end">The position after the update at which the search has ended.</param>
    /// <param name="isReproducible">Whether the peers still get different states when they apply that update again.</param>
    /// <param name="differences">The parts that differ.</param>
    /// <param name="layout">The layout of the state; <see langword="null"/> if it is not known.</param>
    private IEnumerable<WorkStep> NameCause(
        int end, bool isReproducible, ImmutableArray<StateDifference> differences, StateLayout? layout)
    {
        var cause = end - 1;
        if (!isReproducible)
        {
            // Applied again, the update gives equal states. So the difference comes from a state that was computed when the updates first
            // arrived, such as a checkpoint. Any update since the previous checkpoint may have caused it. Name the last one that changed a
            // differing part. If none is found, name the update at which the search has ended.
            foreach (var writer in FindUpdatesThatChange(end, differences, layout))
            {
                cause = writer ?? cause;
                yield return default;
            }
        }

        var update = history[cause];
        Result = new DivergenceTraced(peer, update.Stamp, update.Kind, ReducersOf(history.EntryAt(cause)), differences)
        {
            IsReproducible = isReproducible,
        };
    }

    /// <summary>
    /// Finds the updates that change one of the differing parts. Searches from the last checkpoint before the position
    /// <paramref name="end"/> up to that position, but at most the last <see cref="UpdatesPerStep"/> updates. Yields one item per step of
    /// work: the position of such an update, or <see langword="null"/> if the step has found none.
    /// </summary>
    private IEnumerable<int?> FindUpdatesThatChange(int end, ImmutableArray<StateDifference> differences, StateLayout? layout)
    {
        var start = Math.Max(history.CheckpointBefore(end - 1).Position, end - UpdatesPerStep);
        foreach (var _ in MoveToPosition(start)) yield return null;
        var (state, encoded) = (_current.State, Encode(_current.State));
        for (var position = start; position < end; position++)
        {
            var next = history.Apply(state, position, position + 1);
            if (_table.AreIdentical(state, next, KindFacts.AllSlices)) continue;
            var bytes = Encode(next);
            var changes = StateDiff.Between(layout, encoded, bytes);
            var isWriter = changes.Any(change => differences.Any(part => StateDiff.Overlap(part.Path, change.Path)));
            (state, encoded) = (next, bytes);
            yield return isWriter ? position : null;
        }
    }

    /// <summary>Lists the parts of the state that only one peer has changed, or that the peers have changed to different values.</summary>
    private static ImmutableArray<StateDifference> Compare(StateChange[] ours, StateChange[] theirs)
    {
        var others = new Dictionary<string, StateChange>(StringComparer.Ordinal);
        foreach (var change in theirs) others[change.Path] = change;
        var differences = ImmutableArray.CreateBuilder<StateDifference>();
        foreach (var change in ours)
        {
            // A part that only one peer has changed still has its old value on the other one.
            if (!others.Remove(change.Path, out var other)) differences.Add(new StateDifference(change.Path, change.After, change.Before));
            else if (other.Hash != change.Hash) differences.Add(new StateDifference(change.Path, change.After, other.After));
        }

        foreach (var change in theirs.Where(change => others.ContainsKey(change.Path)))
            differences.Add(new StateDifference(change.Path, change.Before, change.After));
        return differences.ToImmutable();
    }

    private string ReducersOf(LogEntry entry) => entry switch
    {
        { Kind: LogEntry.NoKind } => "",
        { Action: ActionGroup group } => string.Join(", ", group.Parts.Select(part => _table.ReducersOf(part.Kind)).Distinct()),
        _ => _table.ReducersOf(entry.Kind),
    };

    /// <summary>Sets <see cref="_current"/> to the state after the first <paramref name="count"/> updates.</summary>
    private IEnumerable<WorkStep> MoveTo(int count)
    {
        // After the last update, go to the end of the history. The state there is the one that the store shows, so it is known already.
        return MoveToPosition(count == Updates ? history.Count : EndOf(count));
    }

    /// <summary>
    /// Sets <see cref="_current"/> to the state at a position of the history. Replays from the nearest known state before that position.
    /// Checkpoints are used as they are, on purpose: they were computed when their updates arrived, so they may show a divergence that a
    /// new replay would not repeat.
    /// </summary>
    private IEnumerable<WorkStep> MoveToPosition(int position)
    {
        var start = history.CheckpointBefore(position);
        foreach (var known in new[] { _lastEqual, _current })
        {
            if (known.Position <= position && known.Position > start.Position) start = known;
        }

        _current = start;
        while (_current.Position < position)
        {
            var end = Math.Min(position, _current.Position + UpdatesPerStep);
            _current = new Checkpoint<TState>(end, history.Apply(_current.State, _current.Position, end));
            yield return default;
        }
    }

    /// <summary>The position after the first <paramref name="count"/> updates. Local actions do not count as updates here.</summary>
    private int EndOf(int count)
    {
        var position = count;
        foreach (var local in _localActions)
        {
            if (local >= position) break;
            position++;
        }

        return position;
    }

    private byte[] Encode(TState state)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true, IsCompared = true };
        _table.WriteState(state, ref writer);
        return writer.Written.ToArray();
    }

    private ulong HashOf(TState state) => StateHash.Of(_table, state).Prefix;

    private static ulong HashOf(byte[] state) => new ChainHash(SHA256.HashData(state)).Prefix;
}
