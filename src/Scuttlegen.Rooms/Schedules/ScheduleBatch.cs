using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Dispatches due entries in one round. An entry counts only if the state right before its action lists it, and the state after the round
/// does not. So the state alone makes sure that it happens once, whatever crashes or is restored.
/// </summary>
internal sealed class ScheduleBatch<TState>(
    RoundLender<TState> lender, Decider<TState>? decider, ScheduleReader<TState> reader, EntryCodec<TState> codec)
{
    private const int MostUpdates = 4096, MostBytes = 1 << 20;

    /// <summary>For about so long, the room decides nothing else.</summary>
    public static TimeSpan LongestRound { get; } = TimeSpan.FromMilliseconds(250);

    /// <summary>Tries the first entries, at least one. An entry that needs a decision has a round of its own.</summary>
    /// <returns>
    /// Each entry that it is finished with, and why it has failed, if it has. The others have to be tried again. An entry that is no longer
    /// listed has not failed.
    /// </returns>
    public async Task<Dictionary<ScheduleEntry, Exception?>> DispatchAsync(IEnumerable<ScheduleEntry> entries, CancellationToken stop)
    {
        using var lent = await lender.BorrowAsync("a round for scheduled actions", () => lender.MayDecide, stop).ConfigureAwait(false);
        var outcomes = new Dictionary<ScheduleEntry, Exception?>();
        var (accepted, after) = TryInOrder(lent, entries, outcomes);
        if (accepted is []) return outcomes;

        // One scan serves the whole round. The rest of the round was tried with these actions, so it has to be tried again.
        var kept = FindKept(lent.State, after, accepted.ConvertAll(static each => each.Entry));
        if (kept is not []) return kept.ToDictionary(static entry => entry, Exception? (entry) => StaysDue(entry));
        if (lender.NeedsDecision(accepted[0].Entry.Action))
        {
            try
            {
                var (entry, update) = accepted[0];
                if (!await decider!.DecideScheduledAsync(lent, update, (codec.KeyOf(entry), entry.Time), stop).ConfigureAwait(false))
                    return outcomes;
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                outcomes[accepted[0].Entry] = failure;
                return outcomes;
            }
        }
        else
        {
            var trial = lent.Try(accepted.Select(static each => each.Update));
            if (trial.Refusal is { } refusal) throw new EntryRefusedException(refusal);
            await lent.WriteAsync(trial, stop).ConfigureAwait(false);
        }

        foreach (var (entry, _) in accepted) outcomes[entry] = null;
        return outcomes;
    }

    private InvalidOperationException StaysDue(ScheduleEntry entry) => new(
        $"'{codec.Encode(entry).Kind}' was not dispatched, because it would stay due for ever. "
        + "Let its reducer change the state so that the schedule no longer lists it.");

    /// <summary>Tries each entry on the state after the accepted ones before it. The others get their outcomes.</summary>
    private (List<(ScheduleEntry Entry, HostUpdate Update)> Accepted, TState After) TryInOrder(
        LentRound<TState> lent, IEnumerable<ScheduleEntry> entries, Dictionary<ScheduleEntry, Exception?> outcomes)
    {
        var accepted = new List<(ScheduleEntry Entry, HostUpdate Update)>();
        var time = lender.Log.Time;
        var began = time.GetTimestamp();
        var bytes = 0;
        Trial<TState>? last = null;
        foreach (var entry in entries)
        {
            var isAlone = lender.NeedsDecision(entry.Action);
            if (isAlone && last is not null) break;
            var (update, trial, failure) = Try(lent, entry, accepted.LastOrDefault().Update, last);

            // The search can be long, so it is left out where it could only end the report of an old failure. The next reading does that.
            var isSearched = failure is null || (failure is EntryRefusedException && !entry.HasFailed);
            if (isSearched && !reader.Lists(last is null ? lent.State : last.State, entry, codec))
            {
                outcomes[entry] = null;
            }
            else if (failure is not null)
            {
                outcomes[entry] = failure;
            }
            else
            {
                accepted.Add((entry, update!));
                bytes += codec.Encode(entry).Payload.Length;
                last = trial;
                if (isAlone) break;
            }

            if (accepted.Count == MostUpdates || bytes >= MostBytes || time.GetElapsedTime(began) >= LongestRound) break;
        }

        return (accepted, last is null ? lent.State : last.State);
    }

    private (HostUpdate? Update, Trial<TState>? Trial, Exception? Failure) Try(
        LentRound<TState> lent, ScheduleEntry entry, HostUpdate? previous, Trial<TState>? after)
    {
        try
        {
            var update = lent.Stamp(codec.Encode(entry), previous);
            var trial = lent.Try([update], after);
            return (update, trial, trial.Refusal is { } refusal ? new EntryRefusedException(refusal) : null);
        }
        catch (Exception unfit) when (unfit is InvalidOperationException or ActionRefusedException or ArgumentException)
        {
            return (null, null, unfit);
        }
    }

    /// <summary>Finds the dispatched entries that are still listed. Of two equal entries, each action has to remove at least one.</summary>
    private List<ScheduleEntry> FindKept(TState before, TState after, List<ScheduleEntry> dispatched)
    {
        var left = dispatched.Zip(reader.Count(after, dispatched, codec)).Where(static each => each.Second > 0).ToList();
        if (left is []) return [];
        var entries = left.ConvertAll(static each => each.First);
        var times = entries.CountBy(codec.KeyOf).ToDictionary();
        return
        [
            .. left.Zip(reader.Count(before, entries, codec), (each, listed) => (Entry: each.First, Removed: listed - each.Second))
                .Where(each => each.Removed < times[codec.KeyOf(each.Entry)])
                .Select(static each => each.Entry),
        ];
    }
}
