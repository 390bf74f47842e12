using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>One call of an effect's handler.</summary>
/// <param name="Update">The update, or one action of a group, after its upcasts.</param>
/// <param name="Author">See <see cref="RoomHistory{TState}.AuthorOf(Origin)"/>.</param>
/// <param name="ServerTime">When the update was decided.</param>
/// <param name="State">The state after the whole update.</param>
/// <param name="StateAfterAction">The state after this action.</param>
/// <param name="Key">Identifies this action for this effect, for good.</param>
/// <param name="DispatchAsync">Dispatches an action, unless an earlier call with this key has, and returns the verdict.</param>
/// <param name="CancellationToken">Cancelled when the call is given up.</param>
internal sealed record EffectCall<TState>(
    Update Update,
    PeerId Author,
    DateTimeOffset ServerTime,
    TState State,
    TState StateAfterAction,
    string Key,
    AnswerDispatch DispatchAsync,
    CancellationToken CancellationToken);

/// <summary>Gives an effect the accepted actions of its type: in order, one at a time, and at least once.</summary>
internal sealed class EffectConsumer<TState>(FinalLog<TState> log, EffectRoute route, Func<EffectCall<TState>, Task> handle) : Consumer
{
    private const string IdPrefix = "effect/", GapPrefix = "gap/", DoubtPrefix = "doubt/";

    private readonly Lease _lease = log.Leases[route.Name];
    private readonly EffectAnswers<TState> _answers = new(log, log.Leases[route.Name]);
    private IEnumerator<Work>? _calls;
    private StoredUpdates<TState>? _stored;
    private Work? _unfinished;

    public override string Id => IdPrefix + route.Name;

    public override string Title => $"The effect '{route.Name}'";

    public override TimeSpan LongestPause => TimeSpan.FromMinutes(5);

    public override DateTimeOffset? BehindSince => log.FindOldestAfter(_lease);

    /// <summary>The name of the effect that has a backlog; <see langword="null"/> if it is that of another consumer.</summary>
    public static string? NameIn(Backlog backlog) =>
        backlog.Consumer.Split('/', count: 2) is [var kind, var name]
        && $"{kind}/" is IdPrefix or GapPrefix or DoubtPrefix or AbsentEffects.IdPrefix ? name : null;

    public override async Task<Work> NextAsync(CancellationToken stop)
    {
        while (_unfinished is null || log.Leases.IsSkipped(_unfinished.Key!))
        {
            _unfinished = _calls?.MoveNext() == true ? _calls.Current : null;
            if (_unfinished is not null) continue;

            // Let go of the old history while there is nothing to do.
            _calls = null;
            stop.ThrowIfCancellationRequested();
            var updates = await log.ReadUpdatesAsync(_lease, Interlocked.Exchange(ref _stored, null), stop).ConfigureAwait(false);
            _stored = updates as StoredUpdates<TState>;
            if (updates.Start.Position > _lease.Cursor.Next) await NoteGapAsync(updates.Start).ConfigureAwait(false);
            _calls = CallsFor(updates).GetEnumerator();
        }

        return _unfinished;
    }

    public override string Report(Exception failure, TimeSpan pause)
    {
        log.Logger.EffectFailed(failure, route.Name, pause.TotalSeconds);
        return $"{Title} fails with {failure.GetType().Name}, and is tried again.";
    }

    /// <summary>The updates that the effect has missed for good, unless an operator has accepted that.</summary>
    public Backlog? FindGap()
    {
        if (_lease.Gap is not { } gap) return null;
        var problem = $"{Title} has missed {gap.Updates} updates: they were compacted while it was absent, or after the restored backup. "
            + "Make up for what it has not done, and then call SkipAsync.";
        return new Backlog(GapPrefix + route.Name, DateTimeOffset.FromUnixTimeMilliseconds(gap.FoundAt), problem, HasFailed: true)
        {
            Key = KeyOf(new Origin(Source: default, Batch: 0, gap.End), part: 0),
        };
    }

    public Task AcceptGapAsync() => log.Leases.SetGapAsync(_lease, gap: null);

