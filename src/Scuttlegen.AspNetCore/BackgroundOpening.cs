using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.AspNetCore;

/// <summary>Opens the stores in the last step of a host's start, when the server listens. It turns requests away until then.</summary>
internal sealed class BackgroundOpening(
    IServiceProvider services,
    IEnumerable<BackgroundOpening.Probe> probes,
    IHostApplicationLifetime lifetime,
    ILogger<BackgroundOpening> logger) : IHostedLifecycleService, IStartupFilter
{
    private volatile bool _areOpen;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => application =>
    {
        foreach (var early in services.GetRegisteredStores().Where(static registered => registered.Store is not null))
            logger.OpenedBeforeListening(early.Type.Name);

        application.Use(ServeAsync);
        next(application);
    };

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        try
        {
            await services.OpenStoresAsync(cancellationToken).ConfigureAwait(false);
            _areOpen = true;
        }
        catch (OperationCanceledException) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The application was asked to stop, which is no failure. Stopping cancels the opening.
        }
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private Task ServeAsync(HttpContext context, RequestDelegate next)
    {
        if (_areOpen || IsProbe(context.Request.Path)) return next(context);

        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        context.Response.Headers.RetryAfter = "1";
        context.Response.ContentType = "text/plain";
        return context.Response.WriteAsync("The service is starting.", context.RequestAborted);
    }

    private bool IsProbe(PathString path) => probes.Any(probe => path.StartsWithSegments(probe.Path, StringComparison.OrdinalIgnoreCase));

    /// <summary>A path that is served while the stores open.</summary>
    internal sealed record Probe(PathString Path);
}
