using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class EverydayCrdtFixTests
{
    [Fact]
    public async Task Without_the_attribute_a_state_holds_plain_members_beside_CRDTs()
    {
        var application = CrdtProgram.Of(
            """
            [CrdtState] sealed partial record Photo(ORSet<string> Tags, int Edits);
            [GossipAction] sealed partial record Tagged(string Tag);
            [GossipStore(typeof(Photo))] sealed partial class Photos
            {
                [Reducer] public static Photo On(Photo s, Tagged a, ReplayContext c) => s.With(tags: s.Tags.Add(a.Tag, Dot.From(c)));
            }
            """,
            "await using var store = await Photos.OpenAsync(); store.Dispatch(new Tagged(\"cat\")); return store.State.ToString();");
        await application.FixAsync(RuleIds.CrdtStateMember, "Remove [CrdtState], which a store does not need");
        await application.AssertCleanAsync();
        Assert.Equal("Photo { Tags = [cat], Edits = 0 }", await application.RunAsync());
    }
}
