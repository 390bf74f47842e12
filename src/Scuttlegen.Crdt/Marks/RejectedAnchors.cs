using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Finds the anchors that stand for those at rejected characters, which the author of a mark saw as a prediction.</summary>
/// <remarks>A text takes in such a character, as a tombstone, only if one of its own edits refers to it.</remarks>
internal sealed class RejectedAnchors
{
    // By the first dot of each rejected action. A chain has one action for each key stroke, and is walked once for all marks.
    private readonly Dictionary<Dot, TextAnchor> _found = [];

    public Fallback? FallbackFor(Extent extent)
    {
        var accepted = new Extent(Accepted(extent.Start), Accepted(extent.End));
        return accepted == extent ? null : new Fallback(accepted);
    }

    /// <summary>Goes from a rejected character to the neighbour that it was attached to, until one is not rejected.</summary>
    private TextAnchor Accepted(TextAnchor anchor)
    {
        var chain = new List<Dot>();
        while (!anchor.Id.IsNone)
        {
            var action = anchor.Id.Dot.FirstOfAction;
            if (_found.TryGetValue(action, out var known))
            {
                anchor = known;
                break;
            }

            if (RejectedInsertion.Find(action) is not { Insertion: var place }) break;

            // Noted at once, so that forged places which form a circle end here.
            _found[action] = anchor;
            chain.Add(action);
            anchor = place.IsLeftChild ? TextAnchor.Before(place.Right) : TextAnchor.After(place.Left);
        }

        foreach (var action in chain) _found[action] = anchor;
        return anchor;
    }
}
