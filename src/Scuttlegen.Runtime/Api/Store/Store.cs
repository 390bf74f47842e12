using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Attachments;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// A replicated store. Every peer applies the same updates in the same order, and so reaches the same state. Generated stores derive from
/// this class and add the typed <c>Dispatch</c> methods.
/// </summary>
/// <remarks>
/// Every member may be called from any thread. Reading <see cref="State"/> never waits. Other members take a lock, so they may wait for a
/// dispatch or for a step of a replay.
/// </remarks>
/// <typeparam name="TState">The root state.</typeparam>
public abstract partial class Store<TState> : IInspectableStore, IObservable<TState>, IDisposable
{
    private readonly StoreDriver<TState> _driver;
    private readonly StorePresence _presence;
    private readonly StoreAttachments<TState> _attachments;

    /// <summary>Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected Store(OpenStore<TState> open)
    {
        ArgumentNullException.ThrowIfNull(open);
        (_driver, StoreSync, _presence, _attachments) = (open.Driver, open.Sync, open.Presence, open.Attachments);
    }

    internal StoreDriver<TState> Driver => _driver;

    internal StoreSync<TState> StoreSync { get; }

    bool IGossipStore.AwaitsFirstSync => StoreSync.AwaitsFirstSync;

    /// <summary>
    /// The newest state. It includes every action that this peer has dispatched before. Those of other peers arrive after the store has
    /// opened: subscribe, or await <c>Sync.WhenUpToDateAsync()</c> first.
    /// </summary>
    public TState State => _driver.State;

    /// <summary>A snapshot of the history, in the order of stamps. It does not change when the store does.</summary>
    public History<TState> History => _driver.Access.Read(static replica => replica.GetHistory());

    /// <summary>
    /// The source under which this peer writes. It changes if two copies of this peer's storage have been used to write under the same
    /// source. That happens, for example, if the storage was restored from a backup. The event <see cref="IncarnationChanged"/> then names
    /// the new source, and the updates that have new stamps.
    /// </summary>
    public Source Source => _driver.Self;

    /// <summary>The id of this store and room.</summary>
    public StoreId StoreId => _driver.StoreId;

    /// <summary>
    /// The genesis that the store was opened with (<see cref="StoreOptions.Genesis"/>). Other peers need its text to join the store.
    /// <see langword="null"/> if the store has no owner.
    /// </summary>
    public Genesis? Genesis => _driver.Options.Genesis;

    /// <summary>
    /// The other peers that are present, ordered by source. If more than ten are in the room, they send fewer heartbeats. So in a room of a
    /// thousand, it takes some minutes until a newcomer has heard of all others, or until a peer that has vanished is no longer listed.
    /// </summary>
    public ImmutableArray<PeerInfo> Peers => _driver.Access.Read(static replica => replica.GetPeers());

    /// <summary>
    /// Hashes the newest state, so that you can compare peers: equal states have equal hashes on every machine. Peers also compare their
    /// hashes by themselves when they hold the same updates and no new ones arrive; if the hashes differ, they raise
    /// <see cref="DivergenceDetected"/>. The hash is computed on the calling thread, in time that grows with the state.
    /// </summary>
    /// <returns>
    /// The SHA-256 of the state's canonical bytes, without local slices, in lower-case hexadecimal digits; <see langword="null"/> if the
    /// state's type has no canonical form (rule SCUT4001).
    /// </returns>
    /// <exception cref="Wire.WireFormatException">A value has no encoding, such as a URI that is a file path.</exception>
    /// <exception cref="InsufficientExecutionStackException">The state is nested too deeply.</exception>
    public string? ComputeStateHash() =>
        _driver.Table.HasStateCodec ? StateHash.Of(_driver.Table, State).ToString() : null;

    /// <summary>
    /// Blocks an author under all of its sources. From now on, this peer neither stores nor relays the author's updates. Soon afterwards it
    /// also removes the author's updates from the history, and raises <see cref="PeerBlocked"/>.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A block makes states differ: only peers that block the same authors have equal states, and only they compare state hashes. To shut
    /// an author out on every peer, let the owner of the store revoke the author's role.
    /// </para>
    /// <para>
    /// The block lasts as long as the store is open. To keep it, open the store with <see cref="StoreOptions.Blocked"/> the next time.
    /// Updates of the author that are already in the storage stay there, but are not read. This peer asks others not to send the author's
    /// updates, but one request can name only 256 sources. If such updates arrive nevertheless, this peer refuses them.
    /// </para>
    /// </remarks>
    /// <param name="author">The author: the <see cref="Source.Peer"/> of its updates.</param>
    /// <param name="reason">The reason, for the store's logger and the event <see cref="PeerBlocked"/>.</param>
    /// <exception cref="ArgumentException">The author is this peer itself, or <paramref name="reason"/> is empty.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    public void Block(PeerId author, string reason) => _driver.Block(author, reason);

