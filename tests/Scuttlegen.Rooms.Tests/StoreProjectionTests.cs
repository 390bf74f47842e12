using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A projection of one store that is in no host of rooms.</summary>
public sealed class StoreProjectionTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_table_follows_a_log_that_was_cut_meanwhile()
    {
        await RunAsync(feedsTable: true, async services =>
        {
            var store = services.GetRequiredService<WallStore>();
            foreach (var letter in "abc") store.Dispatch(new Scribbled($"{letter}"));
            await SaysAsync(services, "Updates: 3.");
        });
        await using (var store = await WallStore.OpenAsync(Keep, Soon))
        {
            store.Dispatch(new Scribbled("d"));
            Assert.NotNull(await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        }

        await RunAsync(feedsTable: true, async services =>
        {
            await SaysAsync(services, "Updates: 4.");
            Assert.Equal("abcd", (await services.GetRequiredService<Office>().Findings.SingleAsync(Soon)).Text);
        });
    }

    [Fact]
    public Task The_health_check_says_that_no_store_feeds_the_table() =>
        RunAsync(feedsTable: false, static services => SaysAsync(services, "Call UseProjections<Wall>"));

    private static Task SaysAsync(IServiceProvider services, string part) => Waiting.UntilAsync(async () =>
    {
        var entry = (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["table"];
        return $"{entry.Description} {entry.Exception?.Message}".Contains(part, StringComparison.Ordinal);
    });

    private StoreOptions Keep(StoreOptions options) => options.AllowUnsigned().UseSqlite(Path.Combine(_folder, "wall.db"));

    private async Task RunAsync(bool feedsTable, Func<IServiceProvider, Task> test)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddWallStore((services, o) => feedsTable ? Keep(o).UseProjections<Wall>(services) : Keep(o));
        builder.Services.AddDbContext<Office>(o => o.UseSqlite($"Data Source={Path.Combine(_folder, "office.db")};Pooling=false"));
        builder.Services.AddProjection(
            "table",
            static (Office office) => office.Findings,
            static (Wall wall) => new[] { new FindingRow("any room", wall.Text, "", 0) },
            static (office, cancellationToken) => office.Database.EnsureCreatedAsync(cancellationToken));
        using var application = builder.Build();
        await application.StartAsync(Soon);
        await test(application.Services);
        await application.StopAsync(Soon);
    }
}
