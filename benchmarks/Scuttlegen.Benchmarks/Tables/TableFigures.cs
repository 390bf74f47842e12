using System.ComponentModel.DataAnnotations;
using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Scuttlegen.Rooms;
using Scuttlegen.Tables;

namespace Scuttlegen.Benchmarks.Tables;

/// <summary>Times one changed row with its view, and with its projection. <c>benchmarks/tanstack</c> has the same view.</summary>
internal static class TableFigures
{
    private const int Groups = 100;

    public static async Task RunAsync()
    {
        Console.WriteLine("| rows | change in the view, µs | any change, µs | projected by rows, µs | projected as a whole, µs |");
        await MeasureViewAsync(10_000, isInView: true);
        await MeasureProjectionAsync(1_000, isByRows: true);
        foreach (var rows in new[] { 10_000, 100_000 })
        {
            Console.WriteLine(
                $"| {rows} | {await MeasureViewAsync(rows, isInView: true):F1} | {await MeasureViewAsync(rows, isInView: false):F1} "
                + $"| {await MeasureProjectionAsync(rows, isByRows: true):F0} "
                + $"| {await MeasureProjectionAsync(rows, isByRows: false):F0} |");
        }
    }

    /// <summary>Dispatches new prices. A subscriber gets the 20 cheapest rows of one group if they have changed, and reads them.</summary>
    private static async Task<double> MeasureViewAsync(int rows, bool isInView)
    {
        await using var store = await CatalogueStore.OpenAsync();
        store.Dispatch(new Filled(rows, Groups));
        var random = new Random(1);
        var view = Cheapest(store.State).ToArray();
        using var subscription = store.Subscribe(
            Cheapest, range => view = [.. range], EqualityComparer<RowRange<Article>>.Default, Delivery.Immediate);
        return await MedianAsync(rounds: 41, changes: 2_000, () =>
        {
            var row = isInView ? view[random.Next(view.Length)] : store.State.Articles[random.Next(rows)];
            store.Dispatch(row.PreparePatch(row with { Price = random.Next(100_000) }));
            return Task.CompletedTask;
        });

        static RowRange<Article> Cheapest(Catalogue catalogue) => catalogue.Articles.ByGroup(7).Take(20);
    }

    /// <summary>From the dispatch to the commit, in a SQLite database in memory.</summary>
    private static async Task<double> MeasureProjectionAsync(int rows, bool isByRows)
    {
        await using var connection = new SqliteConnection($"Data Source={Guid.NewGuid()};Mode=Memory;Cache=Shared");
        await connection.OpenAsync();
        using var saved = new SemaphoreSlim(0);
        var builder = Host.CreateEmptyApplicationBuilder(null);
        var services = builder.Services.AddSingleton(saved).AddDbContext<Office>(o => o.UseSqlite(connection.ConnectionString));
        services.AddCatalogueStore(static (provider, o) => o.UseProjections<Catalogue>(provider));
        var table = static (Office office) => office.Set<Article>();
        if (isByRows) services.AddRowProjection("all", table, (Catalogue all) => all.Articles, row => row with { });
        else services.AddProjection("all", table, (Catalogue all) => all.Articles.Select(row => row with { }));
        using var application = builder.Build();
        await application.Services.GetRequiredService<Office>().Database.EnsureCreatedAsync();
        await application.StartAsync();
        var store = application.Services.GetRequiredService<CatalogueStore>();
        store.Dispatch(new Filled(rows, Groups));
        await saved.WaitAsync();

        var random = new Random(1);
        var median = await MedianAsync(rounds: isByRows ? 2_001 : 11, changes: 1, () =>
        {
            var row = store.State.Articles[random.Next(rows)];
            store.Dispatch(row.PreparePatch(row with { Price = row.Price + 1 }));
            return saved.WaitAsync();
        });
        await application.StopAsync();
        return median;
    }

    private static async Task<double> MedianAsync(int rounds, int changes, Func<Task> change)
    {
        var times = new double[rounds];
        for (var round = 0; round < rounds; round++)
        {
            var start = Stopwatch.GetTimestamp();
            for (var i = 0; i < changes; i++) await change();
            times[round] = Stopwatch.GetElapsedTime(start).TotalMicroseconds / changes;
        }

        return times.Order().ElementAt(rounds / 2);
    }

    private sealed class Office : DbContext
    {
        public Office(DbContextOptions<Office> options, SemaphoreSlim saved)
            : base(options) => SavedChanges += (_, _) => saved.Release();

        protected override void OnModelCreating(ModelBuilder modelBuilder) =>
            modelBuilder.AddProjectionMarks().Entity<Article>().Property(static row => row.Id).ValueGeneratedNever();
    }
}

[Row, SortedBy(nameof(Group), nameof(Price))]
internal sealed partial record Article(int Id, string Name, int Group, [Range(0, int.MaxValue)] int Price);

internal sealed record Catalogue([EditedBy(AccessRole.Writer)] Table<int, Article> Articles);

[GossipAction]
internal sealed partial record Filled(int Rows, int Groups);

[GossipStore(typeof(Catalogue))]
internal sealed partial class CatalogueStore
{
    [Reducer]
    public static Catalogue Apply(Catalogue catalogue, Filled action) =>
        new([.. Enumerable.Range(0, action.Rows).Select(id => new Article(id, $"Article {id}", id % action.Groups, id * 7919 % 100_000))]);
}
