using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;

namespace Scuttlegen.Runtime;

/// <summary>
/// What a server needs of a store beyond its public members. One instance serves one opening of one store, and is its authority if it has
/// one.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
[Obsolete("Use AddRooms of the package Scuttlegen.Rooms, or AddProjection of Scuttlegen.EntityFrameworkCore.")]
public abstract class StoreHost<TState>
{
    private volatile FinalLog<TState>? _log;
    private volatile ConsumerRunner<TState>? _runner;

    /// <summary>Whether the store has an authority.</summary>
    protected bool HasAuthority => Log.HasAuthority;

    /// <summary>Whether no update waits for a verdict or for an effect.</summary>
    protected bool IsSettled => Runner.AreEffectsDone;

    /// <summary>How many updates the state has that <see cref="ReadDurableAsync"/> would return now.</summary>
    protected long DurableUpdates => Log.End.Updates;

    /// <summary>Whether the confirmed state ends early, because this version of the application cannot read an accepted update.</summary>
    protected bool IsTooOld => Log.IsTooOld;

    /// <summary>Whether an effect is making its first attempt at an action.</summary>
    protected bool IsEffectRunning => _runner?.IsBusy == true;

    /// <summary>Names an effect whose last attempt has failed, and why; <see langword="null"/> if there is none.</summary>
    protected string? EffectFailure => _runner?.EffectFailure;

    /// <summary>The name of each effect, and the type of the actions that it handles.</summary>
    protected internal abstract ImmutableArray<(string Name, Type Action)> Effects { get; }

    /// <summary>How many updates the store had decided when it was last open. The authority pauses if its log has fewer.</summary>
    /// <remarks><see cref="long.MaxValue"/> says that the log was restored from a backup.</remarks>
    protected internal abstract long KnownUpdates { get; }

    private FinalLog<TState> Log => _log ?? throw NotOpen();

    private ConsumerRunner<TState> Runner => _runner ?? throw NotOpen();

    /// <summary>Returns options with which the store belongs to this host.</summary>
    protected StoreOptions Attach(StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var hosting = new StoreHosting<TState>(Begin)
        {
            MayConfirm = MayConfirm,
            KnownUpdates = KnownUpdates,
            Effects = [.. Effects.Select(static effect => effect.Name)],
        };
        return options with { Hosting = hosting };
    }

    /// <summary>Lets the authority call <see cref="MayConfirm"/> again soon.</summary>
    protected void Wake() => _log?.Access.NoteInput();

    /// <summary>Runs the effects until <paramref name="stop"/> is cancelled, and then stores their cursors.</summary>
    /// <exception cref="IOException">The cursors cannot be stored.</exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    protected Task RunEffectsAsync(CancellationToken stop) =>
        _runner is null || Effects.IsEmpty ? Task.CompletedTask : _runner.RunAsync(stop);

    /// <summary>Returns the confirmed state, or the last durable state if the store has no authority, with its number of updates.</summary>
    /// <param name="known">The method waits while the state has this number of updates; -1 not to wait.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    protected async Task<(TState State, long Updates)> ReadDurableAsync(long known, CancellationToken cancellationToken)
    {
        var (state, position) = await Log.PeekStateAsync(known, cancellationToken).ConfigureAwait(false);
        return (state, position.Updates);
    }

    /// <summary>Cuts the log. A cut that erases first waits until the effects have handled all that was decided.</summary>
    /// <exception cref="CutRefusedException">The log cannot be cut, or the effects have not caught up in time.</exception>
    protected async Task<LogCut?> CutAfterEffectsAsync(CutOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(options);
        return await Runner.CutAsync(options, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Finds the files that the confirmed state names. Without an authority, finds those that the snapshot or any stored update names.
    /// </summary>
    /// <returns>The files; <see langword="null"/> if this build cannot read everything.</returns>
    protected Task<IReadOnlySet<Attachment>?> FindNamedFilesAsync(CancellationToken cancellationToken) =>
        Log.FindFilesAsync(cancellationToken);

    /// <summary>Opens a file as a seekable stream, and decrypts it with the store's room key.</summary>
    /// <param name="pieces">The file.</param>
    /// <param name="owned">Is disposed with the stream.</param>
    protected Stream Decrypt(AttachmentPieces pieces, IDisposable owned) => Log.OpenFile(pieces, owned);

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

    private static InvalidOperationException NotOpen() => new("The store is not open yet.");

    private void Begin(FinalLog<TState> log)
    {
        var effects = EffectRoute.Plan(log.Driver.Table, Effects).Select((route, index) => new EffectConsumer<TState>(
            log, route, call => RunEffectAsync(index, call.Update, call.State, call.Key, call.CancellationToken)));
        _runner = new ConsumerRunner<TState>(log, effects, earlier: []);
        _log = log;
    }
}
