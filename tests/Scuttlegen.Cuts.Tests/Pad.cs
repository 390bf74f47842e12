using System.Collections.Immutable;
using Scuttlegen.Crdt;
using Scuttlegen.Runtime;

namespace Scuttlegen.Cuts.Tests;

[GossipAction("pad.line")]
public sealed partial record LineAdded(string Text);

/// <summary>Adds a line that says whether the update follows a cut.</summary>
[GossipAction("pad.remark")]
public sealed partial record Remarked(string Text);

[GossipAction("pad.edit")]
public sealed partial record TextEdited(ReplicatedText.Edit Edit);

[GossipAction("pad.tag")]
public sealed partial record Tagged(string Tag);

[GossipAction("pad.untag")]
public sealed partial record Untagged(ORSet<string>.Removal Removal);

/// <summary>Counts only if its page is the next one.</summary>
[GossipAction("pad.page")]
public sealed partial record PageTurned(int Page);

[LocalAction]
public sealed record DraftTyped(string Text);

/// <summary>A state with plain values, CRDTs, draws and a local slice. It can be cut.</summary>
public sealed record Pad(
    ImmutableList<string> Lines,
    ReplicatedText Text,
    ORSet<string> Tags,
    int Page,
    ImmutableSortedSet<Guid> Ids,
    [property: LocalSlice] string Draft)
{
    public static Pad Initial { get; } = new([], ReplicatedText.Empty, ORSet<string>.Empty, 0, [], "");
}

[GossipStore(typeof(Pad), StateVersion = 1, OrdersByClock = true)]
public sealed partial class PadStore
{
    internal static ReplayTable<Pad> Table { get; } = new GossipTable();
}

internal static class PadReducers
{
    [Reducer]
    public static Pad Add(Pad state, LineAdded action, ReplayContext context) =>
        state with { Lines = state.Lines.Add(action.Text), Ids = state.Ids.Add(context.NewGuid()) };

    [Reducer]
    public static Pad Remark(Pad state, Remarked action, ReplayContext context) =>
        state with { Lines = state.Lines.Add(context.FollowsCut ? $"{action.Text}, late" : action.Text) };

    [Reducer]
    public static Pad Edit(Pad state, TextEdited action, ReplayContext context) =>
        state with { Text = state.Text.Apply(action.Edit, Dot.From(context)) };

    [Reducer]
    public static Pad Tag(Pad state, Tagged action, ReplayContext context) =>
        state with { Tags = state.Tags.Add(action.Tag, Dot.From(context)) };

    [Reducer]
    public static Pad Untag(Pad state, Untagged action) => state with { Tags = state.Tags.Remove(action.Removal) };

    [Reducer]
    public static Pad Turn(Pad state, PageTurned action) => state with { Page = action.Page };

    [Reducer(Slice = nameof(Pad.Draft))]
    public static string Type(string draft, DraftTyped action) => action.Text;

    [Guard]
    public static bool IsNext(Pad state, PageTurned action) => action.Page == state.Page + 1;
}
