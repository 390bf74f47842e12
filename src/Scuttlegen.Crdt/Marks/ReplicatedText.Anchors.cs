using Scuttlegen.Crdt.Marks;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

/// <content>Makes and finds the anchors of marks.</content>
public sealed partial class ReplicatedText
{
    internal bool Has(TextAnchor anchor) => anchor.Id.IsNone || _sequence.Contains(anchor.Id);

    /// <summary>Finds an anchor that the text has.</summary>
    internal TextPoint PointOf(TextAnchor anchor)
    {
        if (anchor.Id.IsNone) return new TextPoint(anchor.Kind == AnchorKind.Start ? 0 : anchor.Kind == AnchorKind.End ? 2 : 3);
        _sequence.TryFind(anchor.Id, out var place);
        return new TextPoint(1, place.Way, place.Index, (2 * (uint)place.Offset) + (anchor.Kind == AnchorKind.After ? 1u : 0));
    }

    /// <summary>The index of an anchor that the text has.</summary>
    internal int IndexOf(TextAnchor anchor) => anchor.Kind switch
    {
        AnchorKind.Start => 0,
        AnchorKind.End => Length,
        AnchorKind.AfterEnd => Length + 1,
        _ => _sequence.IndexOf(anchor.Id, behind: anchor.Kind == AnchorKind.After),
    };

    /// <summary>The anchor before the character at an index, or before the last line's newline.</summary>
    internal TextAnchor Before(int index) => TextAnchor.Before(AnchorAt(index).Element is { } dot ? IdOf(dot) : default);

    /// <summary>The anchors for a format on a range that is not empty.</summary>
    /// <exception cref="ArgumentException">The range begins or ends inside a surrogate pair.</exception>
    internal Extent ExtentOf(int start, int end, string key, string? value)
    {
        if (start == Length) return new Extent(new TextAnchor(AnchorKind.End), new TextAnchor(AnchorKind.AfterEnd));

        // What is typed at the end comes directly before this character, even if that is a deleted one.
        var next = PrepareInsertion(end).Right;
        _ = PrepareInsertion(start);
        return new Extent(
            value is null && FormatKeys.IsReference(key) ? After(start - 1) : Before(start),
            FormatKeys.Grows(key, value) ? TextAnchor.Before(next) : After(end - 1));
    }

    /// <summary>The indices of the newlines in a range, which may include that of the last line.</summary>
    internal IEnumerable<int> NewlinesIn(int start, int end)
    {
        var part = Substring(start, Math.Min(end, Length) - start);
        for (var at = part.IndexOf('\n'); at >= 0; at = part.IndexOf('\n', at + 1)) yield return start + at;
        if (end > Length) yield return Length;
    }

    /// <summary>Whether this text has all characters of another one, also the deleted ones, and in the same order.</summary>
    internal bool Extends(ReplicatedText older) => ReferenceEquals(this, older) || Subsequence.Is(older._sequence.Root, _sequence.Root);

    private TextAnchor After(int index) => TextAnchor.After(index < 0 ? default : Before(index).Id);

    private Id IdOf(Dot dot) => new(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N);
}
