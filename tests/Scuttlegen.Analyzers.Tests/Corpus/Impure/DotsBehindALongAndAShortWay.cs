// SCUT4015: the long way reaches 'Both' at the greatest depth, and the short way must still enter it.
using Scuttlegen.Crdt;

[GossipAction] public sealed partial record Tagged(bool IsOld);

[GossipStore(typeof(ORSet<string>))]
public sealed partial class TheStore
{
    [Reducer]
    public static ORSet<string> Tag(ORSet<string> tags, Tagged action, ReplayContext context) =>
        action.IsOld ? One(tags, context) : Both(tags, context); // here

    private static ORSet<string> One(ORSet<string> tags, ReplayContext context) => Two(tags, context);
    private static ORSet<string> Two(ORSet<string> tags, ReplayContext context) => Three(tags, context);
    private static ORSet<string> Three(ORSet<string> tags, ReplayContext context) => Four(tags, context);
    private static ORSet<string> Four(ORSet<string> tags, ReplayContext context) => Five(tags, context);
    private static ORSet<string> Five(ORSet<string> tags, ReplayContext context) => Both(tags, context);
    private static ORSet<string> Both(ORSet<string> tags, ReplayContext context) => Add(Add(tags, "a", context), "b", context);
    private static ORSet<string> Add(ORSet<string> tags, string tag, ReplayContext context) => tags.Add(tag, Dot.From(context));
}
