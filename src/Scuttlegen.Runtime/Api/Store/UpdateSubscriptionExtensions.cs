namespace Scuttlegen.Sync;

/// <summary>Notifies an application of the updates that others write, for toasts and sounds.</summary>
/// <remarks>This is an extension, so that it never conflicts with the members of an application's store class.</remarks>
public static class UpdateSubscriptionExtensions
{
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
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public static IDisposable SubscribeToUpdates<TState>(this Store<TState> store, Action<Update> subscriber)
    {
        ArgumentNullException.ThrowIfNull(store);
        ArgumentNullException.ThrowIfNull(subscriber);
        return new UpdateSubscription<TState>(store.Driver, store.StoreSync, subscriber);
    }
}
