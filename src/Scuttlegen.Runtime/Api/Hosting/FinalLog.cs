using Microsoft.Extensions.Logging;
using Scuttlegen.Attachments;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>A place in a <see cref="FinalLog{TState}"/>.</summary>
/// <param name="Updates">How many updates come before it.</param>
/// <param name="Revision">Tells apart two states with the same number of updates, as before and after a restore.</param>
internal readonly record struct FinalPosition(long Updates, UInt128 Revision);

/// <summary>The state at a position.</summary>
internal sealed record FinalState<TState>(TState State, FinalPosition Position);

/// <summary>
/// The one reader of what is durable and final in an open store: its confirmed updates, or without an authority its stored ones. Consumers
/// get nothing while this build cannot compute the right state. Any thread may call its members.
/// </summary>
internal sealed class FinalLog<TState>(StoreDriver<TState> driver, StoreSync sync, Leases leases, ILogger logger)
{
    public StoreDriver<TState> Driver => driver;

    public ReplicaAccess<TState> Access => driver.Access;

    public HostEncoder<TState> NewEncoder(bool areValuesNew = false) => new(Table, areValuesNew);

    public StoreId StoreId => driver.StoreId;

    public StoreSync Sync => sync;

    public Leases Leases => leases;

    /// <summary>The local values of the store.</summary>
    public Storage.IKeyValueStorage Values => leases.Storage;

    /// <summary>Set before the first turn if the room has mirrors.</summary>
    public IRoomMirrors<TState>? Mirrors { get; set; }

    public RoomHistory<TState> History { get; } = new(driver);

    public ILogger Logger => logger;

    public TimeProvider Time => driver.Options.TimeProvider;

    public ReplayTable<TState> Table => driver.Table;

    public bool HasAuthority => driver.Table.HasAuthority;

    /// <summary>The parts of the authority. Use them only with the store's lock.</summary>
    /// <exception cref="InvalidOperationException">The store has no authority.</exception>
    public Authority<TState> Authority => field ??= Access.Read(static replica => replica.Authority)
        ?? throw new InvalidOperationException($"The store '{Table.StoreName}' has no authority.");

    public FinalPosition End => Access.Read(EndOf);

    /// <summary>Whether no update waits for a verdict.</summary>
    public bool IsDecided => Access.Read(static replica => replica.Order is null or { IsSettled: true });

    /// <summary>Whether the log has verdicts beyond <see cref="End"/>, which the state does not show yet.</summary>
    public bool HasUnshown =>
        Access.Read(static replica => replica.Authority?.Confirmer.WrittenPosition > replica.Order?.Shown.End.Position);

    /// <summary>Whether the confirmed state ends early, because this version of the application cannot read an accepted update.</summary>
    public bool IsTooOld => Access.Read(static replica => replica.Order?.Shown.Unreadable is not null);

    /// <summary>Says why consumers get nothing; <see langword="null"/> if the state is complete.</summary>
    public string? Obstacle => Access.Read(FindObstacle);

    /// <inheritdoc cref="CheckpointMaker{TState}.Problem"/>
    public string? CheckpointProblem => Access.Read(static replica => replica.Checkpoints?.Problem);

    /// <summary>Says whose updates get no verdict because the authority cannot decrypt them, if anybody's.</summary>
    public string? KeyProblem => Access.Read(static replica => replica.Order?.FindUnreadableOfWriter(lacksKey: true)) is { } update
        ? $"It holds back updates of {update.Key.Source:S}, because it lacks their room key. Give the host that key."
        : null;

    private ActionKinds<TState> Kinds => field ??= new(driver.Table);

    /// <summary>Calls a function with the authority and the store's lock.</summary>
    public T Read<T>(Func<Authority<TState>, T> read) => Access.Read(_ => read(Authority));

    /// <inheritdoc cref="ReplicaAccess.Change"/>
    public void Change(Action change) => Access.Change(change);

    /// <summary>Makes a change that is safe without the lock, for the next turn. An operator's call must not wait for a reducer.</summary>
    public void ChangeWithoutLock(Action change)
    {
        change();
        Access.NoteInput();
    }

    /// <summary>Lists a wait for something outside of the store, until the result is disposed.</summary>
    public IDisposable ListWait(string what) => Access.Waits.Add(what);

    /// <inheritdoc cref="ReplicaAccess.CreateTurnTimer"/>
    public ITimer CreateTurnTimer() => Access.CreateTurnTimer();

