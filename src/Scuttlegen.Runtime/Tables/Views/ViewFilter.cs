namespace Scuttlegen.Tables;

/// <summary>Says which entries a view shows.</summary>
internal sealed class ViewFilter<TRow>(string search, SearchFolding folding, Func<TRow, bool>? where)
{
    // The longest word rules out the most rows.
    private readonly string[] _words =
    [
        .. folding.Fold(search).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).OrderByDescending(static word => word.Length),
    ];

    public string Search => search;

    public bool PassesAll => _words is [] && where is null;

    public bool Passes(ViewEntry<TRow> entry)
    {
        foreach (var word in _words)
        {
            if (!entry.Text.Contains(word, StringComparison.Ordinal)) return false;
        }

        return where is null || where(entry.Row);
    }
}
