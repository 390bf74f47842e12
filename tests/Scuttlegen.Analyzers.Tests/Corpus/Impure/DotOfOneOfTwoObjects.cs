// SCUT4007: only one of the two objects comes from the context.
using Scuttlegen.Crdt;

public sealed record Own(Dot Dot);

[GossipAction] public sealed partial record Tagged(string Tag, bool IsOld);

[GossipStore(typeof(ORSet<string>))]
public sealed partial class TheStore
{
    [Reducer]
    public static ORSet<string> Tag(ORSet<string> tags, Tagged action, ReplayContext context)
    {
        var own = action.IsOld ? new Own(default) : OwnOf(context);
        return tags.Add(action.Tag, own.Dot); // here

        static Own OwnOf(ReplayContext context) => new(Dot.From(context));
    }
}
