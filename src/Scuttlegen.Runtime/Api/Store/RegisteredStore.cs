namespace Scuttlegen;

/// <summary>
/// The status of a store that is registered for dependency injection: it is not open yet, could not be opened, or is open. It is the status
/// at the moment when <see cref="StoreServiceProviderExtensions.GetRegisteredStores"/> was called.
/// </summary>
public sealed record RegisteredStore
{
    internal RegisteredStore(Type type) => Type = type;

    /// <summary>The type of the store.</summary>
    public Type Type { get; }

    /// <summary>The key under which the store is registered; <see langword="null"/> if it has none.</summary>
    public object? ServiceKey { get; internal init; }

    /// <summary>The room (<see cref="StoreOptions.Room"/>); <see langword="null"/> before the store is first needed.</summary>
    public string? Room { get; internal init; }

    /// <summary>How much of the stored log has been applied, from 0 to 1, while the store is being opened.</summary>
    public double OpeningProgress { get; internal init; }

    /// <summary>Why the last attempt to open the store failed; <see langword="null"/> if none has failed, or the store is open.</summary>
    public Exception? Failure { get; internal init; }

    /// <summary>The store; <see langword="null"/> if it is not open.</summary>
    public IGossipStore? Store { get; internal init; }
}
