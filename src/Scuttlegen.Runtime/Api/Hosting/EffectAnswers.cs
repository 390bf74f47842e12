namespace Scuttlegen.Hosting;

/// <summary>Dispatches an answer of an effect, and returns the verdict.</summary>
/// <param name="action">The answer.</param>
/// <param name="again">Whether it counts again after an equal one of an earlier attempt; <see langword="null"/> if not said.</param>
internal delegate Task<UnappliedCause?> AnswerDispatch(IGossipAction action, bool? again);

/// <summary>
/// Dispatches the <em>answers</em> of one effect, each once. The batch of an answer names the call and the action in its header. So the log
/// itself says what earlier attempts have done, also after a crash, or when devices have returned what a backup lacked.
/// </summary>
/// <remarks>
/// Leaving an answer out is right only if the call's accepted answers end as those of the present attempt do. Otherwise a later one, such
/// as a refund, may have undone it. The lease then gets an <see cref="EffectDoubt"/>.
/// </remarks>
internal sealed class EffectAnswers<TState>(FinalLog<TState> log, Lease lease)
{
    private readonly Lock _gate = new();
    private readonly AcceptedAnswers<TState> _accepted = new(lease);

    // Completes when all dispatches so far have ended, in whatever way.
    private Task _ended = Task.CompletedTask;
    private Call? _current;

    private StoreDriver<TState> Driver => log.Driver;

    private ActionKinds<TState> Kinds => field ??= new ActionKinds<TState>(Driver.Table);

