using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class FatalUpdateTests(PostgreSqlServer server)
{
    [Theory]
    [Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_update_that_kills_the_host_is_rejected_and_no_other_is(bool inPostgres)
    {
        await using var company = new Company { Database = inPostgres ? await server.CreateDatabaseAsync() : null };
        await company.StartAsync("harbour", "mill");
        await using var ann = company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await using var mill = await ann.OpenAsync("mill", Soon);
        await company.StopAsync();

        var before = harbour.Store.DecideAsync(new Found("rust"));
        var fatal = harbour.Store.DecideAsync(new Dropped(KilledHost.Fatal));
        var after = harbour.Store.DecideAsync(new Found("leak"));
        var all = Task.WhenAll(before, after, KeepWritingAsync());
        var starts = 0;
        for (; !all.IsCompleted && starts < 6; starts++)
        {
            using var host = KilledHost.Start(company);
            await Task.WhenAny(all, host.WaitForExitAsync(Soon));
            host.Kill();
            await host.WaitForExitAsync(Soon);
        }

        Assert.Equal(4, starts);
        Assert.All(await all, Assert.Null);
        Assert.Contains("died twice", (await fatal)!.Message, StringComparison.Ordinal);

        async Task<UnappliedCause?> KeepWritingAsync()
        {
            UnappliedCause? cause = null;
            while (!fatal.IsCompleted && cause is null) cause = await mill.Store.DecideAsync(new Dropped("dust"));
            return cause;
        }
    }

    [Fact]
    public async Task A_room_that_was_closed_is_not_on_probation()
    {
        await using var company = new Company();
        for (var start = 0; start < 2; start++)
        {
            await company.StartAsync("harbour");
            await company.Host.ReadAsync("harbour", Soon);
            await company.StopAsync();
        }

        Assert.Equal(0, company.Log.Count(Microsoft.Extensions.Logging.LogLevel.Information, "was not closed"));
    }
}
