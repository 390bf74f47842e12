using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen;

/// <summary>
/// Stands for a registration that was removed or replaced, and never opens its store. If the application has registered a store of its own
/// instead, such as an instance, then openers, health checks and the inspector get that one.
/// </summary>
/// <param name="provider">The container.</param>
/// <param name="replaced">The lifetime of the replaced registration.</param>
/// <param name="isListed">Whether the replacement is a singleton of the application's own, which no other registration lists.</param>
internal sealed class ReplacedStore<TStore>(IServiceProvider provider, StoreLifetime<TStore> replaced, bool isListed)
    : IStoreLifetime, IStoreOpener<TStore>
    where TStore : class, IAsyncDisposable
{
    public Task? Stopping => replaced.Stopping;

    private object? ServiceKey => replaced.Registration.ServiceKey;

    public Task OpenAsync(CancellationToken cancellationToken) => isListed ? OpenAsync(null, cancellationToken) : Task.CompletedTask;

    public Task<TStore> OpenAsync(IProgress<double>? progress, CancellationToken cancellationToken)
    {
        try
        {
            return Task.FromResult(provider.GetRequiredKeyedService<TStore>(ServiceKey));
        }
        catch (Exception exception)
        {
            return Task.FromException<TStore>(exception);
        }
    }

    public RegisteredStore? Describe()
    {
        if (!isListed) return null;
        var resolved = OpenAsync(null, CancellationToken.None);
        return new RegisteredStore(typeof(TStore))
        {
            ServiceKey = ServiceKey,
            Failure = resolved.Exception?.InnerException,
            Store = resolved.IsCompletedSuccessfully ? (IGossipStore)resolved.Result : null,
        };
    }
}
