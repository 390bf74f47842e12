using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Collections;
using Dots = Scuttlegen.Crdt.Collections.SortedMap<
    Scuttlegen.Crdt.Dot, Scuttlegen.Crdt.Collections.Presence, Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Crdt.Dot>>;

namespace Scuttlegen.Crdt.Causality;

/// <summary>
/// The dots of one element or flag: one for each source that has added it since its last removal. Usually that is one dot, which takes
/// 40 bytes. Several are a tree, so that an element which all sources add stays cheap.
/// </summary>
internal readonly struct DotSet : IEquatable<DotSet>
{
    // The only dot, or the root of the tree if they are several.
    private readonly object? _dots;

    public DotSet(Author author, ulong sequence, uint n) => _dots = new Single(author, sequence, n);

    private DotSet(object? dots) => _dots = dots;

    public bool IsEmpty => _dots is null;

    public int Count => _dots is Single ? 1 : Tree.Count;

    /// <summary>The least dot. There must be one.</summary>
    public Dot First => _dots is Single single ? single.Dot : Tree.First.Key;

    private Dots Tree => _dots is Single single ? default(Dots).Set(single.Dot, default) : Dots.Of((Dots.Node?)_dots);

    public static DotSet Of(Dot dot) => new(new Author(dot.Source), dot.Sequence, dot.N);

    /// <summary>The set of dots that ascend strictly.</summary>
    public static DotSet Of(Dot[] dots) => dots switch
    {
        [] => default,
        [var only] => Of(only),
        _ => Of(Dots.FromSorted(Array.ConvertAll(dots, static dot => (dot, default(Presence))))),
    };

    /// <summary>The dots, ascending.</summary>
    public Dot[] ToArray()
    {
        if (_dots is Single single) return [single.Dot];
        var (dots, count) = (IsEmpty ? [] : new Dot[Count], 0);
        foreach (var (dot, _) in Tree) dots[count++] = dot;
        return dots;
    }

    public bool Contains(Dot dot) => _dots is Single single ? single.Dot == dot : Tree.TryGetValue(dot, out _);

    public DotSet Union(DotSet other)
    {
        if (other.IsEmpty || Equals(other)) return this;
        return IsEmpty ? other : Of(Tree.Merge(other.Tree, default(UnionRule<Dot, Presence, Presence>)));
    }

    /// <summary>The dots that are not in <paramref name="others"/>.</summary>
    public DotSet Except(DotSet others)
    {
        if (IsEmpty || others.IsEmpty) return this;
        if (_dots is Single single) return others.Contains(single.Dot) ? default : this;
        if (Count <= others.Count) return Without(others.Contains);
        var kept = Tree;
        foreach (var dot in others.ToArray()) kept = kept.Remove(dot);
        return Of(kept);
    }

    /// <summary>The dots that the source of <paramref name="dot"/> made before it.</summary>
    public DotSet OwnEarlier(Dot dot)
    {
        if (IsEmpty) return this;
        if (_dots is Single single) return DotSets.IsOwnEarlier(single.Dot, dot) ? this : default;
        var earlier = default(Dots);
        for (var own = From(dot.Source); own.MoveNext() && DotSets.IsOwnEarlier(own.Current.Key, dot);)
            earlier = earlier.Set(own.Current.Key, default);
        return Of(earlier);
    }

    /// <summary>The dots that <paramref name="context"/> has not seen.</summary>
    public DotSet Unseen(DotContext context)
    {
        if (IsEmpty) return this;
        if (_dots is Single single) return context.Contains(single.Dot) ? default : this;
        if (Count <= context.SourceCount) return Without(context.Contains);
        var kept = Tree;
        foreach (var (source, seen) in context.InNoOrder)
        {
            for (var own = From(source); own.MoveNext() && own.Current.Key.Source == source;)
            {
                if (seen.Contains(own.Current.Key.Position)) kept = kept.Remove(own.Current.Key);
            }
        }

        return Of(kept);
    }

    /// <summary>These dots, a single one with the instance of its source that <paramref name="context"/> has: every delta that was received brings its own.</summary>
    public DotSet Sharing(DotContext context)
    {
        if (_dots is not Single single) return this;
        var author = context.AuthorOf(single.Author.Source);
        return author is null ? this : new DotSet(single.By(author));
    }

    /// <summary>
    /// The merge of observed-remove: a dot stays if both sides have it, or one side has it and the other has not seen it.
    /// </summary>
    public static DotSet Merge(DotSet left, DotContext leftContext, DotSet right, DotContext rightContext)
    {
        if (left.Equals(right)) return left;
        var onlyRight = right.Except(left);
        var merged = left.Unseen(rightContext).Union(right.Except(onlyRight)).Union(onlyRight.Unseen(leftContext));
        return merged.Equals(left) ? left : merged;
    }

    public bool Equals(DotSet other) => _dots is Single single
        ? single.Equals(other._dots as Single)
        : other._dots is not Single && Dots.AreEqual(Tree, other.Tree, default(OwnEquality<Presence>));

    public override bool Equals([NotNullWhen(true)] object? obj) => obj is DotSet other && Equals(other);

    public override int GetHashCode() => IsEmpty ? 0 : HashCode.Combine(Count, First);

    private static DotSet Of(Dots dots) => dots.Count == 1 ? Of(dots.First.Key) : new DotSet(dots.Root);

    // Sequences begin at 1.
    private Dots.Enumerator From(Source source) => Tree.GetEnumeratorAbove(new Dot(source, 0, 0));

    private DotSet Without(Predicate<Dot> isRemoved)
    {
        var kept = Array.FindAll(ToArray(), dot => !isRemoved(dot));
        return kept.Length == Count ? this : Of(kept);
    }

    private sealed class Single(Author author, ulong sequence, uint n) : IEquatable<Single>
    {
        public Author Author { get; } = author;

        public ulong Sequence { get; } = sequence;

        public uint N { get; } = n;

        public Dot Dot => new(Author.Source, Sequence, N);

        public Single By(Author author) => ReferenceEquals(author, Author) ? this : new Single(author, Sequence, N);

        public bool Equals([NotNullWhen(true)] Single? other) =>
            ReferenceEquals(this, other) || (other is not null && Sequence == other.Sequence && N == other.N && Author.AreSame(Author, other.Author));

        public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as Single);

        public override int GetHashCode() => HashCode.Combine(Sequence, N);
    }
}
