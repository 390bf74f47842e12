namespace Scuttlegen.Crdt.Marks;

/// <summary>Packs formats and text edits into pairs that each fit into an action. Formats of present characters come first.</summary>
/// <remarks>An action cannot name the dots of another one that is not dispatched yet. So marks on new text go with that text.</remarks>
internal sealed class FormatPacker(ReplicatedText text, Func<Layout> getLayout)
{
    public static readonly ReplicatedText.Edit NoEdit = new("", default, []);

    private readonly List<(ReplicatedText.Edit Edit, TextMarks.Edit? Marks)> _pairs = [];
    private readonly List<PlacedMark> _formatted = [];
    private MarkBatch? _batch;
    private ulong _count;
    private Layout? _layout;

    // The place of the last insertion, and what it gives now. The parts of a long insertion share one place.
    private (TextAnchor Next, Winners Winners)? _place;

    /// <summary>Formats characters that the text has. The range may include the last line's newline.</summary>
    public void Format(int start, int end, string key, string? value)
    {
        if (key == FormatKeys.Block)
        {
            foreach (var newline in text.NewlinesIn(start, end)) Add(text.ExtentOf(newline, newline + 1, key, value), key, value);
        }
        else if (start < text.Length)
        {
            Add(text.ExtentOf(start, Math.Min(end, text.Length), key, value), key, value);
        }
    }

    /// <summary>The marks that win at the place of an insertion, with all that were packed before.</summary>
    public Winners GivenTo(ReplicatedText.Edit edit)
    {
        var next = TextAnchor.Before(edit.Insertion.Right);
        if (_place is { } last && last.Next == next) return last.Winners;
        _layout ??= getLayout().With(text, _formatted);
        return _layout.Before(next);
    }

    /// <summary>Adds a text edit, in several parts if its marks need that.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="wanted">The formats of new characters.</param>
    /// <param name="index">Where the edit's text begins in <paramref name="wanted"/>.</param>
    public void Add(ReplicatedText.Edit edit, Painting wanted, int index)
    {
        if (TryAdd(edit, wanted, index)) return;
        if (_batch is { IsEmpty: false })
        {
            Flush(NoEdit);
            Add(edit, wanted, index);
            return;
        }

        var half = HalfOf(edit.Text);
        if (half == 0) throw MarkBatch.TooLarge();
        Add(new ReplicatedText.Edit(edit.Text[..half], edit.Insertion, []), wanted, index);
        Add(new ReplicatedText.Edit(edit.Text[half..], edit.Insertion, edit.Deleted), wanted, index + half);
    }

    /// <summary>Adds a text edit if its marks fit into the same action.</summary>
    /// <inheritdoc cref="Add(ReplicatedText.Edit, Painting, int)"/>
    public bool TryAdd(ReplicatedText.Edit edit, Painting wanted, int index)
    {
        if (edit.Text.Length > 0)
        {
            var (next, winners) = (TextAnchor.Before(edit.Insertion.Right), GivenTo(edit));
            var marks = Corrections.For(edit, winners, wanted, index);
            if (marks.Length > 0 && !(_batch ??= new()).TryAdd(marks)) return false;
            foreach (var mark in marks)
            {
                if (mark.Extent.End == next) winners = winners.Set(mark.Style.Key, Predict(mark));
            }

            _place = (next, winners);
        }

        Flush(edit);
        return true;
    }

    public List<(ReplicatedText.Edit Edit, TextMarks.Edit? Marks)> Finish()
    {
        if (_batch is { IsEmpty: false }) Flush(NoEdit);
        return _pairs;
    }

    /// <summary>The length of about half of a text, in whole characters. 0 for a single character.</summary>
    public static int HalfOf(string text)
    {
        var half = text.Length / 2;
        return !char.IsLowSurrogate(text[half]) ? half : half + 1 < text.Length ? half + 1 : half - 1;
    }

    private void Add(Extent extent, string key, string? value)
    {
        var mark = new PreparedMark(extent, new Style(key, value));
        while (!(_batch ??= new()).TryAdd(mark))
        {
            if (_batch.IsEmpty) throw MarkBatch.TooLarge();
            Flush(NoEdit);
        }

        _formatted.Add(new PlacedMark(Predict(mark), extent));
    }

    /// <summary>The stamp is not known yet, but it will be later than all present ones.</summary>
    private Mark Predict(PreparedMark mark) =>
        new(new Slot(mark.Extent, mark.Style.KeyHash), mark.Style, new Stamp(ulong.MaxValue, default), _count++);

    private void Flush(ReplicatedText.Edit edit)
    {
        _pairs.Add((edit, _batch?.ToEdit()));
        _batch = null;
    }
}
