using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Where an anchor lies in one version of a text. Unlike indices, points also order the anchors at deleted characters.</summary>
/// <param name="Region">0 for the start, 1 for characters, 2 and 3 for the two sides of the last line's newline.</param>
/// <param name="Way">The way to the leaf.</param>
/// <param name="Piece">The piece in the leaf.</param>
/// <param name="Side">Twice the offset in the piece, plus 1 after the character.</param>
internal readonly record struct TextPoint(int Region, Way Way = default, int Piece = 0, uint Side = 0) : IComparable<TextPoint>
{
    public int CompareTo(TextPoint other)
    {
        var order = Region - other.Region;
        if (order == 0) order = Way.CompareTo(other.Way);
        if (order == 0) order = Piece - other.Piece;
        return order != 0 ? order : Side.CompareTo(other.Side);
    }
}
