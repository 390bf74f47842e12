using System.Text;
using Scuttlegen.Crdt.Collections;
using TextPiece = Scuttlegen.Crdt.Sequences.Piece<Scuttlegen.Crdt.Sequences.TextSlice>;

namespace Scuttlegen.Crdt.Sequences;

/// <summary>Walks through the visible characters of two texts side by side, and notes where their dots or contents differ.</summary>
internal sealed class TextComparison
{
    private readonly Sequence<TextSlice> _newer;
    private readonly Cursor _old, _new;
    private readonly List<TextChange> _changes = [];

    // The change that is being collected: where it begins in the older text, and what it inserts. It ends at the old cursor.
    private readonly StringBuilder _inserted = new();
    private int _start;

    private TextComparison(in Sequence<TextSlice> older, in Sequence<TextSlice> newer) =>
        (_newer, _old, _new) = (newer, new Cursor(older.Root), new Cursor(newer.Root));

    public static List<TextChange> Compare(in Sequence<TextSlice> older, in Sequence<TextSlice> newer)
    {
        var comparison = new TextComparison(older, newer);
        while (comparison.TryStep())
        {
        }

        comparison.EndChange();
        return comparison._changes;
    }

    private bool TryStep()
    {
        switch (_old.Next, _new.Next)
        {
            case (null, null):
                return false;
            case (Node old, Node same) when Sharing.AreOne(old, same):
                EndChange();
                _old.Skip(old);
                _new.Skip(old);
                _start = _old.Index;
                break;

            // The narrower node may be a child of the wider one, and so be shared.
            case (Node old, var other) when other is not Node node || old.Width >= node.Width:
                _old.Open(old);
                break;
            case (_, Node node):
                _new.Open(node);
                break;
            case (TextPiece old, TextPiece piece) when old.First == piece.First:
                CompareContents(Math.Min(old.Count, piece.Count));
                break;
            case (TextPiece old, _) when CountGone(old) is > 0 and var count:
                _old.Take(count);
                break;

            // The next old character comes later in the newer text, or there is none.
            case (var old, TextPiece piece):
                var before = old is TextPiece kept && piece.First.Covers(piece.Count, kept.First, out var offset) ? offset : piece.Count;
                _inserted.Append(_new.Take(before));
                break;
        }

        return true;
    }

    // Equal dots have equal characters, unless a log has forked, or the texts are not related.
    private void CompareContents(int count)
    {
        var index = _old.Index;
        var (old, text) = (_old.Take(count), _new.Take(count));
        if (old != text)
        {
            _inserted.Append(text);
            return;
        }

        EndChange(index);
        _start = _old.Index;
    }

    /// <summary>How many characters at the start of an old piece are not visible in the rest of the newer text.</summary>
    private int CountGone(TextPiece old)
    {
        if (!_newer.TryFind(old.First, out var place)) return _newer.DistanceToNext(old.First, old.Count);
        var isAhead = place.Piece.IsAlive && _newer.WidthBefore(place) >= _new.Index;
        return isAhead ? 0 : Math.Min(old.Count, place.Piece.Count - place.Offset);
    }

    private void EndChange() => EndChange(_old.Index);

    private void EndChange(int end)
    {
        if (end > _start || _inserted.Length > 0) _changes.Add(new TextChange(_start, end - _start, _inserted.ToString()));
        _inserted.Clear();
    }

    /// <summary>The visible rest of a text, as a stack of nodes and pieces.</summary>
    private sealed class Cursor(Node root)
    {
        private readonly Stack<object> _rest = new(root.Width > 0 ? [root] : []);

        public object? Next => _rest.TryPeek(out var next) ? next : null;

        /// <summary>The width of what was passed.</summary>
        public int Index { get; private set; }

        public void Skip(Node next)
        {
            _rest.Pop();
            Index += next.Width;
        }

        /// <summary>Replaces the next node by its visible children.</summary>
        public void Open(Node next)
        {
            _rest.Pop();
            if (next is Branch { Children: var children })
            {
                for (var i = children.Length - 1; i >= 0; i--) Push(children[i], children[i].Width);
            }
            else
            {
                var pieces = ((Leaf<TextSlice>)next).Pieces;
                for (var i = pieces.Length - 1; i >= 0; i--) Push(pieces[i], pieces[i].Width);
            }
        }

        /// <summary>Passes the first characters of the next piece, and returns them.</summary>
        public string Take(int count)
        {
            var piece = (TextPiece)_rest.Pop();
            if (count < piece.Count) _rest.Push(piece.Skip(count));
            var text = piece.Take(count).Content.Text!;
            Index += text.Length;
            return text;
        }

        private void Push(object item, int width)
        {
            if (width > 0) _rest.Push(item);
        }
    }
}
