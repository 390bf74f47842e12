using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;

namespace OrderDesk.Tests;

public sealed class CatalogueTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task All_20000_products_follow_a_repricing_at_once_and_are_searchable_offline()
    {
        _company.Products = 20_000;
        var tablet = _company.Connect("north");
        var catalogue = await OpenCatalogueAsync(tablet);
        var before = SumOf(catalogue.State);
        var after = await _company.QueryAsync(db => db.Articles.SumAsync(article => article.NextPrice!.Value, Soon));
        var seen = new ConcurrentQueue<decimal>([before]);
        using (catalogue.Subscribe(state => seen.Enqueue(SumOf(state)), Delivery.Immediate))
        {
            await _company.SendAsync(HttpMethod.Post, "night");
            await Eventually.Holds(() => seen.Contains(after));
        }

        Assert.Equal([before, after], seen.Distinct());
        await _company.SendAsync(HttpMethod.Put, "products/10001/price?to=7.5");
        await Eventually.Holds(() => catalogue.State.Products[10_001].Price == 7.5m);
        tablet.IsOnline = false;
        await tablet.RestartAsync();

        catalogue = await OpenCatalogueAsync(tablet);
        Assert.Equal(20_000, catalogue.State.Products.Count);
        Assert.Equal(25, catalogue.State.Search("BRASS hex m8").Count());
        Assert.Equal([new Product(10_001, "Hex bolts M8 x 20, zinc-plated", 7.5m)], catalogue.State.Search("10001"));

        static decimal SumOf(Catalogue state) => state.Products.Sum(product => product.Price);
    }

    [Fact]
    public async Task Cost_and_internal_notes_never_reach_a_rep()
    {
        var tablet = _company.Connect("north");
        var catalogue = await OpenCatalogueAsync(tablet);
        await OpenAsync(tablet);
        Assert.Equal(new(10_001, "Hex bolts M8 x 20, zinc-plated", 4.90m), catalogue.State.Products[10_001]);
        await tablet.RestartAsync();

        Assert.True(Holds(tablet.Folder, "Harbour Boatyard"));
        Assert.False(Holds(tablet.Folder, "Pays late"));
        var customers = new Uri("/api/customers", UriKind.Relative);
        Assert.Contains("Pays late", await _company.Api.GetStringAsync(customers, Soon), StringComparison.Ordinal);
        await Assert.ThrowsAsync<HttpRequestException>(() => tablet.Http.GetStringAsync(customers, Soon));
    }

    private static async Task<CatalogueStore> OpenCatalogueAsync(TestDevice<CustomerStore> device)
    {
        var store = (await Desk.Of(device.Rooms).Catalogues.OpenAsync(Catalogue.Room, Soon)).Store;
        await Eventually.Holds(() => !store.State.Products.IsEmpty);
        return store;
    }
}
