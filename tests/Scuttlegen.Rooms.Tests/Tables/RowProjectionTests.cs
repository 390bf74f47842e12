using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Scuttlegen.Tables;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Tables;

/// <summary>A table of a state, projected row by row.</summary>
public sealed class RowProjectionTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact, Slow]
    public async Task Only_changed_rows_are_mapped()
    {
        var mapped = 0;
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddRackStore(static (services, o) => o.UseProjections<Rack>(services));
        builder.Services.AddDbContext<Shop>(o => o.UseSqlite($"Data Source={Path.Combine(_folder, "shop.db")};Pooling=false"));
        builder.Services.AddRowProjection("shelves", static (Shop shop) => shop.Set<Shelf>(), static (Rack rack) => rack.Slots, slot =>
        {
            mapped++;
            return slot.Place < 0 ? null : new Shelf(slot.Id, slot.Place);
        });
        using var application = builder.Build();
        var shop = application.Services.GetRequiredService<Shop>();
        await shop.Database.EnsureCreatedAsync(Soon);
        await application.StartAsync(Soon);
        var store = application.Services.GetRequiredService<RackStore>();

        store.Dispatch(Enumerable.Range(1, 100).Select(static id => new Slot(id, id).PrepareAdd()));
        await Waiting.UntilAsync(async () => await shop.Set<Shelf>().CountAsync() == 100);
        store.Dispatch(new Slot(1, 1).PreparePatch(new(1, 500)), new Slot(2, 2).PreparePatch(new(2, -1)), new Slot(3, 3).PrepareRemove());
        await Waiting.UntilAsync(async () => await shop.Set<Shelf>().CountAsync() == 98);
        Assert.Equal(500, await shop.Set<Shelf>().MaxAsync(static shelf => shelf.Place, Soon));
        Assert.Equal(105, mapped);
        await application.StopAsync(Soon);
    }
}

[Row]
internal sealed partial record Slot(int Id, int Place);

internal sealed record Rack([EditedBy(AccessRole.Writer)] Table<int, Slot> Slots);

[GossipStore(typeof(Rack))]
internal sealed partial class RackStore;
