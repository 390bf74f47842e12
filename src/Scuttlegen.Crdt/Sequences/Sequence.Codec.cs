using System.Runtime.InteropServices;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Sequences;

internal partial struct Sequence<TSlice>
{
    private const int ItemCount = 3;

    /// <summary>The pieces in the order of the document, as they lie in memory.</summary>
    public readonly IEnumerable<Piece<TSlice>> Parts()
    {
        var place = Start();
        if (place.Leaf.Pieces.Length == 0) yield break;
        do
        {
            yield return place.Piece;
        }
        while (TryNextPiece(ref place));
    }

    /// <summary>The <see cref="Parts"/> that have a width. Long stretches of tombstones are skipped.</summary>
    public readonly IEnumerable<Piece<TSlice>> VisibleParts()
    {
        if (Width == 0) yield break;
        FindWidth(0, out var place);
        for (var left = Width; ; MoveToNextVisible(ref place))
        {
            yield return place.Piece;
            if ((left -= place.Piece.Width) == 0) yield break;
        }
    }

    /// <summary>The pieces in the order of the document, as long as can be: the same wherever the same elements are.</summary>
    public readonly IEnumerable<Piece<TSlice>> Runs()
    {
        var run = new List<Piece<TSlice>>();
        foreach (var part in Parts())
        {
            if (run.Count > 0 && !run[^1].IsContinuedBy(part))
            {
                yield return Piece<TSlice>.Concat(CollectionsMarshal.AsSpan(run));
                run.Clear();
            }

            run.Add(part);
        }

        if (run.Count > 0) yield return Piece<TSlice>.Concat(CollectionsMarshal.AsSpan(run));
    }

    public readonly bool HasSameBytes(in Sequence<TSlice> other)
    {
        if (!_waiting.IsSameAs(other._waiting) && !_waiting.Joined().HasSameBytes(other._waiting.Joined())) return false;
        if (HaveSamePieces(Root, other.Root)) return true;
        if (Width != other.Width) return false;
        using var theirs = other.Runs().GetEnumerator();
        foreach (var run in Runs())
        {
            if (!theirs.MoveNext() || !run.HasSameBytes(theirs.Current)) return false;
        }

        return !theirs.MoveNext();
    }

    /// <summary>Whether both are cut into equal pieces. It skips shared parts, so it is quick for two results of one edit.</summary>
    private static bool HaveSamePieces(Node left, Node right) => Sharing.AreOne(left, right) || (left, right) switch
    {
        (Branch { Children: var ours }, Branch { Children: var theirs }) =>
            ours.Length == theirs.Length && ours.Zip(theirs, HaveSamePieces).All(static isSame => isSame),
        (Leaf<TSlice> { Pieces: var ours }, Leaf<TSlice> { Pieces: var theirs }) =>
            ours.Length == theirs.Length && ours.Zip(theirs).All(static pair => pair.First.HasSameBytes(pair.Second)),
        _ => false,
    };

    /// <summary>Equal where the bytes are.</summary>
    public readonly int GetValueHashCode() => HashCode.Combine(Width, _authors.Count, _waiting.IsEmpty);

    public readonly int GetMaxSize()
    {
        var ids = Ids();
        var size = checked(1 + 5 + ids.GetMaxSourcesSize() + PiecesCodec<TSlice>.GetMaxSize(_waiting.Joined()));
        foreach (var part in Parts()) size = checked(size + PieceCodec<TSlice>.GetMaxSize(part));
        return size;
    }

    /// <summary>Writes <c>[[source*], [piece*], [waiting piece*]]</c>, the pieces in the order of the document.</summary>
    public readonly void Write(ref CborWriter writer)
    {
        var ids = Ids();
        writer.WriteArrayHeader(ItemCount);
        ids.WriteSources(ref writer);
        var runs = Runs().ToList();
        writer.WriteArrayHeader(runs.Count);
        foreach (var run in runs) PieceCodec<TSlice>.Write(ref writer, run, ids);
        PiecesCodec<TSlice>.Write(ref writer, _waiting.Joined(), ids);
    }

    public static Sequence<TSlice> Read(ref CborReader reader)
    {
        var start = reader.Position;
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var ids = IdReader.ReadSources(ref reader);
        var runsStart = reader.Position;
        var runs = ReadRuns(ref reader, ids);
        var sequence = ReadEnd(new DocumentOrder<TSlice>(Cut(runs), runsStart, hasAnchors: false), ref reader, ids);
        ids.RequireAllUsed(start);
        return sequence;
    }

    /// <summary>Reads what waits beside a document, and leaves the array around both.</summary>
    public static Sequence<TSlice> ReadEnd(DocumentOrder<TSlice> document, ref CborReader reader, IdReader ids)
    {
        var sequence = Build(document);
        var start = reader.Position;
        var waiting = PiecesCodec<TSlice>.Read(ref reader, ids);
        reader.Leave();
        if (waiting.IsEmpty) return sequence;

        var root = sequence._root;
        var listener = default(NoListener<TSlice>);
        sequence.Take(waiting.Span, ref listener);
        if (!ReferenceEquals(sequence._root, root) || !sequence._waiting.Joined().HasSameBytes(waiting))
            Refuse.NotCanonical(start, "What waits could be integrated");
        return sequence;
    }

    /// <summary>Runs as they lie in memory.</summary>
    public static Piece<TSlice>[] Cut(ReadOnlySpan<Piece<TSlice>> runs)
    {
        var pieces = new List<Piece<TSlice>>(runs.Length);
        foreach (var run in runs)
        {
            if (run.IsAlive && run.Count > MaxAlive) pieces.AddRange(run.Cut(MaxAlive));
            else pieces.Add(run);
        }

        return [.. pieces];
    }

    private static ReadOnlySpan<Piece<TSlice>> ReadRuns(ref CborReader reader, IdReader ids)
    {
        var count = reader.ReadArrayHeader();
        reader.Enter();
        var runs = new List<Piece<TSlice>>();
        for (var index = 0; index < count; index++)
        {
            var start = reader.Position;
            var run = PieceCodec<TSlice>.Read(ref reader, ids);
            if (!run.IsPlaced) Refuse.NotAllowed(start, "An element of a document has no place");
            if (index > 0 && runs[^1].IsContinuedBy(run)) Refuse.NotCanonical(start, "A run is written in two pieces");
            runs.Add(run);
        }

        reader.Leave();
        return CollectionsMarshal.AsSpan(runs);
    }

    /// <summary>Knows the sources of all that is here.</summary>
    public readonly IdWriter Ids()
    {
        var ids = new IdWriter();
        foreach (var part in Parts()) PieceCodec<TSlice>.Note(part, ids);
        PiecesCodec<TSlice>.Note(_waiting.Joined(), ids);
        ids.Seal();
        return ids;
    }
}
