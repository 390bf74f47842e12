using System.ComponentModel;

namespace Scuttlegen.Sync;

/// <summary>The sync status of a store, which is <c>store.Sync</c>. Every member may be called from any thread.</summary>
public abstract class StoreSync
{
    private protected StoreSync()
    {
    }

    /// <summary>The status now. It includes every action that this peer has dispatched before. Reading it scans no history.</summary>
    public abstract SyncStatus Status { get; }

    /// <summary>
    /// The time since the store was last in sync: up to date, and without pending updates that the other side does not take. It is measured
    /// about once for each heartbeat, so it is rarely zero. It survives a restart, unless the store has never had any contact.
    /// </summary>
    public abstract TimeSpan TimeSinceSync { get; }

    /// <summary>
    /// The time since the storage was found to be a copy or a restored backup; <see langword="null"/> if it is neither, or if the store
    /// has caught up since. Until then, its state may be older than one that it has shown before. It survives a restart.
    /// </summary>
    public abstract TimeSpan? TimeSinceRestore { get; }

    /// <summary>Whether this peer's role lets it write; always if the state has no <see cref="AccessControl"/>.</summary>
    public abstract bool MayWrite { get; }

    /// <summary>How many of the authority's verdicts this peer has had, also before a cut; 0 without an authority.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public abstract long DecidedCount { get; }

    /// <summary>Encodes the pending updates, for a host that takes the work of former members.</summary>
    /// <exception cref="InvalidOperationException">This build cannot read one of them.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public abstract byte[] EncodePending();

    /// <summary>
    /// Calls <paramref name="subscriber"/> soon with the status, and again after each change, until the result is disposed. Several changes
    /// in quick succession may lead to a single call. A new <see cref="SyncStatus.LastContact"/> alone leads to none.
    /// </summary>
    /// <remarks>
    /// There is one call at a time. Calls are posted to the <see cref="SynchronizationContext"/> that is current now. If there is none,
    /// they are made in a background loop. If the subscriber throws, the store raises <see cref="SubscriberThrew"/>.
    /// </remarks>
    /// <param name="subscriber">Gets the newest status.</param>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    public abstract IDisposable Subscribe(Action<SyncStatus> subscriber);

    /// <summary>
    /// Creates an object for data binding that holds the status, until it is disposed. Changes are reported in the
    /// <see cref="SynchronizationContext"/> that is current now.
    /// </summary>
    public BoundValue<SyncStatus> Bind() => new(Subscribe, () => Status);

    /// <summary>
    /// Completes when the store has been up to date once (<see cref="SyncStatus.HasSynced"/>). After that, it completes at once, also in
    /// later sessions that begin offline.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait, which otherwise lasts for as long as the store is offline.</param>
    /// <exception cref="InvalidOperationException">The store has no transport that reaches other devices.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public abstract Task WhenFirstSyncedAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Asks another peer for its updates, and completes when the store is <see cref="SyncPhase.UpToDate"/> with nothing pending. The state
    /// then includes all that the other peer had dispatched or received before this call.
    /// </summary>
    /// <remarks>
    /// If the store has an authority, that has to answer, unless a keeper or an archive does. Otherwise one peer is asked, not all.
    /// If only an archive answers, the store has what the archive held when the store last looked at it.
    /// The authority asks no peer. It reads its archive, if it has one, and decides all updates that it can.
    /// After a crash of the authority, devices do not predict the updates of others. The call then waits until these are decided.
    /// With a host for attachments, the call also waits for pending files, unless the host refuses one.
    /// </remarks>
    /// <param name="cancellationToken">Ends the wait, which otherwise lasts for as long as the store is in another phase.</param>
    /// <inheritdoc cref="WhenFirstSyncedAsync" path="/exception"/>
    public abstract Task WhenUpToDateAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Waits as <see cref="WhenUpToDateAsync"/> does, unless the store is locked out, signed out, too old, or stalled by anything but a
    /// rate limit. It goes on waiting while the store is offline.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The status that says why the store cannot catch up; <see langword="null"/> if it is up to date.</returns>
    /// <inheritdoc cref="WhenFirstSyncedAsync" path="/exception"/>
    public abstract Task<SyncStatus?> TryCatchUpAsync(CancellationToken cancellationToken = default);

    /// <summary>Completes when the authority has accepted or rejected an update, and the states of the store show that.</summary>
    /// <remarks>
    /// That a guard refuses the prediction does not end the wait, because the authority may still accept the update. Once a cut has
    /// forgotten a rejection (<see cref="CutOptions.Remember"/>), only <see cref="SyncStatus.Rejected"/> still knows it.
    /// </remarks>
    /// <param name="stamp">The stamp that <c>Dispatch</c> has returned, or that of any other update.</param>
    /// <param name="cancellationToken">Ends the wait, which otherwise lasts for as long as the authority is away. The update stays.</param>
    /// <returns>Why the update is rejected; <see langword="null"/> if it is accepted.</returns>
    /// <exception cref="ArgumentException">The stamp is that of a local action, or the default.</exception>
    /// <exception cref="InvalidOperationException">
    /// The store has no authority (<see cref="GossipStoreAttribute.HasAuthority"/>), or no transport that could reach it.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public abstract Task<UnappliedCause?> WhenConfirmedAsync(Stamp stamp, CancellationToken cancellationToken = default);

    /// <summary>
    /// Lets a paused authority confirm again (<see cref="StoreHealth.AuthorityPause"/>). Completes when that is durable, or at once if it
    /// is not paused. First make sure that no other process confirms, and let the devices connect: they may hold confirmations that a
    /// restored storage lacks.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait. The authority may be resumed nevertheless.</param>
    /// <exception cref="InvalidOperationException">
    /// This peer is not the authority, or the cause of the pause has to be removed first, such as a missing room key.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public abstract Task ResumeAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Gives new stamps and dates to this peer's updates that are more than <see cref="StoreOptions.MaxClockLead"/> ahead of its clock, so
    /// that other peers accept them. Correct the clock first. Completes when the result is durable, also while the store is offline.
    /// </summary>
    /// <remarks>
    /// A store does this by itself once another peer or the archive agrees with its clock, so few programs need the call.
    /// The updates keep their order and their ids, and each takes effect once. This peer changes to a new source, and all peers raise
    /// <see cref="ForkDetected"/>. Without <see cref="GossipStoreAttribute.OrdersByClock"/>, the call does nothing.
    /// </remarks>
    /// <param name="cancellationToken">Ends the wait. The updates may be restamped nevertheless.</param>
    /// <returns>How many updates were written again; 0 if none was too far ahead, as while the clock is still wrong.</returns>
    /// <exception cref="InvalidOperationException">
    /// The store has an authority: it then restamps by itself. Or work could be lost: updates of another peer or an unsigned cut are too
    /// far ahead as well, a room key is missing, or a verifier could refuse the new updates.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public abstract Task<int> RestampAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the updates that the authority has decided, the newest first. Those before the last checkpoint come from the host, a page at a
    /// time, and are not stored here. The list ends early where the host has erased or lost updates, or where a room key is missing.
    /// </summary>
    /// <param name="cancellationToken">Cancels the enumeration.</param>
    /// <exception cref="InvalidOperationException">The store has no authority.</exception>
    /// <exception cref="TransportUnavailableException">The next update is compacted, and no host with checkpoints answers.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public abstract IAsyncEnumerable<DecidedUpdate> ReadHistoryAsync(CancellationToken cancellationToken = default);
}
