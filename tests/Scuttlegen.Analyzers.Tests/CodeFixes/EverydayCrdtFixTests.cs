using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class EverydayCrdtFixTests
{
    [Theory]
    [InlineData("s = s.With(tags: s.Tags.Add(tag, Dot.From(c)));", "[cat, sea]")]
    [InlineData("{ s = s with { Tags = s.Tags.Add(tag + tag, Dot.From(c)) }; }", "[catcat, seasea]")]
    [InlineData("{\n// Each tag counts.\ns = s.With(tags: s.Tags.Add(tag, Dot.From(c)));\n}", "[cat, sea]")]
    public Task A_loop_of_additions_becomes_a_range(string body, string right) =>
        Tagging(body).AssertFixGivesAsync(RuleIds.DotCollision, right);

    [Theory]
    [InlineData("s = s.With(tags: s.Tags.Add(tag, Dot.From(c)), edits: s.Edits.Increment(c.Source));")]
    [InlineData("s = s.With(tags: s.Tags.Add(tag + s.Tags.Count, Dot.From(c)));")]
    [InlineData("s = tag == \"\" ? s : s.With(tags: s.Tags.Add(tag, Dot.From(c)));")]
    public async Task A_loop_that_does_more_stays(string body) => Assert.Empty(await Tagging(body).OffersAsync(RuleIds.DotCollision));

    [Theory]
    [InlineData("7", 1)]
    [InlineData("a.Ids[0]", 0)]
    public async Task A_key_that_could_throw_stays_in_its_loop(string key, int offers)
    {
        var application = CrdtProgram.Of($$"""
            [GossipAction] sealed partial record Linked(ImmutableArray<int> Ids);
            sealed record Graph(ORMultiMap<int, int> Links)
            {
                [Reducer]
                public static Graph On(Graph s, Linked a, ReplayContext c)
                {
                    var links = s.Links;
                    foreach (var id in a.Ids) links = links.Add({{key}}, id, Dot.From(c));
                    return new(links);
                }
            }
            """);
        Assert.Equal(offers, (await application.OffersAsync(RuleIds.DotCollision)).Count);
    }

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

    private static Application Tagging(string body) => CrdtProgram.Of(
        $$"""
        [CrdtState] sealed partial record Photo(ORSet<string> Tags, GCounter Edits);
        [GossipAction] sealed partial record Tagged(ImmutableArray<string> Tags);
        [GossipStore(typeof(Photo))] sealed partial class Photos
        {
            [Reducer] public static Photo On(Photo s, Tagged a, ReplayContext c) { foreach (var tag in a.Tags) {{body}} return s; }
        }
        """,
        "await using var store = await Photos.OpenAsync(); store.Dispatch(new Tagged([\"sea\", \"cat\"])); "
            + "return $\"{store.State.Tags}\";");
}
