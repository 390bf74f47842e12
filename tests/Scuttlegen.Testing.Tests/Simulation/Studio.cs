using System.Collections.Immutable;
using Scuttlegen.Crdt;

namespace Scuttlegen.Testing.Tests.Simulation.Prepared;

[GossipAction] public sealed partial record Filled(string Word);
[GossipAction] public sealed partial record Untagged(ORSet<string>.Removal Removal);
[GossipAction] public sealed partial record Unlisted(string Key, ORSet<string>.Removal Removal);
[GossipAction] public sealed partial record Allowed(string Word, ObservedDots Seen);
[GossipAction] public sealed partial record Switched(ObservedDots Off, ObservedDots On, ResettableCounter.Observation Count);
[GossipAction] public sealed partial record Chosen(string Key, ObservedDots Seen);
[GossipAction] public sealed partial record Left(ORMap<string, ORSet<string>>.Removal Removal);
[GossipAction] public sealed partial record Unvoted(ORMap<string, ResettableCounter>.Removal Removal);
[GossipAction] public sealed partial record Titled(bool Page, ReplicatedText.ShortEdit Edit, SequenceAnchor Caret);
[GossipAction] public sealed partial record Written(bool Page, ReplicatedText.Edit Edit, TextMarks.Edit? Marks);
[GossipAction] public sealed partial record Ordered(bool Page, ReplicatedList<int>.Edit Edit);
[GossipAction] public sealed partial record Planted(bool Page, TreeNodeId Parent);
[GossipAction] public sealed partial record Grafted(bool Page, TreeNodeId Node, TreeNodeId Parent);

[CrdtState]
public sealed partial record Page(
    ReplicatedText Title, ReplicatedText Body, TextMarks Marks, ReplicatedList<int> List, ReplicatedTree<int> Tree);

[CrdtState]
public sealed partial record Shelf(
    ORSet<string> Tags, RWSet<string> Rights, EWFlag Lamp, DWFlag Consent, ResettableCounter Count, ORMap<string, ORSet<string>> Lists,
    ORMap<string, MVRegister<int>> Fields, ORMultiMap<string, string> Rooms, PNCounterMap<string> Votes);

/// <summary>Each CRDT that has observations or edits, with several of one type. A page is created by its first edit.</summary>
public sealed record Studio(Shelf Shelf, ImmutableSortedDictionary<bool, Page> Pages)
{
    public static Studio Initial { get; } = new(Shelf.Empty, ImmutableSortedDictionary<bool, Page>.Empty);

    public Page PageOf(bool key) => Pages.GetValueOrDefault(key, Page.Empty);

    internal Studio With(bool key, Func<Page, Page> change) => this with { Pages = Pages.SetItem(key, change(PageOf(key))) };
}

[GossipStore(typeof(Studio))]
public sealed partial class StudioStore
{
    [Reducer]
    public static Shelf Apply(Shelf s, Filled a, ReplayContext c) => new(
        s.Tags.Add(a.Word, Dot.From(c)), s.Rights.Remove(a.Word, Dot.From(c)), s.Lamp.Enable(Dot.From(c)), s.Consent.Disable(Dot.From(c)),
        s.Count.Increment(c.Source), s.Lists.Update(a.Word, set => set.Add("x", Dot.From(c))),
        s.Fields.Update(a.Word, field => field.Set(1, Dot.From(c))), s.Rooms.Add(a.Word, "y", Dot.From(c)),
        s.Votes.Increment(a.Word, c.Source));

    [Reducer]
    public static Shelf Apply(Shelf s, Untagged a) => s with { Tags = s.Tags.Remove(a.Removal) };

    [Reducer]
    public static Shelf Apply(Shelf s, Unlisted a) => s with { Lists = s.Lists.Update(a.Key, set => set.Remove(a.Removal)) };

    [Reducer]
    public static Shelf Apply(Shelf s, Allowed a, ReplayContext c) => s with { Rights = s.Rights.Add(a.Word, Dot.From(c), a.Seen) };

    [Reducer]
    public static Shelf Apply(Shelf s, Switched a, ReplayContext c) =>
        s with { Lamp = s.Lamp.Disable(a.Off), Consent = s.Consent.Enable(Dot.From(c), a.On), Count = s.Count.Reset(a.Count) };

    [Reducer]
    public static Shelf Apply(Shelf s, Chosen a, ReplayContext c) =>
        s with { Fields = s.Fields.Update(a.Key, field => field.Set(2, Dot.From(c), a.Seen)) };

    [Reducer]
    public static Shelf Apply(Shelf s, Left a) => s with { Rooms = s.Rooms.Remove(a.Removal) };

    [Reducer]
    public static Shelf Apply(Shelf s, Unvoted a) => s with { Votes = s.Votes.Remove(a.Removal) };

    [Reducer]
    public static Studio Apply(Studio s, Titled a, ReplayContext c) =>
        s.With(a.Page, p => p with { Title = p.Title.Apply(a.Edit.By(c.Source), Dot.From(c)) });

    [Reducer]
    public static Studio Apply(Studio s, Written a, ReplayContext c) =>
        s.With(a.Page, p => p with { Body = p.Body.Apply(a.Edit, Dot.From(c)), Marks = p.Marks.Apply(a.Marks, Dot.From(c), c.Stamp) });

    [Reducer]
    public static Studio Apply(Studio s, Ordered a, ReplayContext c) =>
        s.With(a.Page, p => p with { List = p.List.Apply(a.Edit, Dot.From(c), c.Stamp) });

    [Reducer]
    public static Studio Apply(Studio s, Planted a, ReplayContext c) =>
        s.With(a.Page, p => p with { Tree = p.Tree.Create(a.Parent, 0, Dot.From(c), c.Stamp) });

    [Reducer]
    public static Studio Apply(Studio s, Grafted a, ReplayContext c) =>
        s.With(a.Page, p => p with { Tree = p.Tree.Move(a.Node, a.Parent, c.Stamp) });
}
