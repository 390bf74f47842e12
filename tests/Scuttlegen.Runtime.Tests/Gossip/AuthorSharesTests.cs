namespace Scuttlegen.Tests.Gossip;

public sealed class AuthorSharesTests
{
    [Fact]
    public void One_author_leaves_each_other_one_its_share()
    {
        var shares = new AuthorShares(each: 4, common: 20);
        Assert.Equal([24, 4, 4, 4, 4, 0], Enumerable.Range(1, 6).Select(author => TakeAll(shares, AuthorOf(author))));
    }

    [Fact]
    public void What_has_fitted_fits_again_in_any_order()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var (first, second) = (new AuthorShares(each: 4, common: 20), new AuthorShares(each: 4, common: 20));
            var taken = Enumerable.Range(0, 40).Select(_ => (Author: AuthorOf(random.Next(random.Next(9))), Amount: random.Next(1, 4)))
                .Where(one => TryTake(first, one.Author, one.Amount)).ToArray();
            random.Shuffle(taken);
            Assert.All(taken, one => Assert.True(TryTake(second, one.Author, one.Amount), $"Seed {seed}"));
        }
    }

    private static PeerId AuthorOf(int number) => new(Enumerable.Repeat((byte)number, PeerId.Size).ToArray());

    private static int TakeAll(AuthorShares shares, PeerId author) =>
        Enumerable.Range(0, 100).TakeWhile(_ => TryTake(shares, author, 1)).Count();

    private static bool TryTake(AuthorShares shares, PeerId author, int amount)
    {
        if (!shares.HasRoom(author, amount)) return false;
        shares.Take(author, amount);
        return true;
    }
}
