using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen;

/// <summary>Opens the registered stores of an application, and lists them.</summary>
public static class StoreServiceProviderExtensions
{
    /// <summary>
    /// Opens all registered stores, and completes when they are open. Call this method in applications whose host starts no hosted
    /// services, such as Blazor WebAssembly and .NET MAUI, and in programs that use a container without a host. Other hosts open their
    /// stores when they start.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="cancellationToken">Ends the wait. The stores go on opening, unless the container is disposed.</param>
    /// <exception cref="OperationCanceledException">The wait was cancelled.</exception>
    public static async Task OpenStoresAsync(this IServiceProvider services, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(services);
        var openings = services.GetServices<IStoreLifetime>().Select(lifetime => lifetime.OpenAsync(cancellationToken));
        await Task.WhenAll(openings).ConfigureAwait(false);
    }

    /// <summary>
    /// Lists the registered stores, in the order of registration, and says which of them are open. Does not open any store. If a room is
    /// registered twice, its store is listed twice. If the application has replaced a registration by a singleton of its own, that
    /// singleton is resolved and listed.
    /// </summary>
    /// <param name="services">The application's services.</param>
    public static ImmutableArray<RegisteredStore> GetRegisteredStores(this IServiceProvider services)
    {
        ArgumentNullException.ThrowIfNull(services);
        return [.. services.GetServices<IStoreLifetime>().Select(static lifetime => lifetime.Describe()).OfType<RegisteredStore>()];
    }
}
