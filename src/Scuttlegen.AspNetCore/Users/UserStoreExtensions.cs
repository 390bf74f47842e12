using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.AspNetCore;

/// <summary>Gives each user of a web application a store, so that users write in their own names.</summary>
public static class UserStoreExtensions
{
    /// <summary>
    /// Opens a store for each user who is signed in to a page of Blazor Server, and closes it some time after the user has left. The
    /// component <c>WithStore</c> then shows the user's store instead of the application's. The application's own store must take part:
    /// configure it with <see cref="UseUserStores"/>.
    /// </summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <param name="services">The services of the application.</param>
    /// <param name="open">Opens a store: <c>BoardStore.OpenAsync</c>.</param>
    /// <param name="configure">
    /// Sets the key and the storage of a user. Gets the user, and the options that describe the room of the application's store.
    /// </param>
    /// <param name="options">Says who has a store, and how long it stays open.</param>
    /// <exception cref="ArgumentException">The value of an option is not allowed; the message names the option.</exception>
    public static IServiceCollection AddUserStores<TStore>(
        this IServiceCollection services,
        Func<Func<StoreOptions, StoreOptions>?, CancellationToken, ValueTask<TStore>> open,
        Func<StoreUser, StoreOptions, StoreOptions> configure,
        UserStoreOptions? options = null)
        where TStore : class, IGossipStore
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(open);
        ArgumentNullException.ThrowIfNull(configure);
        options ??= new UserStoreOptions();
        options.Validate();
        services.AddSingleton(
            provider => new UserStores<TStore>(open, configure, options, provider.GetService<TimeProvider>() ?? TimeProvider.System));
        services.AddSingleton<IHostedService>(static provider => provider.GetRequiredService<UserStores<TStore>>());
        return services.Replace(ServiceDescriptor.Scoped<IStoreOpener<TStore>>(provider => new VisitorStore<TStore>(
            provider.GetRequiredService<UserStores<TStore>>(), options, provider.GetRequiredService<AuthenticationStateProvider>())));
    }

    /// <summary>
    /// Connects the application's store with those of its users. To combine that with other transports, write:
    /// <c>o.UseTransports(o => o.UseNats(url), o => o.UseUserStores&lt;BoardStore&gt;(services))</c>.
    /// </summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <param name="options">The options of the application's store.</param>
    /// <param name="services">The application's services, to which the users' stores were added.</param>
    /// <exception cref="InvalidOperationException"><see cref="AddUserStores"/> was not called.</exception>
    public static StoreOptions UseUserStores<TStore>(this StoreOptions options, IServiceProvider services)
        where TStore : class, IGossipStore
    {
        ArgumentNullException.ThrowIfNull(options);
        var users = services.GetRequiredService<UserStores<TStore>>();
        return options.UseTransport(users.ConnectApplication);
    }
}
