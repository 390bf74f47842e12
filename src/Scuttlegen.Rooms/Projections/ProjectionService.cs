using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Runs one projection of a <see cref="ProjectedStore{TState}"/> while the application runs, and reports its progress.</summary>
internal sealed class ProjectionService<TState>(string name, IRoomProjection<TState> projection, IServiceProvider services)
    : BackgroundService, IHealthCheck
{
    private const string Behind = "The table is behind the log.";

    // One store cannot flood a database with attempts, as many rooms can.
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StuckAfter = new RoomHostOptions().StuckAfter;

    private readonly ProjectedStore<TState> _store = services.GetRequiredService<ProjectedStore<TState>>();
    private readonly ILogger _logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");
    private readonly RoomScopes _scopes = new(services, prepare: null);
    private volatile Opening? _opening;

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(Check());

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken).ConfigureAwait(false);
        await _scopes.DrainAsync(TimeProvider.System, cancellationToken).ConfigureAwait(false);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _store.RetryAsked += () => _opening?.Runner.Retry(patience: TimeSpan.MaxValue);
        if (!_store.HasOpened) _logger.TableNotWritten(NoStore(), name);
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var log = await _store.WhenOpenedAsync(after: _opening?.Log, stoppingToken).ConfigureAwait(false);
                var consumer = new ProjectionConsumer<TState>(log, number: 0, () => projection, _scopes, room: "", LongestPause)
                {
                    LogFailure = failure => _logger.TableNotWritten(failure, name),
                    Identity = log.StoreId.ToBytes(),
                };
                _opening = new Opening(log, consumer, new ConsumerRunner<TState>(log, [consumer], earlier: []));
                await _opening.Runner.RunAsync(stoppingToken).ConfigureAwait(false);
            }
            catch (Exception ended) when (ended is StoreFaultedException or ObjectDisposedException or OperationCanceledException)
            {
                // The store has logged why it stopped. The next opening writes what is missing.
                if (_opening is { } opening) _opening = opening with { Ended = ended };
            }
        }
    }

    private static InvalidOperationException NoStore() =>
        new($"No store feeds this table. Call UseProjections<{typeof(TState).Name}> in its options.");

    private HealthCheckResult Check()
    {
        if (!_store.HasOpened) return HealthCheckResult.Degraded(Behind, NoStore());
        var opening = _opening;
        if (opening?.Log.Obstacle is { } obstacle) return HealthCheckResult.Degraded($"The table is left as it is. {obstacle}");
        if ((opening?.Ended ?? opening?.Runner.Failure) is { } failure) return HealthCheckResult.Degraded(Behind, failure);
        if (opening?.Consumer.BehindSince is { } since && opening.Log.Time.GetUtcNow() - since >= StuckAfter)
            return HealthCheckResult.Degraded($"{Behind} A write has been running since {since:u}.");
        return HealthCheckResult.Healthy(opening?.Consumer.WrittenUpdates is { } updates
            ? $"The table follows the log. Updates: {updates}."
            : "The table is being read.");
    }

    private sealed record Opening(FinalLog<TState> Log, ProjectionConsumer<TState> Consumer, ConsumerRunner<TState> Runner)
    {
        public Exception? Ended { get; init; }
    }
}
