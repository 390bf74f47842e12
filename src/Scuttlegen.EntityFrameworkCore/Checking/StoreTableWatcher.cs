using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Scuttlegen.Rooms;

/// <summary>Watches the tables of one store. It is the health check of each of them.</summary>
internal sealed class StoreTableWatcher<TState>(ProjectedTables<TState> tables, IServiceProvider services)
    : TableWatcher<TState>(tables, new RoomScopes(services, prepare: null), services), IHealthCheck
{
    private readonly ProjectedStore<TState> _store = services.GetRequiredService<ProjectedStore<TState>>();
    private readonly ProjectionService<TState> _writer = services.GetRequiredKeyedService<ProjectionService<TState>>(tables);

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Tables.FaultsAtStart.FirstOrDefault(fault => fault.Key.Name == context.Registration.Name).Value is { } fault
            ? Task.FromResult(HealthCheckResult.Degraded(fault, new InvalidOperationException(fault)))
            : _writer.CheckHealthAsync(context, cancellationToken);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new Supervisor(Time, watchdog: TimeProvider.System).RunAsync([CreateCheck()], stoppingToken);

    protected override async Task CheckAsync(CancellationToken stop)
    {
        if (await CheckOpenAsync([.. Tables.Projections.Values], stop).ConfigureAwait(false) is not []) _store.Retry();
    }
}
