using System.Collections.Immutable;

namespace Scuttlegen.Hosting;

/// <summary>Runs the effects and projections of one open store, and stores their leases. No consumer waits for another.</summary>
/// <param name="log">The store.</param>
/// <param name="consumers">Its consumers.</param>
/// <param name="earlier">What an earlier opening has left unfinished.</param>
internal sealed class ConsumerRunner<TState>(FinalLog<TState> log, IEnumerable<Consumer> consumers, IReadOnlyList<Backlog> earlier)
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1), CutTimeout = TimeSpan.FromSeconds(10);

    private readonly ImmutableArray<ConsumerLoop> _loops =
    [
        .. from consumer in consumers
           let unfinished = earlier.FirstOrDefault(backlog => backlog.Consumer == consumer.Id)
           select new ConsumerLoop(consumer, log.Access, log.Time, unfinished),
    ];

    /// <summary>Whether closing would interrupt work that has not failed.</summary>
    public bool IsBusy => _loops.Any(static loop => loop.IsBusy);

    /// <summary>Whether all that closing would interrupt has been running for some time.</summary>
    public bool HasHungFor(TimeSpan time) => _loops.All(loop => !loop.IsBusy || loop.RunningFor >= time);

    /// <summary>Whether no update waits for a verdict or for a consumer.</summary>
    public bool IsDone => log.IsDecided && _loops.All(static loop => loop.Consumer.BehindSince is null);

    /// <summary>Whether no update waits for a verdict or for an effect.</summary>
    public bool AreEffectsDone => log.IsDecided && Effects.All(static effect => effect.BehindSince is null);

    /// <summary>The exception of a consumer whose last attempt has failed.</summary>
    public Exception? Failure => _loops.Select(static loop => loop.Failure).FirstOrDefault(static failure => failure is not null);

    /// <summary>Names an effect that has failed in this opening, and has made no progress since.</summary>
    public string? EffectFailure => _loops.Where(static loop => loop is { Consumer: EffectConsumer<TState>, Failure: not null })
        .Select(static loop => loop.FindBacklog()).FirstOrDefault(static backlog => backlog is { HasFailed: true })?.Problem;

    private IEnumerable<EffectConsumer<TState>> Effects => _loops.Select(static loop => loop.Consumer).OfType<EffectConsumer<TState>>();

    /// <summary>Lists each consumer's pending work, each effect's missed updates and left-out answers, and absent effects.</summary>
    public IEnumerable<Backlog> FindBacklogs() => _loops.Select(static loop => loop.FindBacklog())
        .Concat(Effects.SelectMany(static effect => new[] { effect.FindGap(), effect.FindDoubt() })).OfType<Backlog>()
        .Concat(log.Leases.Absent.Backlogs);

    /// <inheritdoc cref="ConsumerLoop.Backdate"/>
    /// <param name="waitingSince">Gives the time for a <see cref="Consumer.Id"/>.</param>
    public void Backdate(Func<string, DateTimeOffset> waitingSince)
    {
        foreach (var loop in _loops) loop.Backdate(waitingSince(loop.Consumer.Id));
    }

    /// <summary>Runs until <paramref name="stop"/> is cancelled, and then stores the leases.</summary>
    /// <exception cref="IOException">The leases cannot be stored.</exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    public async Task RunAsync(CancellationToken stop)
    {
        var consuming = _loops.Select(static Func<CancellationToken, Task> (loop) => loop.RunAsync);
        var running = Loops.RunTogetherAsync([KeepSavingAsync, .. consuming], stop);
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await log.SaveLeasesAsync().ConfigureAwait(false);
        if (!running.IsCanceled) await running.ConfigureAwait(false);
    }

    /// <inheritdoc cref="ConsumerLoop.Retry"/>
    public void Retry(TimeSpan patience)
    {
        foreach (var loop in _loops) loop.Retry(patience);
    }

    /// <summary>Gives up the work of an effect that has this <see cref="Backlog.Key"/>.</summary>
    /// <returns>Whether there was such work.</returns>
    public async Task<bool> SkipAsync(string key)
    {
        if (Effects.FirstOrDefault(effect => effect.FindGap()?.Key == key) is { } withGap)
        {
            await withGap.AcceptGapAsync().ConfigureAwait(false);
            return true;
        }

        if (await log.Leases.Absent.TryDismissAsync(key).ConfigureAwait(false)) return true;
        foreach (var effect in Effects)
        {
            if (await effect.TryAcceptDoubtAsync(key).ConfigureAwait(false)) return true;
        }

        if (_loops.FirstOrDefault(loop => loop.FindBacklog()?.Key == key) is not { } stuck) return false;
        await log.Leases.SkipAsync(key).ConfigureAwait(false);
        log.Logger.WorkSkipped(stuck.Consumer.Title, key);
        stuck.Drop(key);
        return true;
    }

    /// <summary>Cuts the log. A cut that erases first waits until the effects have handled all that was decided.</summary>
    /// <exception cref="CutRefusedException">The log cannot be cut, or the effects have not caught up in time.</exception>
    public async Task<LogCut?> CutAsync(CutOptions options, CancellationToken cancellationToken)
    {
        if (Effects.Any() && options.OlderThan == TimeSpan.Zero && options.Remember == TimeSpan.Zero)
            await WaitForEffectsAsync(cancellationToken).ConfigureAwait(false);
        return await log.Driver.CutAsync(options, cancellationToken).ConfigureAwait(false);
    }

    private async Task WaitForEffectsAsync(CancellationToken cancellationToken)
    {
        var decided = (ulong)(await log.PeekStateAsync(known: -1, cancellationToken).ConfigureAwait(false)).Position.Updates;
        using var timeout = new CancellationTokenSource(CutTimeout, log.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var hasEnded = () => MayCut(log.Authority) || EffectFailure is not null;
        await log.Access.WhenAsync(new("its effects, to compact its log"), hasEnded, either.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (log.Read(MayCut)) return;
        cancellationToken.ThrowIfCancellationRequested();
        log.Driver.ThrowIfUnusable();
        throw Behind(EffectFailure ?? "An effect is still running. An effect must not wait for such a cut itself.");

        // Effects wait while the authority is paused. The cut then says why it is refused.
        bool MayCut(Authority<TState> authority) => authority.Order.KeepFrom >= decided || authority.Pause.FindReason() is not null;

        static CutRefusedException Behind(string reason) =>
            new($"The log was not cut, because effects still need some of the updates, which would not be erased. {reason}");
    }

    private async Task KeepSavingAsync(CancellationToken stop)
    {
        while (true)
        {
            await log.Leases.WhenAdvancedAsync(stop).ConfigureAwait(false);
            await Task.Delay(SaveInterval, log.Time, stop).ConfigureAwait(false);
            await log.SaveLeasesAsync().ConfigureAwait(false);
        }
    }
}
