using Counters = Scuttlegen.Crdt.ORMap<string, Scuttlegen.Crdt.ResettableCounter>;

namespace Scuttlegen.Crdt.Tests;

/// <summary>A state with every CRDT of the library that can hold data of an application. Each member gets a secret of its own.</summary>
public sealed record Catalogue
{
    public static Catalogue Initial { get; } = new();

    public LWWRegister<string> Register { get; init; } = LWWRegister<string>.Empty;
    public MVRegister<string> Values { get; init; } = MVRegister<string>.Empty;
    public MaxRegister<string> Max { get; init; } = MaxRegister<string>.Empty;
    public MinRegister<string> Min { get; init; } = MinRegister<string>.Empty;
    public GSet<string> Grown { get; init; } = GSet<string>.Empty;
    public TwoPhaseSet<string> TwoPhase { get; init; } = TwoPhaseSet<string>.Empty;
    public ORSet<string> AddWins { get; init; } = ORSet<string>.Empty;
    public RWSet<string> RemoveWins { get; init; } = RWSet<string>.Empty;
    public LWWMap<string, string> LastWrites { get; init; } = LWWMap<string, string>.Empty;
    public ORMap<string, MVRegister<string>> Registers { get; init; } = ORMap<string, MVRegister<string>>.Empty;
    public ORMap<string, EWFlag> Flags { get; init; } = ORMap<string, EWFlag>.Empty;
    public ORMap<string, Counters> InnerCounters { get; init; } = ORMap<string, Counters>.Empty;
    public ORMultiMap<string, string> Sets { get; init; } = ORMultiMap<string, string>.Empty;
    public PNCounterMap<string> Counts { get; init; } = PNCounterMap<string>.Empty;
    public ReplicatedText Text { get; init; } = ReplicatedText.Empty;
    public ReplicatedText WaitingText { get; init; } = ReplicatedText.Empty;
    public TextMarks Marks { get; init; } = TextMarks.Empty;
    public ReplicatedList<string> List { get; init; } = ReplicatedList<string>.Empty;
    public ReplicatedList<string> WaitingList { get; init; } = ReplicatedList<string>.Empty;
    public ReplicatedTree<string> Tree { get; init; } = ReplicatedTree<string>.Empty;
    public int Ticks { get; init; }

    /// <summary>What the member holds of the secret. The bytes of a text keep the first character apart, so that is a space.</summary>
    public static string SecretOf(string member, string secret) => " (" + member + ") " + secret;
}

/// <summary>Puts a secret into every member. The waiting edits refer to an edit that never arrives.</summary>
[GossipAction]
public sealed partial record SecretWritten(
    string Secret,
    ReplicatedText.Edit Text,
    TextMarks.Edit? Marks,
    ReplicatedText.Edit WaitingText,
    ReplicatedList<string>.Edit List,
    ReplicatedList<string>.Edit WaitingList);

[GossipAction]
public sealed partial record SecretMoved(ReplicatedList<string>.Edit Move);

/// <summary>Removes or overwrites the secret in every member, as far as its type has a way to do that.</summary>
[GossipAction]
public sealed partial record SecretRemoved(
    string Secret,
    ObservedDots Values,
    ORSet<string>.Removal AddWins,
    ORMap<string, MVRegister<string>>.Removal Registers,
    ORMap<string, EWFlag>.Removal Flags,
    Counters.Removal InnerCounters,
    ORMap<string, ORSet<string>>.Removal Sets,
    Counters.Removal Counts,
    ReplicatedText.Edit Text,
    ReplicatedList<string>.Edit List,
    TreeNodeId Node);

[GossipAction]
public sealed partial record HiddenErased;

[GossipAction]
public sealed partial record CatalogueTicked;

public static class CatalogueReducers
{
    public const string Kept = "kept";

