namespace Scuttlegen.Generators.Contract;

/// <summary>The lines of a contract file while a release changes them. Each comment stays before its line.</summary>
internal sealed class ContractDraft
{
    // Comments and empty lines after the last row.
    private readonly List<string> _rest = [];

    public ContractDraft(IEnumerable<ContractEntry> entries)
    {
        foreach (var entry in entries)
        {
            if (entry.IsCommentOrEmpty)
            {
                _rest.Add(entry.Text);
                continue;
            }

            Rows.Add(new Row(entry, [.. _rest]));
            _rest.Clear();
        }
    }

    public List<Row> Rows { get; private set; } = [];

    public HashSet<string> Keys() => [.. Rows.Select(static row => row.Key)];

    /// <summary>Replaces the rows that have the same keys, and adds the others in ordinal order.</summary>
    public void Set(List<Row> rows)
    {
        var (known, changed) = (Keys(), rows.ToDictionary(static row => row.Key, StringComparer.Ordinal));
        var added = new Queue<Row>(rows.Where(row => !known.Contains(row.Key)).OrderBy(static row => row.Order, StringComparer.Ordinal));
        var merged = new List<Row>();
        foreach (var row in Rows)
        {
            while (added.Count > 0 && string.CompareOrdinal(added.Peek().Order, row.Order) < 0) merged.Add(added.Dequeue());
            var isReplaced = changed.TryGetValue(row.Key, out var other) && other.Entry.Text != row.Entry.Text;
            merged.Add(isReplaced ? new Row(other.Entry, [.. row.Before, .. other.Before]) : row);
        }

        Rows = [.. merged, .. added];
    }

    /// <summary>Removes rows, and keeps their comments.</summary>
    public void RemoveAll(Predicate<Row> isRemoved)
    {
        for (var i = 0; i < Rows.Count; i++)
        {
            if (isRemoved(Rows[i])) (i + 1 < Rows.Count ? Rows[i + 1].Before : _rest).InsertRange(0, Rows[i].Before);
        }

        Rows.RemoveAll(isRemoved);
    }

    public IEnumerable<string> Print() => Rows.SelectMany(static row => row.Before.Append(row.Entry.Text)).Concat(_rest);

    /// <param name="Before">Comments and empty lines before the line.</param>
    public sealed record Row(ContractEntry Entry, List<string> Before)
    {
        public string Key { get; } = Entry.Key!;

        public bool IsKind => Key[0] == '"';

        /// <summary>Without its last quotation mark, a kind comes before those that begin with it.</summary>
        public string Order => IsKind ? Key.Substring(0, Key.Length - 1) : Key;
    }
}
