namespace Scuttlegen;

/// <summary>
/// Opens a registered store for code that cannot block until it is open, such as a page that shows the progress meanwhile. Registering a
/// store also registers its opener, under the same key if the store has one.
/// </summary>
/// <typeparam name="TStore">The store.</typeparam>
public interface IStoreOpener<TStore>
{
    /// <summary>
    /// Raised when the store is replaced, for example because another user has signed in. Later calls of <see cref="OpenAsync"/> return the
    /// new one. A store that the whole application shares never changes.
    /// </summary>
    event EventHandler? StoreChanged
    {
        add { }
        remove { }
    }

    /// <summary>
    /// Opens the store, or waits for it if it is being opened already. If it is open, the result is complete at once. If the last attempt
    /// has failed, this call tries again.
    /// </summary>
    /// <param name="progress">
    /// Gets the progress from 0 to 1, as <see cref="StoreOptions.OpeningProgress"/> does. The first value is the progress at the time of
    /// this call.
    /// </param>
    /// <param name="cancellationToken">Ends the wait. The store goes on opening.</param>
    /// <exception cref="NotSignedInException">The store is registered per user, and no user is signed in.</exception>
    Task<TStore> OpenAsync(IProgress<double>? progress = null, CancellationToken cancellationToken = default);
}
