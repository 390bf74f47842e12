using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>The work of finding a save's rooms grows no faster than the save.</summary>
public sealed class CompositeKeyTests(PostgreSqlServer postgres) : IDisposable
{
    private const int MostUsesPerRow = 100;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Saves_of_one_tenant_compare_each_key_a_few_times_and_note_only_its_room(bool inPostgres)
    {
        const int Rows = 900;
        await using var services = await StartAsync(inPostgres);
        var db = services.GetRequiredService<Pantry>();
        var shelves = Enumerable.Range(1, Rows).Select(static id => new Shelf { Tenant = new("mill"), Id = id }).ToList();

        await SaveAsync(() => db.AddRange(shelves));
        await SaveAsync(() => shelves.ForEach(static shelf => shelf.Width++));
        await SaveAsync(() => shelves.ForEach(static shelf => shelf.Boxes.Add(new Box { Id = 1 })));
        await SaveAsync(() => shelves.ForEach(static shelf => shelf.Boxes[0].Width++));

        Assert.Equal(["mill", "mill", "mill", "mill"], db.ListNotes());

        async Task SaveAsync(Action change)
        {
            change();
            db.ChangeTracker.DetectChanges();
            CountedKey.TakeUses();
            await db.SaveChangesAsync(Soon);
            Assert.InRange(CountedKey.TakeUses(), 1, Rows * MostUsesPerRow);
        }
    }

    [Fact]
    public async Task A_save_across_tenants_does_not_read_all_combinations_of_their_keys()
    {
        const int Rows = 300;
        await using var services = await StartAsync(inPostgres: false);
        var db = services.GetRequiredService<Pantry>();
        await db.Database.ExecuteSqlAsync(
            $"""
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT {Rows})
            INSERT INTO Shelf (Tenant, Id, Width) SELECT 't' || tenant.i, shelf.i, 0 FROM n AS tenant, n AS shelf
            """,
            Soon);
        await db.Set<MirrorNote>().ExecuteDeleteAsync(Soon);
        db.UpdateRange(Enumerable.Range(1, Rows).Select(static id => new Shelf { Tenant = new($"t{id}"), Id = id, Width = 1 }));
        CountedKey.TakeUses();

        await db.SaveChangesAsync(Soon);

        Assert.InRange(CountedKey.TakeUses(), 1, Rows * MostUsesPerRow);
        Assert.Equal(["all"], db.ListNotes());
    }

    private async Task<ServiceProvider> StartAsync(bool inPostgres)
    {
        var address = inPostgres ? await postgres.CreateDatabaseAsync() : $"Data Source={_folder}/pantry.db;Pooling=false";
        return await Pantry.StartAsync(options => _ = inPostgres ? options.UseNpgsql(address) : options.UseSqlite(address));
    }
}
