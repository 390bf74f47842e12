namespace Scuttlegen;

/// <summary>
/// A limit that one author cannot use up for the others. The order of the amounts does not matter, so a stored log opens whole.
/// </summary>
/// <param name="each">The size of each author's own share.</param>
/// <param name="common">The size of the pool for authors whose shares are full. Shares and pool hold twice this at most.</param>
internal sealed class AuthorShares(int each, int common)
{
    private readonly Dictionary<PeerId, int> _taken = [];
    private int _total, _beyond;

    public bool HasRoom(PeerId author, int amount) => _total + amount <= 2 * common && _beyond + GrowthBeyond(author, amount) <= common;

    public void Take(PeerId author, int amount)
    {
        _beyond += GrowthBeyond(author, amount);
        _total += amount;
        _taken[author] = _taken.GetValueOrDefault(author) + amount;
    }

    private int GrowthBeyond(PeerId author, int amount)
    {
        var before = _taken.GetValueOrDefault(author);
        return Math.Max(before + amount, each) - Math.Max(before, each);
    }
}