    /// <summary>
    /// Blocks the author of <paramref name="source"/> under all of its sources, as <see cref="Block(PeerId, string)"/> does. Blocking a
    /// single source would not help, because its author can begin a new one at any time.
    /// </summary>
    /// <param name="source">One of the author's sources.</param>
    /// <param name="reason">The reason, for the store's logger and the event <see cref="PeerBlocked"/>.</param>
    /// <exception cref="ArgumentException">The author is this peer itself, or <paramref name="reason"/> is empty.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    public void Block(Source source, string reason) => _driver.Block(source.Peer, reason);

    /// <summary>Accepts an author's updates again. The store asks other peers for the updates that it has missed.</summary>
    /// <param name="author">The author.</param>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    public void Unblock(PeerId author) => _driver.Unblock(author);

    /// <summary>The authors that are blocked here, in ascending order.</summary>
    public ImmutableArray<PeerId> Blocked => _driver.Access.Read(static replica => replica.Blocked);

    /// <summary>
    /// Numbers about the store, such as the size of the log, and how many frames were sent and received since the store was opened.
    /// </summary>
    public StoreStatistics Statistics => _driver.GetStatistics();

    /// <summary>
    /// The current problems of the store, for health checks and status displays. Events report the same problems when they occur.
    /// </summary>
    public StoreHealth Health => _driver.GetHealth();

    /// <summary>
    /// Calls <paramref name="subscriber"/> with later states; read <see cref="State"/> for the present one. The calls are posted to the
    /// <see cref="SynchronizationContext"/> that is current now. If there is none, the store uses <see cref="Delivery.Batched"/>.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    public IDisposable Subscribe(Action<TState> subscriber) => Subscribe(subscriber, Delivery.Captured);

