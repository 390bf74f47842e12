namespace Scuttlegen.Inspector;

/// <summary>What somebody searches for. A text matches if it has all of the words, in any order and case.</summary>
internal sealed class SearchTerms(string? search)
{
    private const int ShownBefore = 20;

    private readonly string[] _words = (search ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    public bool AreAllIn(string text) => _words.All(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));

    public bool IsAnyIn(string text) => _words.Any(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>One line of a text, from shortly before the first of the words.</summary>
    public string Excerpt(string text)
    {
        var found = _words.Select(word => text.IndexOf(word, StringComparison.OrdinalIgnoreCase)).Where(static index => index >= 0);
        var start = found.DefaultIfEmpty().Min() - ShownBefore;
        return Summary.Shorten(start <= 0 ? text : $"…{text.AsSpan(char.IsLowSurrogate(text[start]) ? start - 1 : start)}");
    }
}
