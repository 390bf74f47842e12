using Scuttlegen;
using Scuttlegen.Tables;

namespace ReleaseProgram;

/// <summary>Tables and their edits: as values, and in a log that begins with a snapshot.</summary>
public static class StockSamples
{
    private static readonly Article Saw = new(100, "Saw", Grade.Fine, 20.50m, "saws@example.com");
    private static readonly Bin Corner = new(("Süd", 2), new Guid([.. Identities.SeedOf(7)[..16]]), DateTimeOffset.UnixEpoch, 0.1);

    public static IReadOnlyList<Sample> All { get; } =
    [
        .. Sample.OfValue("Table.Empty", Table<int, Article>.Empty),
        .. Sample.OfValue<Table<int, Article>>("Table.OfOneRow", [Saw]),
        .. Sample.OfValue<Table<int, Article>>("Table.OfSeveralBlocks", [.. CreateArticles()]),

        // Only the bytes: System.Text.Json leaves out the fields of a tuple.
        Sample.OfValue<Table<(string Aisle, int Level), Bin>>("Table.WithATupleAsKey", [Corner, Corner with { Place = ("Nord", 1) }])
            .First(),
        .. Sample.OfValue("Patch", Patch<Article>.Between(Saw, Saw with { Price = 18, Supplier = null })),
        Sample.OfAction("RowAdded", Saw.PrepareAdd()),
        Sample.OfAction("RowPatched", Saw.PreparePatch(Saw with { Name = "Säge", Grade = Grade.Plain })),
        Sample.OfAction("RowRemoved", Corner.PrepareRemove()),
        Sample.OfAction("RowsMirrored", new RowsMirrored<int, Article>(
            1, true, [Saw], [Saw.PreparePatch(Saw with { Price = 1 })], [Saw.PrepareRemove()])),
    ];

    public static Log Log { get; } = new("tables", WriteAsync, DescribeAsync);

    private static IEnumerable<Article> CreateArticles() =>
        Enumerable.Range(0, 70).Select(static id => new Article(id, $"No. {id * 37 % 100}", (Grade)(id % 2), id % 9 * 1.25m));

    private static ValueTask<StockStore> OpenAsync(WorkshopRoom room, string path) => StockStore.OpenAsync(o => room.Alone(o, 1, path));

    /// <summary>After the cut, each rule refuses an update. Later versions must refuse the same ones.</summary>
    private static async Task WriteAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var store = await OpenAsync(room, path);
        foreach (var article in CreateArticles()) await store.DispatchAsync(article.PrepareAdd());
        await store.DispatchAsync(Corner.PrepareAdd());
        await room.CutAsync(store, forgets: true);

        var form = store.State.Articles[3].Edit();
        form.Name = "Hammer";
        if (store.Save(form) is { } refusal) throw new InvalidOperationException($"The form was not saved: {refusal}");
        await store.DispatchAsync(Saw.PrepareAdd());
        await store.DispatchAsync(store.State.Articles[40].PrepareRemove());
        await store.DispatchAsync(new Repriced(Saw.Id, Patch<Article>.Between(Saw, Saw with { Price = 18 })));
        store.DispatchUnchecked(new Repriced(Saw.Id, Patch<Article>.Between(Saw, Saw with { Price = 501 })));
        store.DispatchUnchecked(Saw.PrepareAdd());
        store.DispatchUnchecked((Saw with { Id = 101, Name = "Sold", Sold = 1 }).PrepareAdd());
        store.DispatchUnchecked((Saw with { Id = 40 }).PreparePatch(Saw with { Id = 40, Price = 1 }));
        Article[] invalid =
        [
            Saw with { Name = " " },
            Saw with { Name = "A name that is too long" },
            Saw with { Name = "Hammer" },
            Saw with { Price = -1 },
            Saw with { Supplier = "nobody" },
        ];
        foreach (var article in invalid) store.DispatchUnchecked(Saw.PreparePatch(article));
        await store.FlushAsync();
    }

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path)
    {
        await using var store = await OpenAsync(new WorkshopRoom(), path);
        var (articles, bins) = store.State;
        return
        [
            $"hash {store.ComputeStateHash()}",
            $"updates {store.History.Count}",
            $"by key {string.Join(' ', articles.Keys)}",
            $"by name {string.Join(' ', articles.ByName().Select(static article => article.Id))}",
            $"fine, by price {string.Join(' ', articles.ByGrade(Grade.Fine).Select(static article => article.Id))}",
            FormattableString.Invariant($"changed {articles[3].Name}, {articles[Saw.Id].Name} for {articles[Saw.Id].Price}"),
            $"bins {string.Join(' ', bins.Select(static bin => $"{bin.Place} {bin.Label}"))}",
            .. store.History.Unapplied().Select(static each =>
                $"refused {each.Update.Stamp} by {each.Cause.DecidedBy}, reason {each.Cause.ReasonKind ?? "none"}"),
        ];
    }
}
