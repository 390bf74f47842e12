using System.Text;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Crdt.Undo;

namespace Scuttlegen.Crdt;

/// <content>Inverts edits.</content>
public sealed partial class ReplicatedText
{
    /// <summary>Prepares the next edit that reverses an earlier one in this text; <see langword="null"/> if nothing is left.</summary>
    /// <remarks>It restores at most <c>maxLength</c> code units, which must end with a whole character.</remarks>
    internal Edit? Invert(Edit edit, ReplicatedText before, ReplicatedText after, SequenceUndo undo, int maxLength = int.MaxValue)
    {
        var inserted = undo.WithCopies(Copy.RunsOf(undo.Dot, TextSlice.CountOf(edit.Text)), Replaces.Item)
            .SelectMany(PartsOf).Where(static part => part.Width > 0).OrderBy(static part => part.Index)
            .Select(static part => part.Run).Distinct().ToArray();
        var insertedCount = inserted.Sum(static run => (long)run.Count);
        if (undo.WasIgnored(insertedCount)) return null;

        // The edit's own characters do not separate the deleted ones.
        var rest = With([.. inserted.Select(static run => Piece<TextSlice>.Deletion(run.First, run.Count))]);
        var deleted =
            from run in edit.Deleted.SelectMany(undo.NotRestored)
            from inAfter in after.PartsOf(run)
            where inAfter.Width == 0
            from inRest in rest.PartsOf(inAfter.Run)
            where inRest.Width == 0
            from inBefore in before.PartsOf(inRest.Run)
            where inBefore.Width > 0
            select (Before: inBefore, Gap: inRest.Index);

        // An edit inserts in one place only. So take the first deleted characters that were neighbours, and still are.
        var (stretch, text, gap) = (new List<RunPart>(), new StringBuilder(), 0);
        foreach (var next in deleted)
        {
            undo.IsUnfinished = stretch is [var first, ..]
                && (next.Before.Index != first.Index + text.Length || next.Gap != gap || text.Length > TextEditPacker.MaxEditBytes);
            if (undo.IsUnfinished) break;
            stretch.Add(next.Before);
            text.Append(before.Substring(next.Before.Index, next.Before.Width));
            gap = next.Gap;
        }

        var packer = new TextEditPacker();
        if (stretch is [.., { Run: var last }])
        {
            var place = undo.FindPlace(before._sequence, stretch[0].Index, last.First.Plus(last.Count - 1), rest._sequence);
            packer.Insert(place, text.ToString(0, Math.Min(text.Length, maxLength)));
        }

        packer.Delete(inserted);
        if (packer.Finish() is not [var inverse, ..]) return null;

        var (offset, restored) = (0, TextSlice.CountOf(inverse.Text));
        foreach (var (run, _, _) in stretch.TakeWhile(_ => offset < restored))
        {
            undo.NoteCopy(run with { Count = Math.Min(run.Count, restored - offset) }, offset, Replaces.Both);
            offset += run.Count;
        }

        undo.IsUnfinished |= inverse.Text.Length < text.Length;
        undo.NoteLeft(insertedCount - inverse.DeletedCount);
        return inverse;
    }

    /// <summary>Finds the characters that stand in this text for a range of an earlier one: themselves, or their copies.</summary>
    internal IEnumerable<(int Start, int End)> Follow(ReplicatedText earlier, int start, int end, SequenceUndo undo) =>
        RangesOf(undo.WithCopies(earlier.PrepareDeletion(start, end - start), Replaces.Item));

    /// <summary>Finds characters that inverses have inserted since an edit: all that are in a range, and maybe others.</summary>
    internal IEnumerable<(int Start, int End)> CopiesNear(int start, int end, SequenceUndo undo) =>
        undo.HasCopies ? RangesOf(undo.CopiesNear(PrepareDeletion(start, Math.Min(end, Length) - start))) : [];

    /// <summary>Where the characters of runs are. The ranges of deleted ones are empty.</summary>
    private IEnumerable<(int Start, int End)> RangesOf(IEnumerable<IdRun> runs) =>
        runs.SelectMany(PartsOf).Select(static part => (part.Index, part.Index + part.Width));

    /// <summary>Finds the characters of a run. Leaves out those that this text does not have.</summary>
    private IEnumerable<RunPart> PartsOf(IdRun run)
    {
        for (int done = 0, count; done < run.Count; done += count)
        {
            count = 1;
            if (!_sequence.TryFind(run.First.Plus(done), out var place)) continue;
            count = Math.Min(run.Count - done, place.Piece.Count - place.Offset);
            var content = place.Piece.Content;
            var width = content.IsNone ? 0 : content.WidthOf(place.Offset + count) - content.WidthOf(place.Offset);
            yield return new RunPart(new IdRun(place.Id, count), _sequence.WidthBefore(place), width);
        }
    }

    /// <summary>Neighbouring characters with their index and length. Deleted ones have the length 0.</summary>
    private readonly record struct RunPart(IdRun Run, int Index, int Width);
}
