using System.ComponentModel;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Runtime;

/// <summary>Registers stores for dependency injection. Called by the generated <c>Add…</c> methods.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StoreServiceCollectionExtensions
{
    /// <summary>
    /// Registers <typeparamref name="TStore"/> as a singleton. When the host starts, it opens the store. It closes the store after the
    /// hosted services have stopped. Without a host, the container closes the store. Code that resolves the store waits until the store is
    /// open. Code in a browser cannot wait: if the store is not open yet, it gets an <see cref="InvalidOperationException"/>. The store
    /// logs to the application's <see cref="ILoggerFactory"/>, unless <paramref name="configure"/> sets another.
    /// </summary>
    /// <remarks>If the service <typeparamref name="TStore"/> is later removed or replaced, nothing opens this store.</remarks>
    /// <param name="services">The services of the application.</param>
    /// <param name="serviceKey">The key under which the store is resolved; <see langword="null"/> for none.</param>
    /// <param name="configure">Returns the options of the store. Gets the application's services and the default options.</param>
    /// <param name="open">Opens the store.</param>
    public static IServiceCollection AddGossipStore<TStore>(
        this IServiceCollection services,
        object? serviceKey,
        Func<IServiceProvider, StoreOptions, StoreOptions>? configure,
        Func<Func<StoreOptions, StoreOptions>?, CancellationToken, ValueTask<TStore>> open)
        where TStore : class, IAsyncDisposable
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(open);
        return Add(services, new StoreRegistration<TStore>(
            serviceKey,
            provider =>
            {
                var options = new StoreOptions { LoggerFactory = provider.GetService<ILoggerFactory>() ?? LastResortLog.Instance };
                if (configure is null) return options;
                return configure(provider, options)
                    ?? throw new ArgumentException("The function that configures the store returned null.", nameof(configure));
            },
            (_, options, cancellationToken) => open(_ => options, cancellationToken))
        {
            HasOptions = configure is not null,
        });
    }

    /// <summary>Keeps the host from opening stores when it starts. The caller opens them, with <c>OpenStoresAsync</c>.</summary>
    public static void DeferOpening(IServiceCollection services) => services.TryAddSingleton(new DeferredOpening());

    private static IServiceCollection Add<TStore>(IServiceCollection services, StoreRegistration<TStore> registration)
        where TStore : class, IAsyncDisposable
    {
        var key = registration.ServiceKey;
        services.AddSingleton(new StoreDescriptors<TStore>(services));
        services.AddSingleton(provider => new StoreLifetime<TStore>(provider, registration, Blocking.IsPossible));
        services.AddSingleton<IHostedService>(FindLifetime);
        services.AddSingleton<IStoreLifetime>(
            provider => FindLifetime(provider) is { IsInUse: true } lifetime ? lifetime : CreateReplaced(provider));

        // If the application has registered an opener of its own, keep that.
        services.TryAddKeyedSingleton<IStoreOpener<TStore>>(
            key, (provider, _) => (IStoreOpener<TStore>?)FindResolved(provider) ?? CreateReplaced(provider));
        services.Add(registration.Descriptor = ServiceDescriptor.KeyedSingleton(key, (provider, _) => Resolve(provider)));
        return services;

        // A key names one store, also for code that asks for all services under that key.
        TStore Resolve(IServiceProvider provider) => key is not null && DescriptorsOf(provider).IsFollowed(registration)
            ? provider.GetRequiredKeyedService<TStore>(key)
            : FindLifetime(provider).Store;

        StoreLifetime<TStore> FindLifetime(IServiceProvider provider) =>
            provider.GetServices<StoreLifetime<TStore>>().First(lifetime => ReferenceEquals(lifetime.Registration, registration));

        // The lifetime of the store that the container resolves under the key; null if that is none of the generated registrations.
        StoreLifetime<TStore>? FindResolved(IServiceProvider provider)
        {
            var last = DescriptorsOf(provider).FindLast(key);
            return provider.GetServices<StoreLifetime<TStore>>().FirstOrDefault(lifetime => lifetime.Registration.Descriptor == last);
        }

        ReplacedStore<TStore> CreateReplaced(IServiceProvider provider) => new(
            provider,
            FindLifetime(provider),
            isListed: DescriptorsOf(provider).FindLast(key) is { Lifetime: ServiceLifetime.Singleton } && FindResolved(provider) is null);

        static StoreDescriptors<TStore> DescriptorsOf(IServiceProvider provider) => provider.GetRequiredService<StoreDescriptors<TStore>>();
    }
}
