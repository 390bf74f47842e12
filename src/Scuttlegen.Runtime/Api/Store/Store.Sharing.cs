using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Scuttlegen.Attachments;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <content>The members that concern other peers.</content>
public abstract partial class Store<TState>
{
    /// <summary>Whether this peer is up to date, and which of its updates are pending or rejected.</summary>
    public StoreSync Sync => StoreSync.Activate();

    /// <summary>
    /// The state after the updates that the authority has confirmed. Unlike <see cref="State"/>, it holds no prediction. It ends before the
    /// first accepted update that this version of the application cannot read.
    /// </summary>
    /// <exception cref="InvalidOperationException">The store has no authority.</exception>
    public TState ConfirmedState => _driver.Access.Read(static replica => replica.ConfirmedState);

    /// <summary>Adds files to this store, and reads the files that its state names.</summary>
    public AttachmentStore Attachments => _attachments.Store;

    /// <summary>
    /// Shows a value to the other peers of the room until the result is disposed, and lets this peer see their values of the same type.
    /// Values are signed and encrypted as updates are, but never stored. A store may have 256 slots, for example one for each of its users.
    /// </summary>
    /// <param name="value">The first value.</param>
    /// <typeparam name="T">A type marked <see cref="PresenceAttribute"/>.</typeparam>
    /// <exception cref="ArgumentException">The value is <see langword="null"/>, cannot be encoded, or takes more than 1 KiB.</exception>
    /// <exception cref="InvalidOperationException">The store has 256 slots already.</exception>
    /// <exception cref="ObjectDisposedException">The store is disposed.</exception>
    /// <exception cref="StoreFaultedException">The store has stopped.</exception>
    public PresenceSlot<T> Join<T>(T value)
        where T : IGossipAction<T>
    {
        _presence.ThrowIfClosed();
        return new PresenceSlot<T>(_presence, value);
    }

    /// <summary>
    /// Yields the present state, and then the newest one after each change. A slow reader skips the states that it has missed. The
    /// enumeration ends when the store is disposed.
    /// </summary>
    /// <param name="cancellationToken">Ends the enumeration with an <see cref="OperationCanceledException"/>.</param>
    /// <exception cref="StoreFaultedException">The store was disposed after it had stopped because of a failure.</exception>
    public async IAsyncEnumerable<TState> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var changes = new ChangeSignal();
        using var subscription = _driver.Notifier.Subscribe(changes, Delivery.Batched);
        cancellationToken.ThrowIfCancellationRequested();
        var last = State;
        yield return last;
        await foreach (var _ in changes.Reader.ReadAllAsync(cancellationToken).ConfigureAwait(false))
        {
            // The state is read now, so the reader never gets one that is older than its own dispatch.
            var newest = State;
            if (IsSame(newest, last)) continue;
            last = newest;
            yield return newest;
        }

        bool IsSame(TState one, TState other) => typeof(TState).IsValueType
            ? _driver.Table.AreIdentical(one, other, Runtime.KindFacts.AllSlices)
            : ReferenceEquals(one, other);
    }

    /// <summary>
    /// Calls <paramref name="subscriber"/> with each update of another key when it first enters this peer's history, if it takes effect at
    /// that moment. This key's own updates are not reported, but those of the same person's other devices are. The calls come one at a
    /// time, in the <see cref="SynchronizationContext"/> that is current now, or else on the thread pool. They end when the result or the
    /// store is disposed.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Nothing is reported until the first sync is complete (<see cref="SyncStatus.HasSynced"/>). Opening, replaying and confirming report
    /// nothing again. Updates that arrive within a snapshot are not reported. An update that its author writes again after a fork may be
    /// reported twice. Several actions that were dispatched as one are one update: see <see cref="Update.GetParts"/>.
    /// </para>
    /// <para>
    /// Use it only for what may be missed. A subscriber that falls 4,096 updates behind misses the oldest ones. A reported update may lose
    /// its effect later, and one that takes effect only later is not reported. If the subscriber throws, the store raises
    /// <see cref="SubscriberThrew"/> and goes on.
    /// </para>
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    public IDisposable SubscribeToUpdates(Action<Update> subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        return new UpdateSubscription<TState>(_driver, StoreSync, subscriber);
    }

    /// <summary>Remembers that the state has changed, however often.</summary>
    private sealed class ChangeSignal : IObserver<TState>
    {
        private readonly Channel<bool> _changes =
            Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

        public ChannelReader<bool> Reader => _changes.Reader;

        public void OnNext(TState value) => _changes.Writer.TryWrite(true);

        public void OnError(Exception error) => _changes.Writer.TryComplete(error);

        public void OnCompleted() => _changes.Writer.TryComplete();
    }
}