    /// <summary>
    /// Calls <paramref name="subscriber"/> with the newest state after each change, until the result is disposed. Updates of other peers
    /// that arrive together are one change. Several changes in quick succession may lead to a single call.
    /// </summary>
    /// <remarks>
    /// The subscriber may dispatch. If it throws, the store logs the exception, raises <see cref="SubscriberThrew"/>, and still calls the
    /// other subscribers. It runs with the culture and the <see cref="AsyncLocal{T}"/> values that are current now, but outside the trace.
    /// On the thread of a user interface, it uses the present culture of that thread. With <see cref="Delivery.Immediate"/>, it runs with
    /// the values of the code that dispatches.
    /// </remarks>
    /// <param name="subscriber">
    /// Gets the newest state. There is one call at a time, and never one with an older state after a newer one.
    /// </param>
    /// <param name="delivery">On which thread the subscriber is called, and when.</param>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public IDisposable Subscribe(Action<TState> subscriber, Delivery delivery)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        ArgumentNullException.ThrowIfNull(delivery);
        return _driver.Notifier.Subscribe(subscriber, delivery);
    }

    /// <summary>
    /// Does the same as <see cref="Subscribe(Action{TState})"/>, but calls <paramref name="subscriber"/> only when the part of the state
    /// that <paramref name="selector"/> returns has changed. A list that the selector builds counts as changed each time.
    /// </summary>
    /// <param name="selector">
    /// Returns the part of a state that the subscriber needs. It is called once now, then with each new state.
    /// </param>
    /// <param name="subscriber">Gets the changed part.</param>
    /// <exception cref="ArgumentNullException">
    /// <paramref name="selector"/> or <paramref name="subscriber"/> is <see langword="null"/>.
    /// </exception>
    public IDisposable Subscribe<TSelected>(Func<TState, TSelected> selector, Action<TSelected> subscriber) =>
        Subscribe(selector, subscriber, Tables.PartComparer<TSelected>.Instance, Delivery.Captured);

    /// <summary>
    /// Does the same as <see cref="Subscribe(Action{TState}, Delivery)"/>, but calls <paramref name="subscriber"/> only when the part of
    /// the state that <paramref name="selector"/> returns has changed.
    /// </summary>
    /// <param name="selector">
    /// Returns the part of a state that the subscriber needs. It is called once now, then with each new state.
    /// </param>
    /// <param name="subscriber">Gets the changed part.</param>
    /// <param name="comparer">Decides whether the part has changed.</param>
    /// <param name="delivery">On which thread both functions are called, and when.</param>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public IDisposable Subscribe<TSelected>(
        Func<TState, TSelected> selector, Action<TSelected> subscriber, IEqualityComparer<TSelected> comparer, Delivery delivery)
    {
        ArgumentNullException.ThrowIfNull(selector);
        ArgumentNullException.ThrowIfNull(subscriber);
        ArgumentNullException.ThrowIfNull(comparer);
        ArgumentNullException.ThrowIfNull(delivery);
        return _driver.Notifier.Subscribe(selector, subscriber, comparer, delivery);
    }

    /// <summary>
    /// Creates an object for data binding that holds one value of the state. The value is updated with the state until the object is
    /// disposed. Changes are reported in the <see cref="SynchronizationContext"/> that is current now.
    /// </summary>
    /// <param name="selector">Returns the value. It is called with each new state.</param>
    /// <exception cref="ArgumentNullException"><paramref name="selector"/> is <see langword="null"/>.</exception>
    public BoundValue<T> Bind<T>(Func<TState, T> selector)
    {
        ArgumentNullException.ThrowIfNull(selector);
        return new BoundValue<T>(set => Subscribe(state => set(selector(state)), Delivery.Captured), () => selector(State));
    }

    /// <summary>
    /// Creates a list for data binding that holds a range of a table. It is updated with the state until it is disposed. Changes are
    /// reported in the <see cref="SynchronizationContext"/> that is current now.
    /// </summary>
    /// <param name="selector">Returns the range. It is called with each new state.</param>
    /// <exception cref="ArgumentNullException"><paramref name="selector"/> is <see langword="null"/>.</exception>
    public Tables.BoundRows<TRow> BindRows<TRow>(Func<TState, Tables.RowRange<TRow>> selector)
        where TRow : class, Tables.IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(selector);
        return new(refresh => Subscribe(_ => refresh(), Delivery.Captured), () => selector(State));
    }

    /// <summary>
    /// Creates an object for data binding that holds the form of one row:
    /// <c>store.BindForm(shop =&gt; shop.Products, id, product =&gt; product.Edit())</c>. The form shows other people's changes, except in
    /// the members that its user has changed. Call this method and use the form on the thread of the user interface.
    /// </summary>
    /// <param name="table">Returns the table. It is called with each new state.</param>
    /// <param name="key">The row's key.</param>
    /// <param name="edit">Creates the form. It is called once, when the table first has the row.</param>
    /// <returns>
    /// An object whose value is <see langword="null"/> while there is no such row. If the row comes back, so do the unsaved changes.
    /// </returns>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public BoundValue<TForm?> BindForm<TKey, TRow, TForm>(Func<TState, Tables.Table<TKey, TRow>> table, TKey key, Func<TRow, TForm> edit)
        where TKey : notnull
        where TRow : class, Tables.IRow<TRow>
        where TForm : Tables.RowForm<TKey, TRow>
    {
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(edit);
        var forms = new FormFollower<TRow, TForm>(edit);

        // A state that waits for its delivery may be older than the form's last save, so this reads the newest one.
        return Bind(_ => forms.Follow(table(State).Find(key)));
    }

    /// <summary>
    /// Gives <paramref name="observer"/> the newest state after each change, as <see cref="Subscribe(Action{TState})"/> does. When the
    /// store is disposed, the store calls <see cref="IObserver{T}.OnCompleted"/>. If the store had stopped because of a failure, it calls
    /// <see cref="IObserver{T}.OnError"/> with the <see cref="StoreFaultedException"/> instead.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="observer"/> is <see langword="null"/>.</exception>
    public IDisposable Subscribe(IObserver<TState> observer)
    {
        ArgumentNullException.ThrowIfNull(observer);
        return _driver.Notifier.Subscribe(observer, Delivery.Captured);
    }

    /// <summary>
    /// Calls <paramref name="subscriber"/> with each <see cref="StoreEvent"/>, in order, in a background loop of the store, until the
    /// result is disposed. If the subscriber falls 4,096 events behind, it misses the oldest ones. The store also writes every event to its
    /// logger (<see cref="StoreOptions.LoggerFactory"/>).
    /// </summary>
    /// <remarks>The first subscriber also gets the events that were raised since the store began to open.</remarks>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    public IDisposable SubscribeToEvents(Action<StoreEvent> subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        return _driver.Notifier.Subscribe(subscriber);
    }

    /// <summary>Completes when every action that this peer has dispatched before is durable and handed to the network.</summary>
    /// <exception cref="TransportUnavailableException">
    /// The network cannot be reached, or an action is too large for its frames. The actions are durable nevertheless.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public ValueTask FlushAsync(CancellationToken cancellationToken = default) => _driver.FlushAsync(cancellationToken);

    /// <summary>
    /// Cuts the log: a snapshot of the state takes the place of the updates that are older than <see cref="CutOptions.OlderThan"/>, by
    /// default 30 days. All peers go on from this snapshot, and new peers begin with it. Updates that were written before the cut and
    /// arrive later still take effect: they follow the snapshot.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Only one peer can cut a signed store: at first the owner that the <see cref="Genesis"/> names. Once a cut covers an
    /// <see cref="OwnershipTransferred"/> of the root owner, it is the new root owner. In a store that takes unsigned updates, every peer
    /// can cut. The task completes when the cut is durable on this peer.
    /// </para>
    /// <para>
    /// To erase data, dispatch the action that removes it from the state, then cut the log with <see cref="CutOptions.OlderThan"/> and
    /// <see cref="CutOptions.Remember"/> zero.
    /// </para>
    /// </remarks>
    /// <param name="options">What to cover; <see langword="null"/> for the defaults.</param>
    /// <param name="cancellationToken">Cancels the call. The log may have been cut already.</param>
    /// <returns>The cut; <see langword="null"/> if there is nothing new to cover, and nothing to delete.</returns>
    /// <exception cref="CutRefusedException">
    /// The log cannot be cut, or this peer is not allowed to cut it. The message says why.
    /// </exception>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public ValueTask<LogCut?> CutAsync(CutOptions? options = null, CancellationToken cancellationToken = default) =>
        _driver.CutAsync(options ?? new CutOptions(), cancellationToken);

    /// <summary>Exports the current state, so that another store can begin with it (<see cref="Genesis.CreateFrom"/>).</summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="CutRefusedException">
    /// The state lacks data that this peer cannot read, for example because a later version of the application wrote it. Or the store
    /// declares no <see cref="GossipStoreAttribute.StateVersion"/>. Or the state would be different after it was written and read again.
    /// </exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
