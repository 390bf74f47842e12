using System.Collections.Immutable;
using System.Globalization;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

/// <summary>A table behaves like a sorted dictionary, whatever has shaped its tree.</summary>
public sealed class ModelTests
{
    [Theory]
    [InlineData(1, 10)]
    [InlineData(2, 100)]
    [InlineData(3, 400)]
    [InlineData(4, 3000)]
    public void Rows_ranges_changes_and_bytes_follow_the_model(int seed, int keys)
    {
        var random = new Random(seed);
        List<(Table<int, Product> Table, ImmutableSortedDictionary<int, Product> Model)> past =
            [([], ImmutableSortedDictionary<int, Product>.Empty)];
        for (var round = 0; round < 80; round++)
        {
            // Sometimes go on from an earlier state, as a rewind does, or from a snapshot.
            var (table, model) = past[random.Next(6) == 0 ? random.Next(past.Count) : ^1];
            if (random.Next(4) == 0) past.Add((table = Reload(table), model));
            var removesOfTen = round / 10 % 2 == 0 ? 2 : 10;
            for (var left = random.Next(2) == 0 ? 1 : random.Next(2 * keys); left > 0; left--)
            {
                var row = NewProduct(random, random.Next(keys) - 5);
                var removes = random.Next(10) < removesOfTen;
                table = removes ? table.Remove(row.Id) : table.Set(row);
                model = removes ? model.Remove(row.Id) : model.SetItem(row.Id, row);
            }

            Assert.Equal(model.Values.Select(Show), table.Select(Show));
            Assert.Equal(Encode<Table<int, Product>>([.. model.Values.Reverse()]), Encode(table));
            foreach (var (oldTable, old) in new[] { past[^1], past[random.Next(past.Count)] })
            {
                var expected = old.Keys.Union(model.Keys).Order()
                    .Select(key => (Show(old.GetValueOrDefault(key)), Show(model.GetValueOrDefault(key))))
                    .Where(static pair => pair.Item1 != pair.Item2).ToList();
                Assert.Equal(expected, table.ChangesSince(oldTable).Select(static change => (Show(change.Before), Show(change.After))));
                Assert.Equal(expected.Count == 0, table.Equals(oldTable));
                CheckRanges(random, table, oldTable, [.. model.Values]);
            }

            past.Add((table, model));
        }
    }

    [Fact]
    public void Text_sorts_ordinally_in_every_culture_and_null_comes_first()
    {
        CultureInfo.CurrentCulture = new CultureInfo("sv-SE");
        Table<int, Product> table = [new(1, "x", Code: "ä"), new(2, "x", Code: "a"), new(3, "x", Code: "Z"), new(5, "x"), new(4, "x")];
        Assert.Equal([4, 5, 3, 2, 1], table.ByCode().Select(static row => row.Id));
        Assert.Equal([4, 5], table.ByCode(null).Select(static row => row.Id));

        (string, int)[] sorted = [("Z", 9), ("a", -1), ("a", 2), ("ä", 0)];
        Table<(string, int), Page> pages = [.. sorted.Reverse().Select(static id => new Page(id, Crdt.ReplicatedText.Empty, []))];
        Assert.Equal(sorted, pages.Keys);
    }

    [Fact]
    public void Equal_numbers_with_other_bytes_are_a_change()
    {
        Table<int, Product> table = [new(1, "x", Price: 1.0m)];
        Assert.Single(table.Update(1, static row => row with { Price = 1.00m }).ChangesSince(table));
    }

    [Fact]
    public void Misuse_is_refused()
    {
        var table = Products(3);
        Assert.Throws<ArgumentException>(() => table.Add(new Product(1, "x")));
        Assert.Throws<ArgumentException>(() => table.Update(1, static row => row with { Id = 7 }));
        Assert.Throws<KeyNotFoundException>(() => table.Update(7, static row => row));
        Assert.Throws<ArgumentException>(() => (Table<int, Product>)[.. table, table[0]]);
        Assert.Throws<ArgumentOutOfRangeException>(() => table.Rows.Take(2)[2]);
        Assert.Contains("'Id'", Assert.Throws<InvalidOperationException>(() => Table<long, Product>.Empty).Message);
        Assert.Same(table, table.Remove(7));
    }

    private static void CheckRanges(Random random, Table<int, Product> table, Table<int, Product> older, List<Product> rows)
    {
        var sorted = rows.OrderBy(static row => (row.Group, row.Price)).ToList();
        int group = random.Next(6), low = random.Next(30), high = random.Next(50), skip = random.Next(-1, 9);
        Check(all => all.ByGroup(), sorted);
        Check(all => all.ByGroup(group), sorted.Where(row => row.Group == group));
        Check(all => all.ByGroup(group, low), sorted.Where(row => row.Group == group && row.Price == low));
        Check(all => all.ByGroupBetween(1, group).Skip(skip), sorted.Where(row => row.Group >= 1 && row.Group <= group).Skip(skip));
        Check(all => all.ByGroupBetween(2, low, high), sorted.Where(row => row.Group == 2 && row.Price >= low && row.Price <= high));
        Check(all => all.ByGroup().Reverse().Skip(skip).Take(high), Enumerable.Reverse(sorted).Skip(skip).Take(high));
        Check(all => all.Between(low, high), rows.Where(row => row.Id >= low && row.Id <= high));

        void Check(Func<Table<int, Product>, RowRange<Product>> select, IEnumerable<Product> model)
        {
            var range = select(table);
            var expected = model.Select(Show).ToList();
            Assert.Equal(expected, range.Select(Show));
            Assert.Equal(expected.SequenceEqual(select(older).Select(Show)), range.Equals(select(older)));
            foreach (var row in rows.Take(3).Concat(range.Skip(2).Take(1))) Assert.Equal(expected.IndexOf(Show(row)), range.IndexOf(row));
        }
    }
}
