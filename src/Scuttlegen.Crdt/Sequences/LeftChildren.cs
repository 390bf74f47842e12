using Scuttlegen.Crdt.Collections;
using Ids = Scuttlegen.Crdt.Collections.SortedMap<
    Scuttlegen.Crdt.Sequences.Id,
    Scuttlegen.Crdt.Collections.Presence,
    Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Crdt.Sequences.Id>>;

namespace Scuttlegen.Crdt.Sequences;

/// <summary>
/// An index of all left children of those elements that were integrated after a concurrent insertion at the same place. Without it, each
/// insertion before such an element would pass the whole concurrent one. It is not stored, and never changes a result.
/// </summary>
internal readonly struct LeftChildren(SortedMap<Id, Ids.Node?, NaturalOrder<Id>> byParent)
{
    /// <summary>Begins to list the left children of a new element.</summary>
    public LeftChildren With(Id element) => new(byParent.Set(element, default));

    /// <summary>Adds a new left child, if the index has its parent.</summary>
    /// <returns>The new index, and the element directly after the child in the document.</returns>
    public (LeftChildren Index, Id Next)? TryAdd(Id parent, Id child)
    {
        if (!byParent.TryGetValue(parent, out var root)) return null;
        var siblings = Ids.Of(root);
        var next = siblings.TryCeiling(child, out var sibling, out _) ? FirstBelow(sibling) : parent;
        return (new LeftChildren(byParent.Set(parent, siblings.Set(child, default).Root)).With(child), next);
    }

    private Id FirstBelow(Id element)
    {
        while (byParent.TryGetValue(element, out var children) && children is not null) element = Ids.Of(children).First.Key;
        return element;
    }
}
