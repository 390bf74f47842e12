namespace Scuttlegen;

/// <summary>Tells a new cause from a repeated one. Other peers choose parts of some messages, so the number of causes is limited.</summary>
internal sealed class PrintedCauses
{
    private const int MostOfOneId = 10;
    private const int Most = 200;

    private readonly List<int> _ids = [];
    private readonly List<string> _causes = [];

    /// <returns>Whether the message should be printed.</returns>
    public bool TryAdd(int id, string message)
    {
        if (_ids.Count == Most || _ids.FindAll(known => known == id).Count == MostOfOneId) return false;

        // A store and its transport log one outage, each with words of its own around the reason.
        var cause = CauseOf(message);
        if (_causes.Exists(known => known.Contains(cause, StringComparison.Ordinal) || cause.Contains(known, StringComparison.Ordinal)))
            return false;
        _ids.Add(id);
        _causes.Add(cause);
        return true;
    }

    /// <summary>Leaves out what changes from time to time: stamps, counts, and the message of an exception.</summary>
    private static string CauseOf(string message)
    {
        var words = new List<string>();
        foreach (var word in LogLine.Shorten(message).Split(' '))
        {
            var isName = word.StartsWith('\'');
            if (isName || word.AsSpan().IndexOfAnyInRange('0', '9') < 0) words.Add(word);
            if (word.TrimEnd(':').EndsWith(nameof(Exception), StringComparison.Ordinal)) break;
        }

        return string.Join(' ', words);
    }
}
