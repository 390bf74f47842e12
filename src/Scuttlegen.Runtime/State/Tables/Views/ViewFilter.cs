namespace Scuttlegen.Tables;

/// <summary>Says which entries a view shows.</summary>
internal sealed class ViewFilter<TRow>
{
    private readonly Func<TRow, bool>? _where;
    private readonly ulong _letters;

    // The words that the letters alone cannot decide. The longest comes first, because it rules out the most rows.
    private readonly string[] _words;

    public ViewFilter(string search, SearchFolding folding, Func<TRow, bool>? where)
    {
        Search = search;
        _where = where;
        var folded = folding.Fold(search);
        _letters = SearchFolding.LettersOf(folded);
        var words = folded.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        _words = Array.FindAll(words, static word => word.Length > 1 || SearchFolding.LettersOf(word) == 0);
        Array.Sort(_words, static (one, other) => other.Length - one.Length);
    }

    public string Search { get; }

    public bool PassesAll => _letters == 0 && _words is [] && _where is null;

    public bool Passes(ViewEntry<TRow> entry) => (entry.Letters & _letters) == _letters && PassesRest(entry);

    /// <summary>Copies the entries that pass to <paramref name="passed"/>, after its first <paramref name="count"/> entries.</summary>
    /// <returns>The new count.</returns>
    public int Copy(ViewEntry<TRow>[] entries, ViewEntry<TRow>[] passed, int count)
    {
        // This runs for each key stroke, also in a browser's interpreter, where a call for each row is most of the cost.
        var needsOnlyLetters = _words is [] && _where is null;
        foreach (var entry in entries)
        {
            if ((entry.Letters & _letters) == _letters && (needsOnlyLetters || PassesRest(entry))) passed[count++] = entry;
        }

        return count;
    }

    private bool PassesRest(ViewEntry<TRow> entry)
    {
        foreach (var word in _words)
        {
            if (!entry.Text.Contains(word, StringComparison.Ordinal)) return false;
        }

        return _where is null || _where(entry.Row);
    }
}
