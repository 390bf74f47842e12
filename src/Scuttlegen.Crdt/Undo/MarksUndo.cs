using Scuttlegen.Crdt.Marks;
using Pair = (Scuttlegen.Crdt.ReplicatedText.Edit Edit, Scuttlegen.Crdt.TextMarks.Edit? Marks);

namespace Scuttlegen.Crdt.Undo;

/// <summary>A text with its marks.</summary>
internal readonly record struct RichText(ReplicatedText Text, TextMarks Marks)
{
    public Layout GetLayout() => Marks.LayoutOn(Text);
}

/// <summary>Inverts an action that has a text edit and marks: first the formats of the characters that it kept, then the text.</summary>
/// <param name="before">The text before the action.</param>
/// <param name="now">The text to which the inverse will be applied.</param>
/// <param name="layouts">Lays out the former marks.</param>
/// <param name="begin">Begins an attempt at an inverse.</param>
internal sealed class MarksUndo(RichText before, RichText now, FormerLayouts layouts, Func<SequenceUndo> begin)
{
    /// <summary>Prepares the next part of the inverse.</summary>
    public (Pair? Inverse, SequenceUndo Undo) Invert(ReplicatedText.Edit edit, TextMarks.Edit? marks, ReplicatedText after)
    {
        var undo = begin();
        if (marks is not null && InvertFormats(marks, undo) is { } formats)
        {
            undo.IsUnfinished |= !edit.IsEmpty;
            return (formats, undo);
        }

        for (var maxLength = int.MaxValue; ; undo = begin())
        {
            if (now.Text.Invert(edit, before.Text, after, undo, maxLength) is not { } inverse) return (null, undo);
            if (undo.IsUnfinished && marks is not null) undo.NewNotes.Add(new FormatsLeft(undo.Dot, 0));
            if (inverse.Text.Length == 0) return ((inverse, null), undo);
            var packer = new FormatPacker(now.Text, now.GetLayout);
            var index = before.Text.IndexOf(TextAnchor.Before(undo.NewNotes.OfType<Copy>().First().Original.First));
            if (packer.TryAdd(inverse, FormerFormats(index, index + inverse.Text.Length, packer.GivenTo(inverse), undo.Dot.Source), index))
                return (packer.Finish()[0], undo);

            // A character whose marks fit into no action returns with the formats of its place.
            maxLength = FormatPacker.HalfOf(inverse.Text);
            if (maxLength == 0) return ((inverse, null), undo);
        }
    }

    private Pair? InvertFormats(TextMarks.Edit marks, SequenceUndo undo)
    {
        var formats = new Painting();

        // Marks that begin at the action's own characters go away with those.
        foreach (var (extent, style) in marks.Marks.Where(mark => !mark.Extent.Start.IsNew && !mark.Extent.End.IsNew))
            Revert(extent, style, undo, formats);

        // If the reducer has ignored the previous part, repeating it would never end.
        var left = formats.All.Sum(static format => (long)format.Length);
        if (undo.Progress.OfType<FormatsLeft>().Any(note => note.Length <= left)) return null;
        var packer = new FormatPacker(now.Text, now.GetLayout);
        foreach (var (index, length, key, value) in formats.All.Where(MarkBatch.Fits)) packer.Format(index, index + length, key, value);
        if (packer.Finish() is not [var first, .. var rest]) return null;
        undo.IsUnfinished = rest.Count > 0;
        undo.NewNotes.Add(new FormatsLeft(undo.Dot, undo.IsUnfinished ? left : 0));
        return first;
    }

    /// <summary>Paints the former values where a mark, or a later one of the same author with the same value, still wins.</summary>
    private void Revert(Extent extent, Style style, SequenceUndo undo, Painting formats)
    {
        var (key, former) = (style.Key, new Painting());

        // The former marks on the present text also tell what characters would have had that were inserted since.
        foreach (var (start, end, winners) in SegmentsOf(now with { Marks = before.Marks }, extent))
        {
            former.Paint(start, end, key, winners.ValueOf(key));
            foreach (var copy in now.Text.CopiesNear(start, end, undo))
                former.Paint(Math.Max(start, copy.Start), Math.Min(end, copy.End), key, style.Value);
        }

        // But the copy of a deleted character may lie on the other side of an anchor. So copies follow their originals.
        foreach (var (start, end, winners) in undo.HasCopies ? SegmentsOf(before, extent) : [])
        {
            foreach (var copy in now.Text.Follow(before.Text, start, Math.Min(end, before.Text.Length), undo))
                former.Paint(copy.Start, copy.End, key, winners.ValueOf(key));
        }

        foreach (var (index, length, _, value) in former.All.Where(format => format.Value != style.Value))
        {
            foreach (var (start, end, winners) in now.GetLayout().SegmentsIn(index, index + length))
            {
                var isOthers = winners.TryGetValue(key, out var winner) && winner.Stamp.Source != undo.Dot.Source;
                if (!isOthers && winners.ValueOf(key) == style.Value) formats.Paint(start, end, key, value);
            }
        }
    }

    /// <summary>The formats that a range had before the action, under those that others have given its place since.</summary>
    private Painting FormerFormats(int start, int end, Winners given, Source author)
    {
        var formats = new Painting();
        foreach (var (key, _) in given) formats.Paint(start, end, key, null);
        foreach (var segment in layouts.SegmentsIn(before, start, end, now.Text))
        {
            foreach (var (key, mark) in segment.Winners) formats.Paint(segment.Start, segment.End, key, mark.Style!.Value);
        }

        foreach (var (key, mark) in given)
        {
            if (mark.Stamp.Source != author && !before.Marks.Holds(mark)) formats.Paint(start, end, key, mark.Style!.Value);
        }

        return formats;
    }

    private IEnumerable<Segment> SegmentsOf(RichText rich, Extent extent) => rich.Text.Has(extent.Start) && rich.Text.Has(extent.End)
        ? layouts.SegmentsIn(rich, rich.Text.IndexOf(extent.Start), rich.Text.IndexOf(extent.End), now.Text)
        : [];

    /// <summary>How many code units of formats were left to undo when a part of the inverse began; 0 once all are undone.</summary>
    private sealed record FormatsLeft(Dot Dot, long Length) : Progress(Dot);
}
