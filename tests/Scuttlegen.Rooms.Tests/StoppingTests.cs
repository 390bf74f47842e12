using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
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

    [Fact]
    public async Task A_host_that_has_stopped_has_closed_its_files_before_it_is_disposed()
    {
        await using var company = await new Company().StartAsync("site");
        Assert.Null(await company.Host.DispatchAsync("site", new Found("a crack"), Soon));
        Assert.Contains("rooms.db-wal", JournalsOf(company));

        await company.Services.GetRequiredService<IHost>().StopAsync(Soon);

        Assert.Empty(JournalsOf(company));
        await using var successor = await new Company(company.Folder).StartAsync();
        Assert.Single((await successor.Host.ReadAsync("site", Soon)).Findings);
    }

    [Fact]
    public async Task A_host_that_has_stopped_still_lists_and_creates_rooms_and_leaves_no_file_open()
    {
        await using var company = await new Company().StartAsync("site");
        await company.Services.GetRequiredService<IHost>().StopAsync(Soon);

        Assert.True(await company.Host.CreateAsync("yard", Soon));

        Assert.Equal(["site", "yard"], await company.Host.ListAsync(Soon).ToListAsync(Soon));
        Assert.Empty(JournalsOf(company));
    }

    /// <summary>The thread of <c>app.Run()</c> may stop and dispose the application while a test host is still stopping it.</summary>
    [Fact]
    public async Task A_host_that_is_disposed_can_be_stopped_again()
    {
        await using var company = await new Company().StartAsync("site");
        var service = company.Services.GetServices<IHostedService>().OfType<HostService<Site>>().Single();
        await company.StopAsync();

        await service.StopAsync(Soon);
        await service.StoppedAsync(Soon);

        Assert.Empty(JournalsOf(company));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_host_that_stops_waits_a_while_for_a_cancelled_call(bool hangs)
    {
        var (called, call, watchdog) = (new TaskCompletionSource(), new TaskCompletionSource(), new Watchdog());
        await using var company = new Company();
        company.Configure = (rooms, _) => rooms.OnConfirmed<Found>("mail", _ =>
        {
            called.SetResult();
            return call.Task;
        });
        await company.StartAsync("site");
        Assert.Null(await company.Host.DispatchAsync("site", new Found("a crack"), Soon));
        await called.Task.WaitAsync(Soon);
        company.Host.Parts.Settings.Watchdog = watchdog;

        var stopping = company.Services.GetRequiredService<IHost>().StopAsync(Soon);
        await Task.WhenAny(stopping, watchdog.Started.Task);
        Assert.False(stopping.IsCompleted);

        if (hangs) watchdog.Advance(TimeSpan.FromSeconds(10));
        else call.SetResult();
        await stopping;
        call.TrySetResult();
    }

    /// <summary>SQLite deletes the journal of a file when it closes the file.</summary>
    private static IEnumerable<string?> JournalsOf(Company company) =>
        Directory.GetFiles(company.Folder, "*-wal", SearchOption.AllDirectories).Select(Path.GetFileName);

    private sealed class Watchdog : FakeTimeProvider
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Started.TrySetResult();
            return timer;
        }
    }

    private sealed class Reports(Action reported) : IProgress<double>
    {
        public void Report(double value) => reported();
    }
}
