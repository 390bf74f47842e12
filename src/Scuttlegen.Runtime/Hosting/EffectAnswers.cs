namespace Scuttlegen.Hosting;

/// <summary>
/// Dispatches the <em>answers</em> of one effect, each once. The batch of an answer names the call and the action in its header. So the log
/// itself says what earlier attempts have done, also after a crash, or when devices have returned what a backup lacked.
/// </summary>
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
    public Func<IGossipAction, Task<UnappliedCause?>> BeginCall(string key, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var call = new Call(key, cancellationToken) { Queued = _ended };
            if (_current?.Key == key) _current.IsReplaced = true;
            _current = call;
            return action => Enqueue(call, action);
        }
    }

    public Task WhenDecidedAsync(CancellationToken cancellationToken)
    {
        lock (_gate) return _ended.WaitAsync(cancellationToken);
    }

    private static async Task WhenEndedAsync(Task earlier, Task verdict) =>
        await Task.WhenAll(earlier, verdict).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Actions enter the log in the order of the calls, even if the handler does not wait between them.</summary>
    private Task<UnappliedCause?> Enqueue(Call call, IGossipAction action)
    {
        ArgumentNullException.ThrowIfNull(action);
        lock (_gate)
        {
            if (call.IsReplaced) throw new InvalidOperationException("This call of the effect has ended, and is being tried again.");
            var begun = BeginAsync(call, action, call.Queued);
            var verdict = begun.Unwrap();
            call.Queued = begun;
            _ended = WhenEndedAsync(_ended, verdict);
            return verdict;
        }
    }

    private async Task<Task<UnappliedCause?>> BeginAsync(Call call, IGossipAction action, Task previous)
    {
        // The caller of the previous dispatch gets its exception.
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        var parts = Kinds.Join([action]).Parts;
        var tag = AnswerTag.Of(call.Key, parts[0].KindName, new ActionEncoder<TState>(Driver.Table).Encode(parts[0].Kind, action));
        call.Earlier ??= await FindEarlierAsync(call).ConfigureAwait(false);
        if (call.Earlier.Remove(tag.Action)) return Task.FromResult<UnappliedCause?>(null);
        var answer = new ActionGroup(parts) { Answer = Driver.Use(replica => tag.ToBytes(replica.Context.Encryption)) };
        return DispatchAsync(answer, call.CancellationToken);
    }

    private async Task<UnappliedCause?> DispatchAsync(ActionGroup answer, CancellationToken cancellationToken)
    {
        var stamp = await Driver.DispatchJoinedAsync(answer, cancellationToken).ConfigureAwait(false);
        return await log.Sync.WhenConfirmedAsync(stamp, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Finds the accepted answers of earlier attempts. Some may still be pending, so it first waits for their verdicts.</summary>
    private async Task<List<string>> FindEarlierAsync(Call call)
    {
        var written = Driver.Use(static replica => replica.WrittenCount);
        var time = Driver.Use(static replica => Math.Max(replica.Parts.Feeds.LastTime, replica.Parts.Own.Outbox.LastTime));
        await Driver.WatchAsync(replica => AreDecided(replica) ? replica : null, call.CancellationToken).ConfigureAwait(false);
        while (true)
        {
            if (Driver.Use(replica => _accepted.TryFind(call.Key, replica)) is { } found) return found;
            await Task.Yield();
        }

        bool AreDecided(Replica<TState> replica) => replica.DurableCount >= written && !replica.Order!.Pending.Has(replica.Self.Peer, time);
    }

    /// <summary>One attempt of the handler.</summary>
    private sealed class Call(string key, CancellationToken cancellationToken)
    {
        public string Key => key;

        public CancellationToken CancellationToken => cancellationToken;

        /// <summary>Completes when the next dispatch may begin.</summary>
        public required Task Queued { get; set; }

        /// <summary>The accepted answers of earlier attempts that this one has not repeated yet.</summary>
        public List<string>? Earlier { get; set; }

        public bool IsReplaced { get; set; }
    }
}
