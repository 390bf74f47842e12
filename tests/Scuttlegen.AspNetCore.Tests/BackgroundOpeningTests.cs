using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>A web application whose store takes as long to open as the test wants.</summary>
public sealed class BackgroundOpeningTests : IDisposable
{
    private readonly TaskCompletionSource _hasBegun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _mayOpen = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly LogRecorder _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Only_probes_are_served_until_the_store_is_open()
    {
        await using var app = Build();
        var starting = app.StartAsync(Cancel);
        await _hasBegun.Task;
        using var client = app.GetTestClient();
        Assert.Equal("0.4", await client.GetStringAsync("/Ready", Cancel));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await client.GetAsync("/ready-notes", Cancel)).StatusCode);

        _mayOpen.SetResult();
        await starting;
        Assert.Equal("0", await client.GetStringAsync("/ready-notes", Cancel));
        Assert.Equal(0, _log.Count(LogLevel.Warning, "IStoreOpener"));
    }

    [Fact]
    public async Task A_failed_opening_ends_the_application()
    {
        await using var app = Build();
        _mayOpen.SetException(new IOException("The disk is broken."));
        await Assert.ThrowsAsync<IOException>(() => app.RunAsync(Cancel));
    }

    [Fact]
    public async Task A_stop_during_the_opening_is_no_failure()
    {
        await using var app = Build();
        var running = app.RunAsync(Cancel);
        await _hasBegun.Task;
        app.Lifetime.StopApplication();
        await running;
        Assert.Empty(_log.From(LogLevel.Error));
    }

    [Fact]
    public async Task A_store_that_is_resolved_before_the_start_is_reported()
    {
        await using var app = Build();
        _mayOpen.SetResult();
        app.Services.GetRequiredService<NotesStore>();
        await app.StartAsync(Cancel);
        Assert.Equal(1, _log.Count(LogLevel.Warning, "IStoreOpener"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("ready")]
    public void A_probe_needs_a_path(string probe) =>
        Assert.Throws<ArgumentException>(() => new ServiceCollection().OpenStoresInBackground(probe));

    private WebApplication Build()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseTestServer();
        builder.Services.AddSingleton<ILoggerFactory>(_log).OpenStoresInBackground("/ready/").AddGossipStore(null, null, OpenAsync);
        var app = builder.Build();
        app.MapGet("/ready", () => app.Services.GetRegisteredStores()[0].OpeningProgress);
        app.MapGet("/ready-notes", static (NotesStore store) => store.State.Texts.Count);
        return app;
    }

    private async ValueTask<NotesStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure, CancellationToken cancellationToken)
    {
        configure!(new StoreOptions()).OpeningProgress!.Report(0.4);
        _hasBegun.SetResult();
        await _mayOpen.Task.WaitAsync(cancellationToken);
        return await NotesStore.OpenAsync(configure, cancellationToken);
    }
}
