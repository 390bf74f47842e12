using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Crdt.Undo;

namespace Scuttlegen.Crdt;

/// <content>Inverts edits.</content>
public sealed partial class ReplicatedList<T>
{
    /// <summary>Prepares the next edit that reverses an earlier one in this list; <see langword="null"/> if nothing is left.</summary>
    internal Edit? Invert(Edit edit, ReplicatedList<T> before, ReplicatedList<T> after, SequenceUndo undo) =>
        edit.IsMove ? MoveBack(edit.Moved, before, undo)
        : edit.Items.Length > 0 ? RemoveInserted(edit.Items.Length, undo)
        : Restore(edit.Removed, before, after, undo);

    private Edit? MoveBack(Id moved, ReplicatedList<T> before, SequenceUndo undo)
    {
        if (before.Find(moved) is not { } former || !_sequence.Contains(former.Position)) return null;
        var positions = undo.WithCopies(Copy.RunsOf(undo.Dot, 1), Replaces.Position);
        foreach (var item in FindAll(undo.WithCopies([new IdRun(moved, 1)], Replaces.Item)))
        {
            if (!positions.Exists(position => position.First == item.Position)) continue;
            undo.NoteCopy(new IdRun(former.Position, 1), 0, Replaces.Position);
            return new Edit([], item.Id, undo.FindPlace(before._sequence, former.Index, former.Position, _sequence), []);
        }

        return null;
    }

    private Edit? RemoveInserted(int count, SequenceUndo undo)
    {
        var items = FindAll(undo.WithCopies(Copy.RunsOf(undo.Dot, count), Replaces.Item)).Distinct().OrderBy(static item => item.Index);
        var (left, removed) = (items.Count(), new List<IdRun>());
        if (left == 0 || undo.WasIgnored(left)) return null;
        foreach (var item in items.TakeWhile(_ => removed.Count < TextEditPacker.MaxEditBytes / IdRun.MaxSize))
        {
            IdRun.Append(removed, new IdRun(item.Id, 1));
            left--;
        }

        undo.NoteLeft(left);
        return new Edit([], default, default, [.. removed]);
    }

    private Edit? Restore(IdRun[] removed, ReplicatedList<T> before, ReplicatedList<T> after, SequenceUndo undo)
    {
        // An edit inserts in one place only. So take the first removed items that were neighbours, and still are. Items may have moved
        // after the edit was prepared, and each needs its left neighbour back first.
        var (stretch, gap, bytes) = (new List<Found>(), 0, 0);
        foreach (var item in before.FindAll(removed.SelectMany(undo.NotRestored)).OrderBy(static item => item.Index))
        {
            var index = _sequence.IndexOf(item.Position, behind: false);
            if (index < 0 || after.Find(item.Id) is not null || Find(item.Id) is not null) continue;
            bytes += ValueCodec<T>.Default.GetMaxSize(before[item.Index]);
            undo.IsUnfinished = stretch is [.., var last]
                && (item.Index != last.Index + 1 || index != gap || bytes > TextEditPacker.MaxEditBytes);
            if (undo.IsUnfinished) break;
            var isMoved = item.Position != item.Id;
            undo.NoteCopy(new IdRun(item.Id, 1), stretch.Count, isMoved ? Replaces.Item : Replaces.Both);
            if (isMoved) undo.NoteCopy(new IdRun(item.Position, 1), stretch.Count, Replaces.Position);
            stretch.Add(item);
            gap = index;
        }

        if (stretch.Count == 0) return null;
        var place = undo.FindPlace(before._sequence, stretch[0].Index, stretch[^1].Position, _sequence);
        return new Edit([.. stretch.Select(item => before[item.Index])], default, place, []);
    }

    private IEnumerable<Found> FindAll(IEnumerable<IdRun> runs) =>
        runs.SelectMany(run => Enumerable.Range(0, run.Count).Select(offset => Find(run.First.Plus(offset)))).OfType<Found>();

    /// <summary>Finds an item; <see langword="null"/> if it is removed or has not arrived.</summary>
    private Found? Find(Id item)
    {
        if (!_sequence.TryFind(item, out var place) || place.Piece.Content.Items is null) return null;
        var position = _moves.TryGetValue(item.Dot, out var move) ? move.Position : place.Id;
        return new Found(place.Id, position, _sequence.IndexOf(position, behind: false));
    }

    private sealed record Found(Id Id, Id Position, int Index);
}
