using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Runtime;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>A registered store whose first attempt to open fails.</summary>
public sealed class FailedOpeningTests
{
    private readonly TaskCompletionSource _mayOpen = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _attempts;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("opener", 1)]
    [InlineData("opener", 2)]
    [InlineData("resolving", 1)]
    [InlineData("all stores", 2)]
    public async Task The_next_caller_tries_again(string way, int registrations)
    {
        var services = new ServiceCollection().AddLogging();
        for (var i = 0; i < registrations; i++) services.AddGossipStore(null, null, OpenAsync);
        services.AddHealthChecks().AddStoreCheck<NotesStore>();
        await using var provider = services.BuildServiceProvider();
        var health = provider.GetRequiredService<HealthCheckService>();
        var failing = provider.OpenStoresAsync(Cancel);
        _mayOpen.SetResult();
        await Assert.ThrowsAsync<IOException>(() => failing);
        Assert.Equal(HealthStatus.Unhealthy, (await health.CheckHealthAsync(Cancel)).Status);

        await (way switch
        {
            "opener" => provider.GetRequiredService<IStoreOpener<NotesStore>>().OpenAsync(null, Cancel),
            "resolving" => Task.FromResult(provider.GetRequiredService<NotesStore>()),
            _ => provider.OpenStoresAsync(Cancel),
        });
        Assert.Equal((HealthStatus.Healthy, 2), ((await health.CheckHealthAsync(Cancel)).Status, _attempts));
    }

    [Fact]
    public async Task Callers_share_an_attempt_even_if_the_first_one_gives_up()
    {
        await using var provider = new ServiceCollection().AddGossipStore(null, null, OpenAsync).BuildServiceProvider();
        var opener = provider.GetRequiredService<IStoreOpener<NotesStore>>();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => opener.OpenAsync(null, new CancellationToken(canceled: true)));
        Task<NotesStore>[] waiting = [opener.OpenAsync(null, Cancel), opener.OpenAsync(null, Cancel)];
        _mayOpen.SetResult();
        foreach (var caller in waiting) await Assert.ThrowsAsync<IOException>(() => caller);

        Assert.Single((await Task.WhenAll(opener.OpenAsync(null, Cancel), opener.OpenAsync(null, Cancel))).Distinct());
        Assert.Equal(2, _attempts);
    }

    [Fact]
    public async Task The_store_of_a_user_is_tried_again()
    {
        var services = new ServiceCollection()
            .AddNotesStore(static (provider, o) => o.AllowUnsigned().UseUserStores<NotesStore>(provider))
            .AddUserStores(OpenAsync, static (_, o) => o);
        await using var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        var users = provider.GetRequiredService<UserStores<NotesStore>>();
        var failing = users.OpenAsync("ann", cancellationToken: Cancel);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => users.OpenAsync("ann", null, new CancellationToken(canceled: true)));
        _mayOpen.SetResult();
        await Assert.ThrowsAsync<IOException>(() => failing);

        using var lease = await users.OpenAsync("ann", cancellationToken: Cancel);
        Assert.Equal(2, _attempts);
    }

    private async ValueTask<NotesStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure, CancellationToken cancellationToken)
    {
        await _mayOpen.Task.WaitAsync(cancellationToken);
        if (Interlocked.Increment(ref _attempts) == 1) throw new IOException("Another process has the log open.");
        return await NotesStore.OpenAsync(configure, cancellationToken);
    }
}
