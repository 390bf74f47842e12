using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class ProjectionLoopTests
{
    [Fact]
    public async Task Resuming_ends_the_pause_after_a_failure()
    {
        // The clock stands still, so no pause ends by itself.
        await using var company = new Company();
        company.Configure = static (_, services) => services.AddSingleton<TimeProvider>(new FakeTimeProvider());
        await company.StartAsync();
        var loop = new ProjectionLoop<Site>(company.Host.Parts, "harbour", new NeedsResuming());
        using var stop = new CancellationTokenSource();
        var running = loop.RunAsync(stop.Token);
        loop.Offer(Site.Initial, updates: 0);
        await Waiting.UntilAsync(() => loop.Failure is not null);
        loop.Resume();
        await Waiting.UntilAsync(() => loop.IsDone);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running.WaitAsync(Soon));
    }

    private sealed class NeedsResuming : IRoomProjection<Site>
    {
        public Task WriteAsync(Site state, long updates, bool isResumed, IServiceProvider services, CancellationToken cancellationToken) =>
            isResumed ? Task.CompletedTask : throw new InvalidOperationException("The room has lost updates.");
    }
}
