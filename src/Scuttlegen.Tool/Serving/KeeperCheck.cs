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
        var before = keeper.Health;
        var result = await Check.Factory(services).CheckHealthAsync(context, cancellationToken).ConfigureAwait(false);

        // A degraded relay answers 503. Earlier releases answered 200 if only direct frames were refused, so that is only described.
        return result.Status == HealthStatus.Degraded && (HasOnlyDirectRefusal(before) || HasOnlyDirectRefusal(keeper.Health))
            ? HealthCheckResult.Healthy(result.Description, result.Data)
            : result;
    }

    private static bool HasOnlyDirectRefusal(StoreHealth health)
    {
        var problems = health.Problems.Where(static problem => problem.Severity > ProblemSeverity.Notice).ToList();
        return problems is [{ Condition: StoreCondition.DirectFramesRefused }]
            && health.StoringFor <= new StoreCheckOptions().StoringTimeout;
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