    [Reducer]
    public static Catalogue Write(Catalogue state, SecretWritten action, ReplayContext context)
    {
        var (dot, later, stamp, source) = (Dot.From(context), Dot.From(context, 100), context.Stamp, context.Source);
        var neverCreated = new TreeNodeId(Dot.From(context, 200));
        string Of(string member) => Catalogue.SecretOf(member, action.Secret);
        return state with
        {
            Register = state.Register.Set(Of("Register"), stamp),
            Values = state.Values.Set(Of("Values"), dot, MVRegister<string>.Empty.Observe()),
            Max = state.Max.Raise(Of("Max")),
            Min = state.Min.Lower(Of("Min")),
            Grown = state.Grown.Add(Of("Grown")),
            TwoPhase = state.TwoPhase.Add(Of("TwoPhase")),
            AddWins = state.AddWins.Add(Of("AddWins"), dot),
            RemoveWins = state.RemoveWins.Add(Of("RemoveWins"), dot, RWSet<string>.Empty.Observe(Kept)),
            LastWrites = state.LastWrites.Set(Of("LastWrites"), Of("LastWrites"), stamp).Value.Set(Kept, Kept, stamp),
            Registers = state.Registers.Update(Of("Registers"), held => held.Set(Of("Registers"), dot, MVRegister<string>.Empty.Observe())),
            Flags = state.Flags.Update(Of("Flags"), flag => flag.Enable(dot)),
            InnerCounters = state.InnerCounters
                .Update(Kept, inner => inner.Update(Of("InnerCounters"), counter => counter.Increment(source))).Value
                .Update(Kept, inner => inner.Update(Kept, counter => counter.Increment(source))),
            Sets = state.Sets.Add(Of("Sets"), Of("Sets"), dot),
            Counts = state.Counts.Increment(Of("Counts"), source).Value.Increment(Kept, source),
            Text = state.Text.Apply(action.Text, dot).Value.Reject(action.Text, later),
            Marks = state.Marks.Apply(action.Marks, dot, stamp),
            WaitingText = state.WaitingText.Apply(action.WaitingText, dot),
            List = state.List.Apply(action.List, dot, stamp).Value.Reject(action.List, later),
            WaitingList = state.WaitingList.Apply(action.WaitingList, dot, stamp),
            Tree = state.Tree.Create(TreeNodeId.Root, Of("Tree"), dot, stamp).Value
                .Create(new TreeNodeId(dot), Of("Tree"), Dot.From(context, 1), stamp).Value
                .Create(neverCreated, Of("Tree"), Dot.From(context, 2), stamp).Value
                .Create(TreeNodeId.Root, Kept, Dot.From(context, 3), stamp),
        };
    }

    [Reducer]
    public static Catalogue Move(Catalogue state, SecretMoved action, ReplayContext context) =>
        state with { List = state.List.Apply(action.Move, Dot.From(context), context.Stamp) };

    [Reducer]
    public static Catalogue Remove(Catalogue state, SecretRemoved action, ReplayContext context)
    {
        string Of(string member) => Catalogue.SecretOf(member, action.Secret);
        return state with
        {
            Register = state.Register.Set("", context.Stamp),
            Values = state.Values.Clear(action.Values),
            Max = state.Max.Raise(""),
            Min = state.Min.Lower(Kept),
            TwoPhase = state.TwoPhase.Remove(Of("TwoPhase")),
            AddWins = state.AddWins.Remove(action.AddWins),
            RemoveWins = state.RemoveWins.Remove(Of("RemoveWins"), Dot.From(context)),
            LastWrites = state.LastWrites.Remove(Of("LastWrites"), context.Stamp),
            Registers = state.Registers.Remove(action.Registers),
            Flags = state.Flags.Remove(action.Flags),
            InnerCounters = state.InnerCounters.Update(Kept, inner => inner.Remove(action.InnerCounters)),
            Sets = state.Sets.Remove(action.Sets),
            Counts = state.Counts.Remove(action.Counts),
            Text = state.Text.Apply(action.Text, Dot.From(context)),
            List = state.List.Apply(action.List, Dot.From(context), context.Stamp),
            Tree = state.Tree.Remove(action.Node, context.Stamp),
        };
    }

    [Reducer]
    public static Catalogue Erase(Catalogue state, HiddenErased action) => state with
    {
        RemoveWins = state.RemoveWins.EraseHidden(),
        LastWrites = state.LastWrites.EraseHidden(),
        InnerCounters = state.InnerCounters.EraseHidden(),
        Counts = state.Counts.EraseHidden(),
        Marks = state.Marks.EraseHidden(state.Text),
        WaitingText = state.WaitingText.EraseHidden(),
        WaitingList = state.WaitingList.EraseHidden(),
        Tree = state.Tree.EraseHidden(""),
    };

    [Reducer]
    public static Catalogue Tick(Catalogue state, CatalogueTicked action) => state with { Ticks = state.Ticks + 1 };
}

[GossipStore(typeof(Catalogue), StateVersion = 1, OrdersByClock = false)]
public sealed partial class CatalogueStore;
