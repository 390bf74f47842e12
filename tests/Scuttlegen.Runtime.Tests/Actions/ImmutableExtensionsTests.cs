using System.Collections.Immutable;
using Scuttlegen.Extensions;

namespace Scuttlegen.Tests.Actions;

public sealed class ImmutableExtensionsTests
{
    [Fact]
    public void Only_the_first_match_changes()
    {
        Assert.Equal([1, 20, 2], ImmutableList.Create(1, 2, 2).Update(static n => n == 2, Tenfold));
        Assert.Equal<int>([1, 20, 2], ImmutableArray.Create(1, 2, 2).Update(static n => n == 2, Tenfold));
        Assert.Equal([10, 2], ImmutableList.Create(1, 2).UpdateExisting(static n => n == 1, Tenfold));
        Assert.Equal<int>([10, 2], ImmutableArray.Create(1, 2).UpdateExisting(static n => n == 1, Tenfold));
    }

    [Fact]
    public void Without_the_element_Update_changes_nothing_and_UpdateExisting_throws()
    {
        var (list, array) = (ImmutableList.Create(1), ImmutableArray.Create(1));
        var hashed = ImmutableDictionary<int, int>.Empty.Add(1, 1);
        var sorted = hashed.ToImmutableSortedDictionary();

        Assert.Same(list, list.Update(static n => n == 9, Tenfold));
        Assert.Equal<int>(array, array.Update(static n => n == 9, Tenfold));
        Assert.Same(hashed, hashed.Update(9, Tenfold));
        Assert.Same(sorted, sorted.Update(9, Tenfold));
        Assert.Throws<InvalidOperationException>(() => list.UpdateExisting(static n => n == 9, Tenfold));
        Assert.Throws<InvalidOperationException>(() => array.UpdateExisting(static n => n == 9, Tenfold));
        Assert.Throws<KeyNotFoundException>(() => hashed.UpdateExisting(9, Tenfold));
        Assert.Throws<KeyNotFoundException>(() => sorted.UpdateExisting(9, Tenfold));
    }

    [Fact]
    public void A_key_keeps_its_spelling()
    {
        var hashed = ImmutableDictionary.Create<string, int>(StringComparer.OrdinalIgnoreCase).Add("Ann", 1);
        var sorted = hashed.ToImmutableSortedDictionary(StringComparer.OrdinalIgnoreCase);
        Assert.Equal(new("Ann", 10), Assert.Single(hashed.UpdateExisting("ANN", Tenfold)));
        Assert.Equal(new("Ann", 10), Assert.Single(sorted.UpdateExisting("ANN", Tenfold)));
    }

    private static int Tenfold(int number) => number * 10;
}
