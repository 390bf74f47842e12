using System.Collections.Immutable;
using System.ComponentModel;
using Microsoft.Extensions.Logging;
using Scuttlegen.Attachments;
using Scuttlegen.Storage;

namespace Scuttlegen.Runtime;

/// <summary>
/// What a server needs of a store beyond its public members. The package <c>Scuttlegen.Rooms</c> derives from this class; applications do
/// not use it. One instance serves one opening of one store, and is its authority if it has one.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StoreHost<TState>
{
    private static readonly TimeSpan EffectsTimeout = TimeSpan.FromSeconds(10);

    private volatile StoreDriver<TState>? _driver;
    private EffectRunner<TState>? _effects;

    /// <summary>Whether the store has an authority.</summary>
    protected bool HasAuthority => Driver.Table.HasAuthority;

    /// <summary>Whether no update waits for a verdict or for an effect.</summary>
    protected bool IsSettled => Driver.Use(replica => replica.Order is not { } order
        || (order is { IsShown: true, Pending.IsEmpty: true } && _effects?.HaveReachedEndOf(order.Chain) != false));

    /// <summary>How many updates the state has that <see cref="ReadDurableAsync"/> would return now.</summary>
    protected long DurableUpdates => Driver.Use(Count);

    /// <summary>Whether the confirmed state ends early, because this version of the application cannot read an accepted update.</summary>
    protected bool IsTooOld => Driver.Use(static replica => replica.Order?.Shown.Unreadable is not null);

    /// <summary>Whether an effect is making its first attempt at an action.</summary>
    protected bool IsEffectRunning => _effects?.IsRunning == true;

    /// <summary>Names an effect whose last attempt has failed, and why; <see langword="null"/> if there is none.</summary>
    protected string? EffectFailure => _effects?.Failure;

    /// <summary>The name of each effect, and the type of the actions that it handles.</summary>
    protected internal abstract ImmutableArray<(string Name, Type Action)> Effects { get; }

    /// <summary>How many updates the store had decided when it was last open. The authority pauses if its log has fewer.</summary>
    /// <remarks><see cref="long.MaxValue"/> says that the log was restored from a backup.</remarks>
    protected internal abstract long KnownUpdates { get; }

    private StoreDriver<TState> Driver => _driver ?? throw new InvalidOperationException("The store is not open yet.");

    /// <summary>Returns options with which the store belongs to this host.</summary>
    protected StoreOptions Attach(StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options with { Host = this };
    }

    /// <summary>Lets the authority call <see cref="MayConfirm"/> again soon.</summary>
    protected void Wake() => _ = _driver?.TakeTurnAsync();

    /// <summary>Runs the effects until <paramref name="stop"/> is cancelled, and then stores their cursors.</summary>
    /// <exception cref="IOException">The cursors cannot be stored.</exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    protected Task RunEffectsAsync(CancellationToken stop) => _effects?.RunAsync(Driver, stop) ?? Task.CompletedTask;

    /// <summary>Returns the confirmed state, or the last durable state if the store has no authority, with its number of updates.</summary>
    /// <param name="known">The method waits while the state has this number of updates; -1 not to wait.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    protected async Task<(TState State, long Updates)> ReadDurableAsync(long known, CancellationToken cancellationToken)
    {
        // A device can learn a verdict before the authority's own state shows it. The result must not be older than that.
        var written = Driver.Use(static replica => replica.Authority?.Confirmer.WrittenPosition);
        var found = await Driver.WatchAsync(replica => IsBehind(replica) ? null : Read(replica), cancellationToken).ConfigureAwait(false);

        // Without an authority, the state shows updates before they are stored. The running turn may have begun before some of them.
        for (var turns = HasAuthority ? 0 : 2; turns > 0; turns--)
        {
            var turn = Driver.TakeTurnAsync();
            Driver.ThrowIfUnusable();
            await turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        }

        Driver.ThrowIfUnusable();
        return (found.Item1, found.Item2);

        bool IsBehind(Replica<TState> replica) =>
            replica is { Order: { } order, Authority.Confirmer: var confirmer, Parts.Timeline.Halt: null }
            && order.Shown.End.Position < written && (confirmer.HasUnread || !order.IsShown);

        Tuple<TState, long>? Read(Replica<TState> replica) => Count(replica) is var count && count == known
            ? null
            : new(replica.Order is null ? replica.State : replica.ConfirmedState, count);
    }

    /// <summary>Cuts the log. A cut that erases first waits until the effects have handled all that was decided.</summary>
    /// <exception cref="CutRefusedException">The log cannot be cut, or the effects have not caught up in time.</exception>
    protected async Task<LogCut?> CutAfterEffectsAsync(CutOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (_effects is not null && (options.OlderThan, options.Remember) == (TimeSpan.Zero, TimeSpan.Zero))
        {
            var decided = (ulong)(await ReadDurableAsync(known: -1, cancellationToken).ConfigureAwait(false)).Updates;
            using var timeout = new CancellationTokenSource(EffectsTimeout, Driver.Options.TimeProvider);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
            try
            {
                await Driver.WatchAsync(replica => MayCut(replica, decided) ? replica : null, either.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                throw Behind("An effect is still running. An effect must not wait for such a cut itself.");
            }
        }

        return await Driver.CutAsync(options, cancellationToken).ConfigureAwait(false);

        // Effects wait while the authority is paused. The cut then says why it is refused.
        bool MayCut(Replica<TState> replica, ulong decided) =>
            replica.Order!.KeepFrom >= decided
            || replica.Authority!.Pause.FindReason() is not null
            || (EffectFailure is { } failure ? throw Behind(failure) : false);

        static CutRefusedException Behind(string reason) =>
            new($"The log was not cut, because effects still need some of the updates, which would not be erased. {reason}");
    }

    /// <summary>
    /// Finds the files that the confirmed state names. Without an authority, finds those that the snapshot or any stored update names.
    /// </summary>
    /// <returns>The files; <see langword="null"/> if this build cannot read everything.</returns>
    protected async Task<IReadOnlySet<Attachment>?> FindNamedFilesAsync(CancellationToken cancellationToken) =>
        await NamedFiles.FindAsync(Driver, cancellationToken).ConfigureAwait(false);

    /// <summary>Opens a file as a seekable stream, and decrypts it with the store's room key.</summary>
    /// <param name="pieces">The file.</param>
    /// <param name="owned">Is disposed with the stream.</param>
    protected Stream Decrypt(AttachmentPieces pieces, IDisposable owned) => new AttachmentStream(pieces, ChunkCipher.Of(Driver), owned);

    /// <summary>
    /// Whether the authority may decide the updates of an author now. If not, they stay pending. It is called under the store's lock, in
    /// each turn while such updates wait, so it must return at once.
    /// </summary>
    protected internal abstract bool MayConfirm(PeerId author);

    /// <summary>Handles an accepted action. After an exception it is called again, with the same key.</summary>
    /// <param name="effect">The index in <see cref="Effects"/>.</param>
    /// <param name="action">The update, or one action of a group.</param>
    /// <param name="state">The state after the update.</param>
    /// <param name="key">Identifies this action for this effect, for good.</param>
    /// <param name="cancellationToken">Cancelled when the effects stop.</param>
    protected internal abstract Task RunEffectAsync(
        int effect, Update action, TState state, string key, CancellationToken cancellationToken);

    /// <summary>Prepares a replica that has not loaded its log yet.</summary>
    /// <exception cref="InvalidOperationException">The host has effects, but the store has no authority.</exception>
    internal void Prepare(Replica<TState> replica)
    {
        // The answer must be that of the moment of deciding. A device may be removed while the authority is paused.
        replica.Order?.MayConfirm = author => replica.Authority?.Pause.FindReason() is null && MayConfirm(author);
        if (Effects.IsEmpty) return;
        var order = replica.Order ?? throw new InvalidOperationException(
            $"The effect '{Effects[0].Name}' needs final updates, but the store '{replica.Table.StoreName}' has no authority. "
            + "Set HasAuthority = true in [GossipStore].");
        order.KeepFrom = 0;
    }

    /// <summary>Checks the loaded log, and reads the cursors of the effects. Call this method before the first turn.</summary>
    internal async Task LoadAsync(StoreDriver<TState> driver, IFeedStorage storage, ILogger logger, CancellationToken cancellationToken)
    {
        var (decided, authority) = driver.Use(static replica => ((long?)replica.Order?.Chain.End.Position, replica.Authority));
        if (decided < KnownUpdates)
        {
            authority!.Pause.Restored(
                KnownUpdates == long.MaxValue ? "it was restored" : $"it had decided {KnownUpdates} updates, but its log has {decided}");
        }

        var values = storage as IKeyValueStorage
            ?? throw new InvalidOperationException($"The storage of a host must implement {nameof(IKeyValueStorage)}.");
        if (!Effects.IsEmpty)
        {
            _effects = new EffectRunner<TState>(this, values, logger);
            await _effects.LoadAsync(driver, cancellationToken).ConfigureAwait(false);
        }

        _driver = driver;
    }

    private static long Count(Replica<TState> replica)
    {
        if (replica.Order is { } order) return (long)order.Shown.End.Position;
        var statistics = replica.GetStatistics();
        return statistics.Updates + statistics.UpdatesCut;
    }
}
