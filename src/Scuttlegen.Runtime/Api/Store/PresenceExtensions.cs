namespace Scuttlegen.Sync;

/// <summary>Gives stores presence: who is here now, and what each is doing.</summary>
/// <remarks>This is an extension, so that it never conflicts with the members of an application's store class.</remarks>
public static class PresenceExtensions
{
    /// <summary>
    /// Shows a value to the other peers of the room until the result is disposed, and lets this peer see their values of the same type.
    /// Values are signed and encrypted as updates are, but never stored. A store may have 256 slots, for example one for each of its users.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <param name="value">The first value.</param>
    /// <typeparam name="T">A type marked <see cref="PresenceAttribute"/>.</typeparam>
    /// <exception cref="ArgumentException">
    /// The store is not a generated one. Or the value is <see langword="null"/>, cannot be encoded, or takes more than 1 KiB.
    /// </exception>
    /// <exception cref="InvalidOperationException">The store has 256 slots already.</exception>
    /// <exception cref="ObjectDisposedException">The store is disposed.</exception>
    /// <exception cref="StoreFaultedException">The store has stopped.</exception>
    public static PresenceSlot<T> Join<T>(this IGossipStore store, T value)
        where T : IGossipAction<T>
    {
        ArgumentNullException.ThrowIfNull(store);
        var presence = (store as ISyncedStore)?.Presence
            ?? throw new ArgumentException("Only generated stores have presence.", nameof(store));
        presence.ThrowIfClosed();
        return new PresenceSlot<T>(presence, value);
    }
}
