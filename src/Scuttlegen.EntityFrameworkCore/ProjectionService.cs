using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>Writes the newest state of one store into one table while the application runs, and reports whether that works.</summary>
internal sealed class ProjectionService<TState>(string name, IRoomProjection<TState> projection, IServiceProvider services)
    : BackgroundService, IHealthCheck
{
    // A database does not report that it is back, so only another attempt can tell.
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly ProjectedStore<TState> _store = services.GetRequiredService<ProjectedStore<TState>>();
    private readonly TimeProvider _time = services.GetService<TimeProvider>() ?? TimeProvider.System;
    private readonly ILogger _logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");
    private volatile Exception? _failure;

    // The number of updates behind the rows; -1 while that is not known.
    private long _written = -1;

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult((_failure, Volatile.Read(ref _written)) switch
        {
            ({ } failure, _) => HealthCheckResult.Degraded("The table is behind the log.", failure),
            (_, < 0) => HealthCheckResult.Healthy("The table is being read."),
            (_, var updates) => HealthCheckResult.Healthy($"The table follows the log. Updates: {updates}."),
        });

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (true)
            {
                if (!await TryWriteAsync(stoppingToken).ConfigureAwait(false))
                    await Task.Delay(RetryDelay, _time, stoppingToken).ConfigureAwait(false);
            }
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // Databases report a cancelled call in different ways. The next start writes what is missing.
        }
    }

    private async Task<bool> TryWriteAsync(CancellationToken stop)
    {
        try
        {
            var (state, updates) = await _store.ReadAsync(_written, stop).ConfigureAwait(false);
            var scope = services.CreateAsyncScope();
            await using (scope.ConfigureAwait(false))
                await projection.WriteAsync(state, updates, isResumed: false, scope.ServiceProvider, stop).ConfigureAwait(false);
            Volatile.Write(ref _written, updates);
            _failure = null;
            return true;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            if (_failure?.Message != failure.Message) _logger.TableNotWritten(failure, name);
            _failure = failure;
            Volatile.Write(ref _written, -1);
            return false;
        }
    }
}

/// <summary>The messages of this package. Operators filter by their ids, so an id never changes.</summary>
internal static partial class ProjectionLog
{
    [LoggerMessage(4151, LogLevel.Error, "The projection '{Name}' has failed. It is tried again.")]
    public static partial void TableNotWritten(this ILogger logger, Exception exception, string name);
}
