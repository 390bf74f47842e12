using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Undo;

/// <summary>What the inverses of text edits and list edits share: the copies that replace deleted elements, and where they go.</summary>
/// <param name="edit">The edit to invert.</param>
/// <param name="dot">The dot with which the edit was applied.</param>
/// <param name="inverseDot">The dot that the inverse will get.</param>
/// <param name="notes">The notes of the inverses, the oldest first.</param>
/// <param name="firstNote">The number of the first note since the edit.</param>
internal sealed class SequenceUndo(object edit, Dot dot, Dot inverseDot, UndoIndex notes, int firstNote)
{
    public Dot Dot => dot;

    /// <summary>The notes of the earlier parts of this inverse.</summary>
    public IEnumerable<Progress> Progress => notes.ProgressOf(dot);

    /// <summary>Whether inverses have inserted elements since the edit.</summary>
    public bool HasCopies => notes.LastCopy >= firstNote;

    public List<object> NewNotes { get; } = [];

    /// <summary>Whether the inverse reverses only a part of the edit.</summary>
    public bool IsUnfinished { get; set; }

    /// <summary>The given elements, and after them their copies, and the copies of those.</summary>
    public List<IdRun> WithCopies(IEnumerable<IdRun> runs, Replaces replaces)
    {
        var all = new List<IdRun>();

        // In the order of the notes, so that the newest copy comes last.
        var waiting = new PriorityQueue<IdRun[], (int Note, int Rank)>();
        Add(runs, firstNote);
        while (waiting.TryDequeue(out var copies, out var place)) Add(copies, place.Note + 1);
        return all;

        void Add(IEnumerable<IdRun> added, int first)
        {
            foreach (var run in added)
            {
                all.Add(run);
                foreach (var (copy, number) in notes.CopiesOf(run, first))
                {
                    if (copy.Replaces.HasFlag(replaces)) waiting.Enqueue(copy.Of(run), (number, -all.Count));
                }
            }
        }
    }

    /// <summary>Elements that inverses have inserted since the edit: all that are in the given runs, and maybe others.</summary>
    public IEnumerable<IdRun> CopiesNear(IEnumerable<IdRun> runs) =>
        runs.SelectMany(run => notes.CopiesNear(run, firstNote)).Distinct().SelectMany(static copy => copy.Of(copy.Original));

    /// <summary>The deleted elements that no earlier part of the inverse has restored.</summary>
    public IEnumerable<IdRun> NotRestored(IdRun deleted)
    {
        var (next, restored) = (0, new List<(int Start, int End)>());
        foreach (var (copy, _) in notes.CopiesOf(deleted, firstNote))
        {
            if (copy.Replaces.HasFlag(Replaces.Item) && copy.Overlaps(deleted, out var start, out var end)) restored.Add((start, end));
        }

        foreach (var (start, end) in restored.Order().Append((deleted.Count, deleted.Count)))
        {
            if (start > next) yield return new IdRun(deleted.First.Plus(next), start - next);
            next = Math.Max(next, end);
        }
    }

    /// <summary>Notes that the inverse's elements from <paramref name="offset"/> on replace some others.</summary>
    public void NoteCopy(IdRun original, int offset, Replaces replaces) =>
        NewNotes.Add(new Copy(original, inverseDot with { N = inverseDot.N + (uint)offset }, replaces));

    /// <summary>Notes that the inverse leaves some of the edit's elements for its next part to delete.</summary>
    public void NoteLeft(long count)
    {
        if (count == 0) return;
        NewNotes.Add(new Left(edit, dot, count));
        IsUnfinished = true;
    }

    /// <summary>Whether the reducer has ignored the deletions of the inverse's previous part. Repeating them would never end.</summary>
    public bool WasIgnored(long left) => Progress.OfType<Left>().Any(note => note.Count < left && note.Edit.Equals(edit));

    /// <summary>Chooses the place for elements that return.</summary>
    /// <remarks>
    /// Their tombstones keep the right order with what others have inserted. But the copies of their neighbours may all lie on one side of
    /// the tombstones. The elements then go directly behind the newest copy of their left neighbour.
    /// </remarks>
    /// <param name="before">The sequence before the edit.</param>
    /// <param name="index">The index of the first element there.</param>
    /// <param name="tombstone">The position of the last element there.</param>
    /// <param name="now">The sequence now.</param>
    public Insertion FindPlace<TSlice>(in Sequence<TSlice> before, int index, Id tombstone, in Sequence<TSlice> now)
        where TSlice : struct, ISlice<TSlice>
    {
        now.TryFind(tombstone, out var own);
        var (left, behindLeft, atTombstone) = ((Place<TSlice>?)null, 0, now.WidthBefore(own));
        foreach (var run in index == 0 ? [] : WithCopies([new IdRun(IdAt(before, index - 1), 1)], Replaces.Position))
        {
            if (now.TryFind(run.First, out var place)) (left, behindLeft) = (place, now.IndexOf(run.First, behind: true));
        }

        var fits = atTombstone == behindLeft || (atTombstone > behindLeft && IdAt(now, atTombstone - 1).Dot.Source != dot.Source);
        return now.PrepareInsertion(fits ? own : left);
    }

    private static Id IdAt<TSlice>(in Sequence<TSlice> sequence, int index)
        where TSlice : struct, ISlice<TSlice>
    {
        var width = sequence.FindWidth(index, out var place);
        return place.Piece.First.Plus(Sequence<TSlice>.OffsetOfWidth(place.Piece, width));
    }

    private sealed record Left(object Edit, Dot Dot, long Count) : Progress(Dot);
}