    /// <inheritdoc cref="Wire.LazySequences.KeepForCall"/>
    public static void KeepSequences() => Wire.LazySequences.KeepForCall();

    /// <summary>Dispatches one update, for the user with an alias or else for the host. Completes when it is durable.</summary>
    public async ValueTask<Stamp> DispatchAsync(IEnumerable<IGossipAction> actions, byte[]? alias, CancellationToken cancellationToken)
    {
        var update = new ActionGroup(Kinds.Join(actions).Parts) { Tag = new(User: alias) };
        if (Mirrors is { } mirrors) await mirrors.CatchUpAsync(update, cancellationToken).ConfigureAwait(false);
        return await driver.DispatchAsync(update, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Dispatches one update in a room without an authority, unless it would change nothing. Then returns the cause.</summary>
    public async Task<UnappliedCause?> TryDispatchAsync(
        IEnumerable<IGossipAction> actions, byte[]? alias, CancellationToken cancellationToken)
    {
        var update = new ActionGroup(Kinds.Join(actions).Parts) { Tag = new(User: alias) };
        return (await driver.WriteAsync(update, mustTakeEffect: true, cancellationToken).ConfigureAwait(false)).Refusal;
    }

    /// <summary>Calls a function that asks the store. Returns <see langword="null"/> if a reducer keeps it locked for too long.</summary>
    public T? TryAsk<T>(TimeSpan timeout, Func<T> ask)
        where T : class => Access.Gate.TryRead(timeout, ask);

    /// <summary>Whether the store's lock is free now, and a condition holds under it. Never waits.</summary>
    public bool IsFreeAnd(Func<bool> condition) => TryAsk<object>(TimeSpan.Zero, () => condition()) is true;

    /// <summary>Waits for a complete state at a wanted position. The condition is called under the store's lock.</summary>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    public Task<FinalState<TState>> ReadStateAsync(Func<FinalPosition, bool> isWanted, CancellationToken cancellationToken) =>
        WaitForStateAsync(replica => isWanted(EndOf(replica)) && FindObstacle(replica) is null, cancellationToken);

    /// <summary>Returns the state as far as this build can compute it.</summary>
    /// <param name="known">The method waits while the state has this number of updates; -1 not to wait.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    public Task<FinalState<TState>> PeekStateAsync(long known, CancellationToken cancellationToken) =>
        WaitForStateAsync(replica => EndOf(replica).Updates != known, cancellationToken);

    /// <summary>Waits until the state shows all verdicts in the log.</summary>
    public Task WhenShownAsync(CancellationToken cancellationToken) =>
        Access.WhenAsync(new("the state to show all verdicts"), () => Authority.Order.IsShown, cancellationToken);

    /// <summary>Waits for the updates after a lease. Also waits while the authority is paused: its verdicts may be replaced.</summary>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    public Task<IFinalUpdates<TState>> ReadUpdatesAsync(Lease lease, StoredUpdates<TState>? last, CancellationToken cancellationToken)
    {
        return Access.WhenAsync(new("updates for an effect"), Find, cancellationToken);

        IFinalUpdates<TState>? Find(Replica<TState> _)
        {
            var found = Authority.Pause.FindReason() is null ? FinalUpdates<TState>.After(lease.Cursor, Authority, last) : null;

            // The log may change during the wait, so only the first attempt continues the last reader.
            last = null;
            return found;
        }
    }

    /// <inheritdoc cref="ConfirmationChain.HasPassedWithout"/>
    public bool HasPassedWithout(long updates, Predicate<UInt128> fits) =>
        Access.Read(replica => replica.Order?.Chain.HasPassedWithout((ulong)updates, fits) == true);

    /// <summary>When the first update after a lease was decided; <see langword="null"/> if the lease is at the end.</summary>
    public DateTimeOffset? FindOldestAfter(Lease lease) => Read<DateTimeOffset?>(authority =>
    {
        var chain = authority.Order.Chain;
        var cursor = lease.Cursor;
        var position = chain.FindShared(cursor.Hash, cursor.Position);
        if (position < chain.Start.Position) return lease.Reached ?? Time.GetUtcNow();
        if (chain.KeptAfter(position).FirstOrDefault() is { } next) return DateTimeOffset.FromUnixTimeMilliseconds(next.WallClock);

        // The chain gets a confirmation only after it is stored, and never if the store closes first.
        var written = authority.Confirmer is { HasUnread: true } confirmer ? confirmer.WrittenPosition : 0;
        return cursor.Next < Math.Max(chain.Start.Position, written) ? Time.GetUtcNow() : null;
    });

    /// <summary>Fetches all that a peer holds. Completes when that is durable here.</summary>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    public async Task FetchAllAsync(Source peer, CancellationToken cancellationToken)
    {
        var replica = Access.Read(static replica => replica);
        var gossip = replica.Parts.Gossip;
        var hasAll = false;
        var nextPull = TimeSpan.Zero;
        using (Access.Gate.Enter()) gossip.CaughtUp += NoteCaughtUp;
        try
        {
            await Access.WhenAsync(new("a device's updates"), HasAllOrPulls, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            using (Access.Gate.Enter()) gossip.CaughtUp -= NoteCaughtUp;
        }

        await driver.WhenStoredAsync(cancellationToken).ConfigureAwait(false);

        void NoteCaughtUp(Source with) => hasAll |= with == peer && !gossip.HasLeftOutFeeds;

        bool HasAllOrPulls()
        {
            if (hasAll || gossip.IsPulling || replica.Context.Now < nextPull) return hasAll;
            Change(() => gossip.PlanPull(peer, replica.Context.Now));
            nextPull = replica.Context.Now + driver.Options.Gossip.HeartbeatInterval;
            return false;
        }
    }

    /// <summary>Stores that an operator has given up a decision, which the next turn then lends a round for.</summary>
    public async Task SkipAsync(string key)
    {
        await leases.SkipAsync(key).ConfigureAwait(false);
        Access.NoteInput();
    }

    /// <summary>Stores the leases, and releases the updates before them. Only one call may run at a time.</summary>
    public async Task SaveLeasesAsync()
    {
        await leases.SaveAsync().ConfigureAwait(false);
        Access.Change(replica => replica.Order?.Leased = leases.Stored);
    }

    /// <summary>
    /// Finds the files that the confirmed state names. Without an authority, finds those that the snapshot or any stored update names.
    /// </summary>
    /// <returns>The files; <see langword="null"/> if this build cannot read everything.</returns>
    public async Task<IReadOnlySet<Attachment>?> FindFilesAsync(CancellationToken cancellationToken) =>
        await NamedFiles.FindAsync(driver, cancellationToken).ConfigureAwait(false);

    /// <summary>Opens a file as a seekable stream, and decrypts it with the store's room key.</summary>
    /// <param name="pieces">The file.</param>
    /// <param name="owned">Is disposed with the stream.</param>
    public Stream OpenFile(AttachmentPieces pieces, IDisposable owned) => new AttachmentStream(pieces, ChunkCipher.Of(driver), owned);

    private static FinalPosition EndOf(Replica<TState> replica)
    {
        if (replica.Order?.Shown.End is { } end) return new FinalPosition((long)end.Position, end.Hash);
        var statistics = replica.GetStatistics();
        return new FinalPosition(statistics.Updates + statistics.UpdatesCut, (ulong)replica.HistoryChanges);
    }

    private static string? FindObstacle(Replica<TState> replica) =>
        replica.Completeness.Describe() is { } missing ? $"The state is incomplete: {missing}" : replica.FindNeedOfUpgrade()?.Reason;

    private async Task<FinalState<TState>> WaitForStateAsync(Predicate<Replica<TState>> isWanted, CancellationToken cancellationToken)
    {
        // A device can learn a verdict before the authority's own state shows it. The result must not be older than that.
        var written = Access.Read(static replica => replica.Authority?.Confirmer.WrittenPosition);
        var found = await Access.WhenAsync(new("a new final state"), Read, cancellationToken).ConfigureAwait(false);

        // Without an authority, the state shows updates before they are stored.
        if (!HasAuthority) await driver.WhenStoredAsync(cancellationToken).ConfigureAwait(false);
        driver.ThrowIfUnusable();
        return found;

        FinalState<TState>? Read(Replica<TState> replica) => IsBehind(replica) || !isWanted(replica)
            ? null
            : new(replica.Order is null ? replica.State : replica.ConfirmedState, EndOf(replica));

        bool IsBehind(Replica<TState> replica) =>
            replica is { Order: { } order, Authority.Confirmer: var confirmer, Parts.Timeline.Halt: null }
            && order.Shown.End.Position < written && (confirmer.HasUnread || !order.IsShown);
    }
}
