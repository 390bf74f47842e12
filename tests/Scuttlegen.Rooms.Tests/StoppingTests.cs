using Microsoft.Extensions.Logging;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class StoppingTests
{
    [Fact]
    public async Task A_host_that_stops_gives_up_folding_and_the_room_opens_the_next_time()
    {
        await using var company = await new Company().StartAsync("site");
        Assert.Null(await company.Host.DispatchAsync("site", new Found("a crack"), Soon));
        await company.StopAsync();

        // The host stops during the first step of the fold.
        var stopped = new TaskCompletionSource<Task>();
        var stopping = new Reports(() => stopped.TrySetResult(company.Host.Rooms.StopAsync()));
        company.ConfigureRooms = options => options with { OpeningProgress = stopping };
        await company.StartAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => company.Host.ReadAsync("site", Soon));
        await await stopped.Task;
        await company.StopAsync();

        company.ConfigureRooms = static options => options;
        await company.StartAsync();
        Assert.Single((await company.Host.ReadAsync("site", Soon)).Findings);
        Assert.DoesNotContain(company.Log.Entries, static entry => entry.Level >= LogLevel.Warning);
    }

    private sealed class Reports(Action reported) : IProgress<double>
    {
        public void Report(double value) => reported();
    }
}