    /// <summary>The oldest finished call with a doubt, unless an operator has accepted that.</summary>
    public Backlog? FindDoubt()
    {
        var doubts = FindDoubtsOfPassedCalls();
        if (doubts is []) return null;
        var (key, doubt) = doubts.MinBy(static each => each.Value.End);
        var problem = $"{Title} has left out the answer '{doubt.Kind}' for the update {doubt.Stamp:S}, because an earlier attempt had "
            + "dispatched it. A later answer may have undone it. Check the room, and then call SkipAsync."
            + (doubts.Count > 1 ? $" Further such calls: {doubts.Count - 1}." : "");
        return new Backlog(DoubtPrefix + route.Name, DateTimeOffset.FromUnixTimeMilliseconds(doubt.FoundAt), problem, HasFailed: true)
        {
            Key = key,
        };
    }

    /// <returns>Whether the finished call with this key had a doubt.</returns>
    public async Task<bool> TryAcceptDoubtAsync(string key)
    {
        if (!FindDoubtsOfPassedCalls().Exists(doubt => doubt.Key == key)) return false;
        await log.Leases.SetDoubtAsync(_lease, key, doubt: null).ConfigureAwait(false);
        return true;
    }

    /// <summary>A call that the lease has not passed may still repeat the later answers.</summary>
    private List<KeyValuePair<string, EffectDoubt>> FindDoubtsOfPassedCalls()
    {
        var position = _lease.Cursor.Position;
        return [.. _lease.Doubts.Where(doubt => doubt.Value.End <= position)];
    }

    private async Task NoteGapAsync(EffectCursor end)
    {
        // After a crash, the stored gap may hold some of these updates already.
        var known = _lease.Gap ?? new EffectGap(Updates: 0, End: 0, log.Driver.WallClock);
        var missed = end.Position - Math.Min(end.Position, Math.Max(known.End, _lease.Cursor.Next));
        await log.Leases.SetGapAsync(_lease, known with { Updates = known.Updates + missed, End = end.Position }).ConfigureAwait(false);
        log.Logger.EffectMissedUpdates(route.Name, missed);
        log.Leases.Advance(_lease, end);
    }

    /// <summary>The lease passes an update when the caller asks for the work after it.</summary>
    private IEnumerable<Work> CallsFor(IFinalUpdates<TState> updates)
    {
        foreach (var update in updates.Read())
        {
            _lease.Reached = update.ServerTime;
            TState[]? states = null;
            foreach (var (index, part) in update.Update.GetParts().Index())
            {
                if (!route.Takes(part.Action)) continue;
                states ??= updates.StatesAfter(update);
                var key = KeyOf(update.Key, index);
                yield return new Work(key, token => CallAsync(part, update, states[^1], states[index], key, token));
            }

            log.Leases.Advance(_lease, update.After);
        }
    }

    private async Task CallAsync(
        Update part, FinalUpdate update, TState state, TState afterAction, string key, CancellationToken cancellationToken)
    {
        var dispatch = _answers.BeginCall(key, update, cancellationToken);
        var call = new EffectCall<TState>(
            route.Convert(part), log.History.AuthorOf(update.Key), update.ServerTime, state, afterAction, key, dispatch, cancellationToken);

        // The handler may block its thread, or ignore the cancellation.
        await Task.Run(() => handle(call), cancellationToken).WaitAsync(cancellationToken).ConfigureAwait(false);

        // It may also have left a dispatch running. The lease must not pass the action before that is decided.
        await _answers.EndCallAsync(cancellationToken).ConfigureAwait(false);
        if (_lease.Doubts.TryGetValue(key, out var doubt)) log.Logger.AnswerLeftOut(route.Name, doubt.Kind, doubt.Stamp, key);
        _unfinished = null;
    }

    /// <summary>The key of an action: 32 hexadecimal digits. It stays the same if the update is decided again.</summary>
    private string KeyOf(Origin update, int part)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(7);
        writer.WriteString("scuttlegen effect 1");
        writer.WriteStoreId(log.Driver.StoreId);
        writer.WriteString(route.Name);
        writer.WriteSource(update.Source);
        writer.WriteHash64(update.Batch);
        writer.WriteUInt64(update.Sequence);
        writer.WriteUInt32((uint)part);
        return Convert.ToHexStringLower(SHA256.HashData(writer.Written), 0, 16);
    }
}
