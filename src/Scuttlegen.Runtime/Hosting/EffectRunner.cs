using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;
using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Gives each effect the accepted actions of its type: in order, one at a time, and at least once. A cursor advances after the handler, and
/// neither a cut nor a saved state passes a stored cursor.
/// </summary>
internal sealed class EffectRunner<TState>(StoreHost<TState> host, IKeyValueStorage storage, ILogger logger)
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1), LastRetry = TimeSpan.FromMinutes(5);

    private readonly Progress[] _effects = [.. host.Effects.Select(static (effect, index) => new Progress(index, effect.Name))];
    private readonly Channel<bool> _advanced =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    public bool IsRunning => Array.Exists(_effects, static effect => effect is { IsRunning: true, Failure: null });

    public string? Failure => _effects.Select(static effect => effect.Failure).FirstOrDefault(static failure => failure is not null);

    public bool HaveReachedEndOf(ConfirmationChain chain) =>
        _effects.Select(static effect => effect.Cursor).All(at => chain.FindShared(at.Hash, at.Position) == chain.End.Position);

    /// <summary>Reads the cursors. A new effect begins at the present position, which is stored before more is confirmed.</summary>
    /// <exception cref="InvalidDataException">A cursor is damaged.</exception>
    public async Task LoadAsync(StoreDriver<TState> driver, CancellationToken cancellationToken)
    {
        // An authority without confirmations first copies the log from before it was switched on.
        var (end, ready) = driver.Use(static replica =>
            (replica.Order!.Chain.End, replica.Order.Pending.Ready.Values.Sum(static updates => updates.Count)));
        var present = new EffectCursor(First: end.Writer is null ? (uint)ready : end.Position, end.Position, end.Hash);
        foreach (var effect in _effects)
        {
            var bytes = await storage.ReadValueAsync(effect.Key, cancellationToken).ConfigureAwait(false);
            try
            {
                effect.Stored = bytes is null ? null : EffectCursor.Read(bytes);
            }
            catch (WireFormatException damaged)
            {
                throw new InvalidDataException($"The cursor of the effect '{effect.Name}' is damaged. Restore a backup.", damaged);
            }

            effect.Cursor = effect.Stored ?? present;
        }

        await SaveAsync(driver).ConfigureAwait(false);
    }

    public async Task RunAsync(StoreDriver<TState> driver, CancellationToken stop)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] loops = [KeepSavingAsync(driver, ending.Token), .. _effects.Select(effect => FollowAsync(effect, driver, ending.Token))];
        var first = await Task.WhenAny(loops).ConfigureAwait(false);
        await ending.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await SaveAsync(driver).ConfigureAwait(false);
        if (!first.IsCanceled) await first.ConfigureAwait(false);
    }

    private async Task FollowAsync(Progress effect, StoreDriver<TState> driver, CancellationToken stop)
    {
        // Handlers are the application's code. They must not run on the caller's thread.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var type = host.Effects[effect.Index].Action;
        while (true)
        {
            var next = await driver.WatchAsync(peer => AcceptedActions<TState>.After(effect.Cursor, peer), stop).ConfigureAwait(false);
            foreach (var (update, origin, after) in next.Read())
            {
                var parts = update.GetParts();
                for (var part = 0; part < parts.Length; part++)
                {
                    if (!type.IsInstanceOfType(parts[part].Action)) continue;
                    var key = AcceptedActions<TState>.KeyOf(driver.StoreId, effect.Name, origin, part);
                    await HandleAsync(effect, parts[part], next.StateAt(after), key, driver, stop).ConfigureAwait(false);
                }

                effect.Cursor = after;
                _advanced.Writer.TryWrite(true);
            }
        }
    }

    /// <summary>Calls the handler until it succeeds.</summary>
    private async Task HandleAsync(
        Progress effect, Update action, TState state, string key, StoreDriver<TState> driver, CancellationToken stop)
    {
        for (var delay = FirstRetry; ; delay = delay * 2 < LastRetry ? delay * 2 : LastRetry)
        {
            stop.ThrowIfCancellationRequested();
            try
            {
                effect.IsRunning = true;

                // The handler may ignore the cancellation.
                await host.RunEffectAsync(effect.Index, action, state, key, stop).WaitAsync(stop).ConfigureAwait(false);
                effect.Failure = null;
                return;
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                logger.EffectFailed(failure, effect.Name, delay.TotalSeconds);
                effect.Failure = $"The effect '{effect.Name}' fails with {failure.GetType().Name}, and is tried again.";
            }
            finally
            {
                effect.IsRunning = false;
            }

            await Task.Delay(delay, driver.Options.TimeProvider, stop).ConfigureAwait(false);
        }
    }

    private async Task KeepSavingAsync(StoreDriver<TState> driver, CancellationToken stop)
    {
        while (await _advanced.Reader.ReadAsync(stop).ConfigureAwait(false))
        {
            await Task.Delay(SaveInterval, driver.Options.TimeProvider, stop).ConfigureAwait(false);
            await SaveAsync(driver).ConfigureAwait(false);

            // A cut that waits for the cursors looks at them after each turn.
            _ = driver.TakeTurnAsync();
        }
    }

    private async Task SaveAsync(StoreDriver<TState> driver)
    {
        foreach (var effect in _effects)
        {
            var cursor = effect.Cursor;
            if (cursor == effect.Stored) continue;
            await storage.WriteValueAsync(effect.Key, cursor.ToBytes(), CancellationToken.None).ConfigureAwait(false);
            effect.Stored = cursor;
        }

        driver.Use(replica => replica.Order!.KeepFrom =
            _effects.Min(effect => replica.Order.Chain.FindShared(effect.Stored!.Value.Hash, effect.Stored.Value.Position)));
    }

    private sealed class Progress(int index, string name)
    {
        private readonly Lock _gate = new();
        private volatile bool _isRunning;
        private volatile string? _failure;

        public int Index => index;

        public string Name => name;

        public string Key { get; } = "effect/" + Uri.EscapeDataString(name);

        public EffectCursor Cursor
        {
            get
            {
                lock (_gate) return field;
            }

            set
            {
                lock (_gate) field = value;
            }
        }

        public EffectCursor? Stored { get; set; }

        public bool IsRunning { get => _isRunning; set => _isRunning = value; }

        public string? Failure { get => _failure; set => _failure = value; }
    }
}
