using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Scuttlegen.Runtime;

namespace Scuttlegen.AspNetCore;

/// <summary>Lets a web application answer probes while its stores open.</summary>
public static class BackgroundOpeningExtensions
{
    /// <summary>
    /// Opens the registered stores after the server has begun to listen. Until all are open, requests get the status 503, except those for
    /// the given paths. The host's start still completes only when the stores are open, and fails if one cannot be opened.
    /// </summary>
    /// <param name="services">The services of the application.</param>
    /// <param name="probes">
    /// The paths that are served meanwhile, with all paths below them, such as <c>/health</c>. Their endpoints must not resolve a store,
    /// because that waits for it. They can use health checks and <c>GetRegisteredStores</c>.
    /// </param>
    /// <exception cref="ArgumentException">A path does not begin with a slash, or is the root.</exception>
    public static IServiceCollection OpenStoresInBackground(this IServiceCollection services, params string[] probes)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(probes);
        foreach (var probe in probes)
        {
            if (probe?.TrimEnd('/') is not ['/', ..] path)
                throw new ArgumentException($"A probe needs a path such as '/health', not '{probe}'.", nameof(probes));
            services.AddSingleton(new BackgroundOpening.Probe(new PathString(path)));
        }

        StoreServiceCollectionExtensions.DeferOpening(services);
        services.TryAddSingleton<BackgroundOpening>();
        services.AddHostedService(Resolve);
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, BackgroundOpening>(Resolve));
        return services;

        static BackgroundOpening Resolve(IServiceProvider provider) => provider.GetRequiredService<BackgroundOpening>();
    }
}
