using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using Scuttlegen.AspNetCore;
using Scuttlegen.Monitoring;

namespace Scuttlegen.Tool.Serving;

/// <summary>Judges a keeper with the health check that applications use for their stores, so that both follow one rule.</summary>
internal static class KeeperCheck
{
    private static readonly HealthCheckRegistration Check = Register();

    public static async Task<HealthCheckResult> RunAsync(StoreKeeper keeper, CancellationToken cancellationToken)
    {
        // The check looks for its store among the registered ones.
        using var services = new ServiceCollection().AddSingleton<IStoreLifetime>(new OpenKeeper(keeper)).BuildServiceProvider();
        var context = new HealthCheckContext { Registration = Check };
        return await Check.Factory(services).CheckHealthAsync(context, cancellationToken).ConfigureAwait(false);
    }

    private static HealthCheckRegistration Register()
    {
        using var services = new ServiceCollection().AddOptions().AddHealthChecks().AddStoreCheck<StoreKeeper>().Services
            .BuildServiceProvider();
        return services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations.Single();
    }

    private sealed class OpenKeeper(StoreKeeper keeper) : IStoreLifetime
    {
        public Task? Stopping => null;

        public Task OpenAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public RegisteredStore Describe() => new(typeof(StoreKeeper)) { Store = keeper };
    }
}
