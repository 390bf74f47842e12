using System.Collections.Specialized;
using System.Globalization;

namespace Scuttlegen.Tables.Tests;

/// <summary>Lists that are sorted and searched in a user's culture.</summary>
public sealed class ViewTests
{
    private static readonly CultureInfo German = new("de-DE");

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 20)];

    [Theory]
    [InlineData("de-DE", "apfel Ärger Birne M8 M10 Öl Zange")]
    [InlineData("sv-SE", "apfel Birne M8 M10 Zange Ärger Öl")]
    public void Rows_are_sorted_as_the_culture_does(string culture, string expected)
    {
        var view = new TableView<Product>(static product => product.Name) { Culture = new(culture) };
        Assert.Equal(expected, NamesOf(view.RowsOf(TableOf("Zange", "Öl", "M10", "M8", "Birne", "Ärger", "apfel"))));
    }

    [Theory]
    [InlineData("de-DE", "Müller", "MULL", true)]
    [InlineData("de-DE", "Muller", "mül", true)]
    [InlineData("de-DE", "Straße", "STRASSE", true)]
    [InlineData("de-DE", "Łódź", "lodz", true)]
    [InlineData("de-DE", "Cafe\u0301", "café", true)]
    [InlineData("de-DE", "red\u00A0saw", " saw  RED ", true)]
    [InlineData("de-DE", "red saw", "red axe", false)]
    [InlineData("de-DE", "e\u0301 😀", "E 😀", true)]
    [InlineData("de-DE", "red saw", "was", false)]
    [InlineData("de-DE", "saw 19", "9 W", true)]
    [InlineData("de-DE", "saw 19", "0", false)]
    [InlineData("de-DE", "saw 19", "-", false)]
    [InlineData("sv-SE", "Läs", "las", false)]
    [InlineData("sv-SE", "La\u0308s", "LÄS", true)]
    [InlineData("tr-TR", "IŞIK", "ışık", true)]
    [InlineData("tr-TR", "İzmir", "izmir", true)]
    [InlineData("el-GR", "Οδός", "ΟΔΟΣ", true)]
    [InlineData("ru-RU", "Ёлка", "елк", true)]
    [InlineData("ko-KR", "한글", "하", false)]
    public void A_search_ignores_case_and_the_accents_that_the_culture_ignores(string culture, string name, string search, bool isFound)
    {
        var view = new TableView<Product>(static product => product.Name) { Culture = new(culture) };
        Assert.Equal(isFound, view.RowsOf(TableOf(name), search).Count == 1);
    }

    [Fact]
    public void A_search_may_end_in_a_lone_surrogate() =>
        Assert.Empty(new TableView<Product>(static product => product.Name).RowsOf(TableOf("é"), "e\u0301\uD83D"));

    [Fact]
    public void A_view_without_a_text_refuses_a_search()
    {
        var view = new TableView<Product>(static (one, other) => other.Id.CompareTo(one.Id));
        Assert.Equal("b a", NamesOf(view.RowsOf(TableOf("a", "b"))));
        Assert.Throws<InvalidOperationException>(() => view.RowsOf(TableOf("a"), "a"));
    }

    [Fact]
    public void One_changed_row_is_read_alone_and_a_hidden_one_leaves_the_range_equal()
    {
        var read = new HashSet<int>();
        var view = new TableView<Product>(static product => product.Name)
        {
            SearchIn = product => read.Add(product.Id) ? product.Name : throw new InvalidOperationException("It was read twice."),
            Where = static product => product.Group == 0,
        };
        var table = TableOf([.. Enumerable.Range(0, 1000).Select(static i => $"n{i:000}")]).Set(new(500, "n500", Group: 1));
        var before = view.RowsOf(table, "n");
        read.Clear();

        Assert.Equal(before, view.RowsOf(table.Set(new(500, "n501", Group: 2)), "n"), EqualityComparer<RowRange<Product>>.Default);
        Assert.Equal([500], read);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_bound_view_equals_a_query_after_any_changes(int seed)
    {
        var random = new Random(seed);
        await using var store = await ShopStore.OpenAsync(null, TestContext.Current.CancellationToken);
        var view = new TableView<Product>(static product => product.Name) { Culture = German };
        var (table, search, group) = (TableOf(), "", (int?)null);
        using var bound = store.BindRows(_ => view.RowsOf(table, search));
        var resets = 0;
        ((INotifyCollectionChanged)bound).CollectionChanged += (_, e) => resets += e.Action == NotifyCollectionChangedAction.Reset ? 1 : 0;
        for (var step = 0; step < 200; step++)
        {
            var (older, resetsBefore, kind) = (view.RowsOf(table, search), resets, random.Next(10));
            if (kind == 0) search = Draw(random.Next(3));
            if (kind == 1 && (group = random.Next(3) is < 2 and var some ? some : null) is var chosen)
                view.Where = chosen is null ? null : product => product.Group == chosen;
            for (var changes = kind < 2 ? 0 : kind == 2 ? 100 : 1; changes > 0; changes--)
                table = random.Next(4) == 0 ? table.Remove(random.Next(150)) : table.Set(new(random.Next(150), Draw(3), random.Next(2)));
            bound.Refresh();

            var expected = table.Where(product => product.Group == (group ?? product.Group) && Contains(product.Name, search))
                .OrderBy(static product => product.Name, StringComparer.Create(German, ignoreCase: true)).ToList();
            Assert.Equal(expected, bound);
            Assert.Equal(expected.SequenceEqual(older), view.RowsOf(table, search).Equals(older));
            if (kind > 2) Assert.Equal(resetsBefore, resets);
        }

        string Draw(int length) => new(random.GetItems<char>("aäAbzZ", length));

        static bool Contains(string name, string search) =>
            German.CompareInfo.IndexOf(name, search, CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace) >= 0;
    }

    private static Table<int, Product> TableOf(params string[] names) => [.. names.Select(static (name, id) => new Product(id, name))];

    private static string NamesOf(IEnumerable<Product> products) => string.Join(' ', products.Select(static product => product.Name));
}
