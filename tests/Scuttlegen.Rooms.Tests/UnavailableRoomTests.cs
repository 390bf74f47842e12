using Scuttlegen.Encryption;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class UnavailableRoomTests
{
    [Fact]
    public async Task A_first_opening_says_why_the_host_cannot_serve_it()
    {
        await Task.WhenAll(
            FailsAsync("cannot check what the user may do", static company =>
                Task.FromResult(company.Access[("ann", "mill")] = static () => throw new FormatException("secret"))),
            FailsAsync("too many rooms", static company => company.Host.Rooms.UseAsync("dock", isVisit: true, Soon)),
            FailsAsync("room's storage", static company => Task.FromResult(Directory.CreateDirectory(company.PathOf("mill")))),
            FailsAsync("host's storage", static company => company.Host.Parts.Database.ExecuteAsync("PRAGMA query_only = ON")));

        static async Task FailsAsync(string reason, Func<Company, Task> damage)
        {
            await using var company = new Company { Configure = static (rooms, _) => rooms.Configure(o => o with { MaxOpenRooms = 1 }) };
            await damage(await company.StartAsync("mill", "dock"));
            await using var ann = company.Device("ann-laptop");
            var failure = await Assert.ThrowsAsync<TransportUnavailableException>(() => ann.OpenAsync("mill", Soon));
            Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
            Assert.DoesNotContain("secret", failure.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_host_that_lacks_a_writers_room_key_says_so_until_it_has_it()
    {
        var key = RoomKey.Create();
        await using var company = new Company { ConfigureDevices = options => options.UseRoomKey(key) };
        await company.StartAsync("mill");
        await using var ann = company.Device("ann-laptop");
        var store = (await ann.OpenAsync("mill", Soon)).Store;
        await store.Sync.WhenFirstSyncedAsync(Soon);
        var verdict = store.DecideAsync(new Found("rust"));
        await company.HealthSaysAsync("lacks their room key");

        await company.StopAsync();
        company.ConfigureRooms = company.ConfigureDevices;
        await company.StartAsync();
        Assert.Null(await verdict);
        await company.HealthSaysAsync("Healthy");
    }
}
