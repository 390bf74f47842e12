using Scuttlegen.Runtime;

namespace Scuttlegen.Crdt.Sequences;

/// <summary>
/// Finds the tombstones that a sequence needs before it can take an edit. They stand for rejected insertions, which the edit's author
/// saw as a prediction.
/// </summary>
/// <remarks>
/// Each rejected insertion enters a sequence once, as a whole. So the work for all edits together is bounded by the number of places and
/// by the size of the edits, whatever lengths these claim.
/// </remarks>
internal struct MissingTombstones<TSlice>
    where TSlice : struct, ISlice<TSlice>
{
    private readonly Sequence<TSlice> _sequence;
    private List<Piece<TSlice>>? _found;

    // The runs of each action that was looked up, by the action's first dot.
    private Dictionary<Dot, Piece<TSlice>[]>? _runs;

    private MissingTombstones(in Sequence<TSlice> sequence) => _sequence = sequence;

    /// <summary>The tombstones that an edit refers to, directly or through other tombstones.</summary>
    /// <param name="sequence">The sequence that will take the edit.</param>
    /// <param name="insertion">The edit's anchors.</param>
    /// <param name="moved">The item that the edit moves, or none.</param>
    /// <param name="deleted">The elements that the edit deletes.</param>
    public static Piece<TSlice>[] For(in Sequence<TSlice> sequence, in Insertion insertion, Id moved, IdRun[] deleted) =>
        RejectedEdits.AreOffered ? new MissingTombstones<TSlice>(sequence).Find(insertion, moved, deleted) : [];

    private Piece<TSlice>[] Find(Insertion insertion, Id moved, IdRun[] deleted)
    {
        Require(insertion.Left);
        Require(insertion.Right);
        Require(moved);
        foreach (var run in deleted) Require(run);
        if (_found is null) return [];

        // The list grows during the loop. A chain has one place for each key stroke, which is too many for recursion.
        for (var index = 0; index < _found.Count; index++)
        {
            Require(_found[index].Left);
            Require(_found[index].Right);
        }

        // A sequence takes pieces fastest if anchors come first.
        _found.Reverse();
        return [.. _found];
    }

    /// <summary>Stops at the first element that is neither known nor rejected, because a run may claim a billion of those.</summary>
    private void Require(IdRun run)
    {
        for (var done = 0; done < run.Count;)
        {
            var count = Require(run.First.Plus(done));
            if (count == 0) return;
            done += count;
        }
    }

    /// <summary>Adds the tombstones of the action that inserted an element, if the sequence lacks the element.</summary>
    /// <returns>How many elements of its run, from this one on, have a place now. 0 if this one has none.</returns>
    private int Require(Id id)
    {
        if (id.IsNone) return 0;
        if (_sequence.CountPlacedFrom(id) is > 0 and var placed) return placed;
        var first = id.Dot.FirstOfAction;
        if (!(_runs ??= []).TryGetValue(first, out var runs))
        {
            _runs.Add(first, runs = TombstonesOf(first));
            (_found ??= []).AddRange(runs);
        }

        foreach (var run in runs)
        {
            if (run.First.Covers(run.Count, id, out var offset)) return run.Count - offset;
        }

        return 0;
    }

    private readonly Piece<TSlice>[] TombstonesOf(Dot dot)
    {
        if (RejectedInsertion.Find(dot) is not var (insertion, count)) return [];
        var first = new Id(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N);
        var runs = new Piece<TSlice>[Insertion.RunsOf(first, count)];
        insertion.Place(runs, first, count, content: default);

        // After a fork, a rejected update can have the dots of an accepted one. Its tombstones would delete the accepted elements.
        foreach (var run in runs)
        {
            if (_sequence.HasPlacedAnyOf(run)) return [];
        }

        return runs;
    }
}
