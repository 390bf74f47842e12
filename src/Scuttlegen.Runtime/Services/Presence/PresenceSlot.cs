using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>
/// One user's presence in a room: a value that all others see until the slot or its store is disposed. If this peer vanishes, others drop
/// the value after 15 seconds. Every member may be called from any thread.
/// </summary>
/// <typeparam name="T">A type marked <see cref="PresenceAttribute"/>.</typeparam>
public sealed class PresenceSlot<T> : IDisposable
    where T : IGossipAction<T>
{
    private readonly Lock _gate = new();
    private readonly StorePresence _presence;
    private readonly int _number;
    private readonly List<IDisposable> _subscriptions = [];
    private T _value;
    private volatile bool _isDisposed;

    // The last result of Others, and what it was made from.
    private volatile Tuple<ImmutableArray<ShownValue>, ImmutableArray<(PeerId Key, T Value)>> _others = new([], []);

    internal PresenceSlot(StorePresence presence, T value) =>
        (_presence, _number, _value) = (presence, presence.Join(PresenceValue.Encode(value)), value);

    /// <summary>The value that was set last.</summary>
    public T Value
    {
        get
        {
            lock (_gate) return _value;
        }
    }

    /// <summary>
    /// The values of all other slots of this type, each with the key of its peer. A key appears once for each of its slots, and other slots
    /// of this store count too. Slots keep their order. Empty once this slot or its store is disposed.
    /// </summary>
    /// <remarks>
    /// In a store with access control, keys without a role are left out. So is a value that cannot be read: the store then raises
    /// <see cref="FrameRefused"/>.
    /// </remarks>
    public ImmutableArray<(PeerId Key, T Value)> Others
    {
        get
        {
            var shown = _isDisposed ? [] : _presence.GetValuesBesides(_number, T.Kind);
            var others = _others;
            if (!shown.SequenceEqual(others.Item1)) _others = others = new(shown, [.. Decode(shown)]);
            return others.Item2;
        }
    }

    /// <summary>
    /// Replaces the value. Call this as often as it changes: at most 20 values per second are sent, fewer in a busy room, and always the
    /// last one. Does nothing once the store is closed.
    /// </summary>
    /// <exception cref="ArgumentException">The value is <see langword="null"/>, cannot be encoded, or takes more than 1 KiB.</exception>
    /// <exception cref="ObjectDisposedException">The slot is disposed.</exception>
    public void Set(T value)
    {
        var encoded = PresenceValue.Encode(value);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _presence.Set(_number, encoded);
            _value = value;
        }
    }

    /// <summary>
    /// Calls <paramref name="subscriber"/> with <see cref="Others"/> soon, and after each change, until the result, the slot or the store
    /// is disposed. The calls come one at a time, in the <see cref="SynchronizationContext"/> that is current now, or else on the thread
    /// pool. Changes in quick succession may lead to one call. If the subscriber throws, the store raises <see cref="SubscriberThrew"/>.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="subscriber"/> is <see langword="null"/>.</exception>
    /// <exception cref="ObjectDisposedException">The slot is disposed.</exception>
    public IDisposable SubscribeToOthers(Action<ImmutableArray<(PeerId Key, T Value)>> subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        ImmutableArray<(PeerId Key, T Value)> last = default;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            var subscription = new Subscription(this, _presence.Subscribe(() =>
            {
                if (Others is var others && others != last && !_isDisposed) subscriber(last = others);
            }));
            _subscriptions.Add(subscription);
            return subscription;
        }
    }

    /// <summary>Leaves: the others no longer see this slot.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            foreach (var subscription in _subscriptions.ToArray()) subscription.Dispose();
            _presence.Set(_number, null);
        }
    }

    private IEnumerable<(PeerId Key, T Value)> Decode(ImmutableArray<ShownValue> values)
    {
        foreach (var (source, _, encoded) in values)
        {
            if (encoded.TryDecode<T>(out var value, out var failure)) yield return (source.Peer, value);
            else if (failure is not null) _presence.Refuse(source, $"its presence '{T.Kind}' cannot be read: {failure.Message}");
        }
    }

    private sealed class Subscription(PresenceSlot<T> slot, IDisposable calls) : IDisposable
    {
        public void Dispose()
        {
            calls.Dispose();
            lock (slot._gate) slot._subscriptions.Remove(this);
        }
    }
}
