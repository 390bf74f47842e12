using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class RoomNameTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task An_endpoint_can_tell_bad_and_unknown_names_without_an_exception()
    {
        var host = (await _company.StartAsync("harbour")).Host;
        foreach (var bad in new[] { null, "", "Harbour", "-a", "_rooms", "a b", "../a", "harbour\0", "\ud800", new string('a', 65) })
        {
            Assert.False(host.IsValidName(bad));
            Assert.False(await host.ExistsAsync(bad, Soon));
            await Assert.ThrowsAsync<ArgumentException>(() => host.CreateAsync(bad!, Soon));
        }

        foreach (var free in new[] { "0", "mill-2_a", new string('a', 64) })
        {
            Assert.True(host.IsValidName(free));
            Assert.False(await host.ExistsAsync(free, Soon));
            await host.CreateAsync(free, Soon);
            Assert.True(await host.ExistsAsync(free, Soon));
        }

        Assert.Equal(0, host.Rooms.Count);
    }

    [Fact]
    public async Task A_host_lists_more_rooms_than_one_query_returns_in_order_and_opens_none()
    {
        await _company.StartAsync();
        Assert.Empty(await _company.Host.ListAsync(Soon).ToListAsync(Soon));
        string[] names = ["a_b", "a-b", "ab", .. Enumerable.Range(0, 260).Select(static number => $"site{number}")];
        foreach (var name in names) await _company.Host.CreateAsync(name, Soon);

        Assert.Equal(names.Order(StringComparer.Ordinal), await _company.Host.ListAsync(Soon).ToListAsync(Soon));
        Assert.Equal(0, _company.Host.Rooms.Count);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await _company.Host.ListAsync(new(true)).CountAsync(Soon));
    }
}
