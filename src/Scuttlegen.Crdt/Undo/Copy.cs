using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Undo;

/// <summary>What a new element of a sequence stands for. In a list, a move gives an item a new position.</summary>
[Flags]
internal enum Replaces
{
    Item = 1,
    Position = 2,
    Both = Item | Position,
}

/// <summary>The note of an inverse that has inserted elements in the place of deleted ones.</summary>
/// <param name="Original">The deleted elements.</param>
/// <param name="First">The dot of the first one's copy. The others have the next numbers.</param>
/// <param name="Replaces">What the copies stand for.</param>
internal sealed record Copy(IdRun Original, Dot First, Replaces Replaces)
{
    /// <summary>Finds the part of a run that was copied, as offsets in that run.</summary>
    public bool Overlaps(IdRun run, out int start, out int end)
    {
        var skipped = 0;
        if (!run.First.Covers(run.Count, Original.First, out start))
        {
            start = 0;
            if (!Original.First.Covers(Original.Count, run.First, out skipped)) skipped = Original.Count;
        }

        end = Math.Min(run.Count, start + Original.Count - skipped);
        return start < end;
    }

    /// <summary>The copies of those elements of a run that were copied here.</summary>
    public IdRun[] Of(IdRun run)
    {
        if (!Overlaps(run, out var start, out var end)) return [];
        Original.First.Covers(Original.Count, run.First.Plus(start), out var offset);
        return RunsOf(First with { N = First.N + (uint)offset }, end - start);
    }

    /// <summary>The elements that one edit inserts. The one with the number 0 is a run of its own.</summary>
    public static IdRun[] RunsOf(Dot first, int count)
    {
        var id = new Id(new Causality.Author(first.Source), first.Sequence, first.N);
        if (count == 0) return [];
        return id.N > 0 || count == 1 ? [new(id, count)] : [new(id, 1), new(new Id(id.Author, id.Sequence, 1), count - 1)];
    }
}
