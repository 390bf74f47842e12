using Scuttlegen.Crdt.Collections;
using Scuttlegen.Crdt.Sequences;
using TextPiece = Scuttlegen.Crdt.Sequences.Piece<Scuttlegen.Crdt.Sequences.TextSlice>;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Checks that the dots of one text, with those of deleted characters, are a subsequence of another text's.</summary>
internal static class Subsequence
{
    /// <summary>Skips the parts that both share. If one was made from the other by k edits, it takes O(k log n).</summary>
    public static bool Is(Node older, Node newer)
    {
        var (sought, rest) = (new Cursor(older), new Cursor(newer));
        while (sought.Next is { } wanted)
        {
            switch (wanted, rest.Next)
            {
                case (_, var same) when sought.Offset == 0 && rest.Offset == 0 && Sharing.AreOne(wanted, same):
                    sought.Skip();
                    rest.Skip();
                    break;

                // The narrower node may be a child of the wider one, and so be shared.
                case (Node node, var other) when other is not Node offered || node.Width >= offered.Width:
                    sought.Open(node);
                    break;
                case (_, Node node):
                    rest.Open(node);
                    break;
                case (TextPiece piece, TextPiece offered):
                    if (offered.First.Covers(offered.Count, piece.First.Plus(sought.Offset), out var at) && at >= rest.Offset)
                    {
                        var count = Math.Min(piece.Count - sought.Offset, offered.Count - at);
                        sought.MoveTo(piece, sought.Offset + count);
                        rest.MoveTo(offered, at + count);
                    }
                    else
                    {
                        rest.Skip();
                    }

                    break;
                default:
                    return false;
            }
        }

        return true;
    }

    /// <summary>The rest of a text: the children of each open node, and the first of them that was not passed.</summary>
    private sealed class Cursor(Node root)
    {
        private readonly Stack<(object[] Items, int Index)> _above = new();
        private object[] _items = [root];
        private int _index;

        public object? Next => _index < _items.Length ? _items[_index] : null;

        /// <summary>How many characters of the next piece were passed.</summary>
        public int Offset { get; private set; }

        public void Skip()
        {
            (_index, Offset) = (_index + 1, 0);
            while (_index >= _items.Length && _above.TryPop(out var outer)) (_items, _index) = outer;
        }

        public void Open(Node next)
        {
            _above.Push((_items, _index + 1));
            (_items, _index) = (next is Branch branch ? branch.Children : ((Leaf<TextSlice>)next).Pieces, -1);
            Skip();
        }

        public void MoveTo(TextPiece next, int offset)
        {
            Offset = offset;
            if (offset == next.Count) Skip();
        }
    }
}
