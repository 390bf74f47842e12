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
}
