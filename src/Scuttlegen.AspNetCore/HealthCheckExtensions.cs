using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Scuttlegen.AspNetCore;

/// <summary>Adds stores to the health checks of an application.</summary>
public static class HealthCheckExtensions
{
    /// <summary>
    /// Checks a registered store. It is reported as unhealthy while it is being opened, if it could not be opened, if it has stopped, and
    /// if its state no longer follows the log. It is degraded if it has another of the <see cref="StoreHealth.Problems"/>, if its storage
    /// hangs, or if too few other peers are present. Being offline counts only with <see cref="StoreCheckOptions.SyncTimeout"/>. If several
    /// rooms are registered, the worst one counts.
    /// </summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <param name="builder">The application's health checks.</param>
    /// <param name="name">The name of the check. Default <see langword="null"/>: that of the store's type.</param>
    /// <param name="serviceKey">The key under which the store is registered. Default <see langword="null"/>: none.</param>
    /// <param name="failureStatus">
    /// The status that is reported if the store has failed. Default <see langword="null"/>: <see cref="HealthStatus.Unhealthy"/>.
    /// </param>
    /// <param name="tags">Tags by which endpoints choose their checks.</param>
    /// <param name="options">Says when a store is degraded.</param>
    /// <exception cref="ArgumentOutOfRangeException">An option is out of range.</exception>
    public static IHealthChecksBuilder AddStoreCheck<TStore>(
        this IHealthChecksBuilder builder,
        string? name = null,
        object? serviceKey = null,
        HealthStatus? failureStatus = null,
        IEnumerable<string>? tags = null,
        StoreCheckOptions? options = null)
        where TStore : class, IGossipStore
    {
        ArgumentNullException.ThrowIfNull(builder);
        options ??= new StoreCheckOptions();
        ArgumentOutOfRangeException.ThrowIfNegative(options.MinPeers);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(options.StoringTimeout, TimeSpan.Zero);
        if (options.SyncTimeout is { } syncTimeout) ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(syncTimeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.ArchiveGracePeriod, TimeSpan.Zero);
        if (options.RestoreTimeout is { } restoreTimeout) ArgumentOutOfRangeException.ThrowIfLessThan(restoreTimeout, TimeSpan.Zero);
        return builder.Add(new HealthCheckRegistration(
            name ?? typeof(TStore).Name,
            services => new StoreHealthCheck(services, typeof(TStore), serviceKey, options),
            failureStatus,
            tags));
    }
}
