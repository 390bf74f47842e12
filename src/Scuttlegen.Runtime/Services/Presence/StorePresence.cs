using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>Lets slots use a store's <see cref="PresenceModule"/> from any thread, and tells their subscribers of changes.</summary>
internal abstract class StorePresence
{
    private readonly PresenceModule _module;
    private readonly Subscriptions<bool> _subscriptions;

    // How often subscribers were asked for since they last were up to date; 0 if no task is calling them.
    private int _requests;

    protected StorePresence(PresenceModule module)
    {
        _module = module;
        _subscriptions = new Subscriptions<bool>(exception => Raise(new SubscriberThrew(exception)));
        module.Changed += RequestNotification;
    }

    public abstract bool IsOpen { get; }

    protected abstract ReplicaAccess Access { get; }

    public abstract void ThrowIfClosed();

    /// <summary>Reports that a peer's value cannot be read.</summary>
    public abstract void Refuse(Source peer, string detail);

    /// <inheritdoc cref="PresenceModule.Join"/>
    public int Join(PresenceValue value) => Change(() => _module.Join(value));

    /// <inheritdoc cref="PresenceModule.Set"/>
    public void Set(int number, PresenceValue? value) => Change(() =>
    {
        if (IsOpen) _module.Set(number, value);
        return true;
    });

    /// <summary>Returns the values of all slots but one of this peer.</summary>
    public ImmutableArray<ShownValue> GetValuesBesides(int number, string kind)
    {
        var (self, values) = Read(self => (self, IsOpen ? _module.GetValues() : []));
        return values.RemoveAll(shown => shown.Value.Kind != kind || (shown.Source == self && shown.Slot == number));
    }

    /// <summary>Calls a function soon, and whenever the values may have changed.</summary>
    public IDisposable Subscribe(Action changed)
    {
        var subscription = _subscriptions.Add(_ => changed(), Delivery.Captured);
        RequestNotification();
        return subscription;
    }

    /// <summary>Calls a function with the store's lock, and with its source.</summary>
    protected abstract T Read<T>(Func<Source, T> function);

    protected abstract void Raise(StoreEvent happened);

    // A pointer moves far more often than it is sent. Only the first move after a record needs a turn, which then sets the timer.
    private T Change<T>(Func<T> change)
    {
        T result = default!;
        Access.TryChange(() =>
        {
            var before = _module.Deadline;
            result = change();
            return _module.Deadline < before;
        });
        return result;
    }

    private void RequestNotification()
    {
        if (_subscriptions.IsEmpty || Interlocked.Increment(ref _requests) != 1) return;
        using (CleanContext.ForNewWork()) _ = Task.Run(Notify);
    }

    private void Notify()
    {
        int served;
        do
        {
            served = Volatile.Read(ref _requests);
            if (IsOpen) _subscriptions.Notify(true);
        }
        while (Interlocked.CompareExchange(ref _requests, 0, served) != served);
    }
}

/// <inheritdoc/>
internal sealed class StorePresence<TState>(StoreDriver<TState> driver, PresenceModule module) : StorePresence(module)
{
    public override bool IsOpen => driver.IsUsable;

    protected override ReplicaAccess Access => driver.Access;

    public override void ThrowIfClosed() => driver.ThrowIfUnusable();

    public override void Refuse(Source peer, string detail) =>
        driver.Access.Change(replica => replica.Context.Refusals.Add(peer, Refusal.Undecodable, detail));

    protected override void Raise(StoreEvent happened) => driver.Raise(happened);

    protected override T Read<T>(Func<Source, T> function) => driver.Access.Read(replica => function(replica.Self));
}