    /// <summary>Returns the function with which one attempt dispatches.</summary>
    public AnswerDispatch BeginCall(string key, FinalUpdate update, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var call = new Call(key, update, cancellationToken) { Queued = _ended };
            if (_current?.Key == key) _current.IsReplaced = true;
            _current = call;
            return (action, again) => Enqueue(call, action, again);
        }
    }

    /// <summary>Waits for the verdicts on the answers of the present attempt, and then stores or ends the doubt about its call.</summary>
    public Task EndCallAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var review = ReviewAfterAsync(_current!, _ended);
            _current!.Queued = _ended = WhenEndedAsync(_ended, review);
            return review.WaitAsync(cancellationToken);
        }

        async Task ReviewAfterAsync(Call call, Task decided)
        {
            await decided.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            await ReviewAsync(call).ConfigureAwait(false);
        }
    }

    private static async Task WhenEndedAsync(Task earlier, Task verdict) =>
        await Task.WhenAll(earlier, verdict).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Actions enter the log in the order of the calls, even if the handler does not wait between them.</summary>
    private Task<UnappliedCause?> Enqueue(Call call, IGossipAction action, bool? again)
    {
        ArgumentNullException.ThrowIfNull(action);
        lock (_gate)
        {
            if (call.IsReplaced) throw new InvalidOperationException("This call of the effect has ended, and is being tried again.");
            var begun = BeginAsync(call, action, again, call.Queued);
            var verdict = begun.Unwrap();
            call.Queued = begun;
            _ended = WhenEndedAsync(_ended, verdict);
            return verdict;
        }
    }

    private async Task<Task<UnappliedCause?>> BeginAsync(Call call, IGossipAction action, bool? again, Task previous)
    {
        // The caller of the previous dispatch gets its exception.
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        Wire.LazySequences.KeepForCall();
        var parts = Kinds.Join([action]).Parts;
        var tag = AnswerTag.Of(call.Key, parts[0].KindName, new ActionEncoder<TState>(Driver.Table).Encode(parts[0].Kind, action));
        call.Earlier ??= await FindEarlierAsync(call).ConfigureAwait(false);
        if (again != true && call.TryRepeat(tag.Action) is { } number)
        {
            var doubt = new EffectDoubt(call.Update.After.Position, call.Update.Update.Stamp, parts[0].KindName, number, Driver.WallClock);
            call.Answers.Add(new Answer(tag.Action, Verdict: null, again is null ? doubt : null));

            // The handler acts on the result. If it then crashes, the next attempt may find nothing left to do, and dispatch nothing.
            await ReviewAsync(call).ConfigureAwait(false);
            return Task.FromResult<UnappliedCause?>(null);
        }

        var answer = new ActionGroup(parts) { Tag = new(Answer: log.Read(authority => tag.ToBytes(authority.Context.Encryption))) };
        if (log.Mirrors is { } mirrors) await mirrors.CatchUpAsync(answer, call.CancellationToken).ConfigureAwait(false);
        var verdict = DispatchAsync(answer, call.CancellationToken);
        call.Answers.Add(new Answer(tag.Action, verdict, Doubt: null));
        return verdict;
    }

    /// <summary>Compares the answers of an attempt with all accepted ones of its call, from the last to the first.</summary>
    private async Task ReviewAsync(Call call)
    {
        if (call.Earlier is not { Count: > 0 } earlier) return;

        // The caller of a dispatch gets its exception.
        await Task.WhenAll(call.Answers.Select(static answer => answer.Verdict).OfType<Task>())
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        List<string> accepted = [.. earlier, .. call.Answers.Where(static answer => answer.IsNew).Select(static answer => answer.Hash)];
        var unmatched = accepted.Count;
        EffectDoubt? doubt = null;
        foreach (var answer in Enumerable.Reverse(call.Answers))
        {
            if (unmatched > 0 && accepted[unmatched - 1] == answer.Hash) unmatched--;
            else doubt = answer.Doubt ?? doubt;
        }

        var stored = lease.Doubts.GetValueOrDefault(call.Key);
        if (doubt is not null ? stored is null || doubt.Answers < stored.Answers : unmatched <= stored?.Answers)
            await log.Leases.SetDoubtAsync(lease, call.Key, doubt).ConfigureAwait(false);
    }

    private async Task<UnappliedCause?> DispatchAsync(ActionGroup answer, CancellationToken cancellationToken)
    {
        var stamp = await Driver.DispatchAsync(answer, cancellationToken).ConfigureAwait(false);
        return await log.Sync.WhenConfirmedAsync(stamp, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Finds the accepted answers of earlier attempts. Some may still be pending, so it first waits for their verdicts.</summary>
    private async Task<List<string>> FindEarlierAsync(Call call)
    {
        var written = log.Read(static authority => authority.Parts.Own.Outbox.AddedCount);
        var time = log.Read(static authority => Math.Max(authority.Parts.Feeds.LastTime, authority.Parts.Own.Outbox.LastTime));
        await log.Access.WhenAsync(new("the verdicts on an effect's answers"), () => AreDecided(log.Authority), call.CancellationToken)
            .ConfigureAwait(false);
        while (true)
        {
            if (log.Read(authority => _accepted.TryFind(call.Key, authority)) is { } found) return found;
            await Task.Yield();
            await log.Access.WhenAsync(new("its order to be rebuilt"), () => !log.Authority.Order.MustRebuild, call.CancellationToken)
                .ConfigureAwait(false);
            call.CancellationToken.ThrowIfCancellationRequested();
        }

        bool AreDecided(Authority<TState> authority) =>
            authority.Parts.Own.Outbox.DurableCount >= written && !authority.Order.Pending.Has(authority.Self.Peer, time);
    }

    /// <summary>One action that an attempt has asked to dispatch.</summary>
    /// <param name="Hash">See <see cref="AnswerTag.Action"/>.</param>
    /// <param name="Verdict">Its verdict; <see langword="null"/> if it was left out.</param>
    /// <param name="Doubt">Set if it was left out, and the handler has not said that it counts only once.</param>
    private sealed record Answer(string Hash, Task<UnappliedCause?>? Verdict, EffectDoubt? Doubt)
    {
        public bool IsNew => Verdict is { IsCompletedSuccessfully: true, Result: null };
    }

    /// <summary>One attempt of the handler.</summary>
    private sealed class Call(string key, FinalUpdate update, CancellationToken cancellationToken)
    {
        private readonly HashSet<int> _repeated = [];

        public string Key => key;

        public FinalUpdate Update => update;

        public CancellationToken CancellationToken => cancellationToken;

        /// <summary>Completes when the next dispatch may begin.</summary>
        public required Task Queued { get; set; }

        /// <summary>The hashes of the accepted answers of earlier attempts, in the order of the log.</summary>
        public List<string>? Earlier { get; set; }

        public List<Answer> Answers { get; } = [];

        public bool IsReplaced { get; set; }

        /// <summary>Finds the first earlier answer with this hash that is not repeated yet, and marks it as repeated.</summary>
        /// <returns>The number of that answer, counted from 1; <see langword="null"/> if no answer matches.</returns>
        public int? TryRepeat(string hash)
        {
            var index = Earlier!.IndexOf(hash);
            while (index >= 0 && !_repeated.Add(index)) index = Earlier.IndexOf(hash, index + 1);
            return index < 0 ? null : index + 1;
        }
    }
}