#pragma warning disable RS0027 // The other overload has no optional parameter, so no call that compiled before is ambiguous.
    public ValueTask<StateSnapshot> ExportStateAsync(CancellationToken cancellationToken = default) =>
        _driver.ExportStateAsync(giveUpUnreadable: false, cancellationToken);
#pragma warning restore RS0027

    /// <summary>Exports the current state, even if it lacks data that this peer cannot read.</summary>
    /// <param name="giveUpUnreadable">
    /// Whether to export the state although it lacks data that this peer cannot read. The new store will not have that data.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <inheritdoc cref="ExportStateAsync(CancellationToken)" path="/exception"/>
    public ValueTask<StateSnapshot> ExportStateAsync(bool giveUpUnreadable, CancellationToken cancellationToken) =>
        _driver.ExportStateAsync(giveUpUnreadable, cancellationToken);

    /// <summary>
    /// Reads the updates that are no longer in <see cref="History"/> because the log was cut. The result holds only those that are still in
    /// this peer's storage. A peer with <see cref="StoreOptions.KeepsHistory"/> keeps all of them. The states in the result are computed
    /// with the reducers of this build. So the last of them may differ from the snapshot with which <see cref="History"/> begins.
    /// </summary>
    /// <remarks>This reads the whole stored log, and takes as much time and memory as opening a log that was never cut.</remarks>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The storage cannot be read.</exception>
    /// <exception cref="StoreFaultedException">The store stopped for good.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public ValueTask<History<TState>> ReadCoveredHistoryAsync(CancellationToken cancellationToken = default) =>
        _driver.ReadCoveredAsync(cancellationToken);

    /// <summary>
    /// Closes the store, and tells the other peers that this one leaves. Before that, stores all dispatched actions, and sends what it can
    /// within <see cref="StoreOptions.CloseTimeout"/>.
    /// </summary>
    /// <exception cref="StoreFaultedException">
    /// Actions that <c>Dispatch</c> or <c>TryDispatch</c> has taken are not stored: the store has stopped, or its storage has made no
    /// progress for 30 seconds. The store is closed all the same, and a later call does not throw.
    /// </exception>
    public async ValueTask DisposeAsync()
    {
        await _driver.DisposeAsync().ConfigureAwait(false);
        GC.SuppressFinalize(this);
        _driver.LastUpdates.ThrowIfLost();
    }

    /// <summary>
    /// Closes the store for callers that cannot await, such as a container that is disposed synchronously. Waits until the store is closed;
    /// in a browser, where no thread can wait, it returns at once. Prefer <see cref="DisposeAsync"/>.
    /// </summary>
    void IDisposable.Dispose()
    {
        Blocking.Wait(DisposeAsync);
        GC.SuppressFinalize(this);
    }

    StoreInspection IInspectableStore.Inspect() => new StoreInspection<TState>(_driver);
}
