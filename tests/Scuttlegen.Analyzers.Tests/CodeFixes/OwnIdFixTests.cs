using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>The message and the fix of SCUT4007 pass the context, where the write has such a form.</summary>
public sealed class OwnIdFixTests
{
    private const string Id = RuleIds.ReplicaIdMixedUp;

    [Theory]
    [InlineData("GCounter", "Increment(a.By)", "Increment(context)", "Increment(c)")]
    [InlineData("GCounter", "Increment(by: 2, source: /* who */ a.By)", "Increment(context, by)", "Increment(by: 2, context: /* who */ c)")]
    [InlineData("PNCounter", "Add(a.By, -2)", "Add(by, context)", "Add(-2, c)")]
    [InlineData("BoundedCounter", "Transfer(a.By, a.At.Source, 1)", "Transfer(to, rights, context)", "Transfer(a.At.Source, 1, c)")]
    [InlineData("PNCounterMap<int>", "Decrement(1, a.By, 2)", "Decrement(key, context, by)", "Decrement(1, c, 2)")]
    [InlineData("ORSet<int>", "Add(1, a.Dot)", "Add(element, context)", "Add(1, c)")]
    [InlineData("MVRegister<int>", "Set(1, a.Dot, a.Seen)", "Set(value, observed, context)", "Set(1, a.Seen, c)")]
    [InlineData("LWWRegister<int>", "Set(1, a.At)", "Set(value, context)", "Set(1, c)")]
    [InlineData("ReplicatedTree<int>", "Remove(a.Node, a.At, 3)", "Remove(node, context, n)", "Remove(a.Node, c, 3)")]
    [InlineData("ReplicatedTree<int>", "Create(a.Node, 1, a.Dot, c.Stamp)", "Create(parent, value, context)", "Create(a.Node, 1, c)")]
    [InlineData("PNCounter", "Add(a.By /* who */, -2)", "Add(by, context)", "Add(c.Source /* who */, -2)")]
    [InlineData("PNCounter", "Add(a.By, by: -2)", "Add(by, context)", "Add(c.Source, by: -2)")]
    [InlineData(
        "ReplicatedTree<int>", "Create(a.Node, 1, Dot.From(c, 2), a.At)", "context.Stamp", "Create(a.Node, 1, Dot.From(c, 2), c.Stamp)")]
    public async Task The_context_replaces_the_id_where_it_can(string crdt, string write, string advice, string after)
    {
        var program = Of(crdt, write);
        var found = Assert.Single(await program.FindAsync(), static one => one.Id == Id);
        Assert.EndsWith($"use '{advice}'", found.GetMessage(null), StringComparison.Ordinal);

        await program.ApplyFirstAsync(Id);
        Assert.Equal(await Of(crdt, after).ReadAsync(CrdtProgram.File), await program.ReadAsync(CrdtProgram.File));
        await program.AssertCleanAsync();
    }

    [Fact]
    public async Task A_dot_and_a_stamp_of_one_call_are_fixed_together()
    {
        var program = Of("ReplicatedTree<int>", "Create(a.Node, 1, a.Dot, a.At)");
        await program.FixAllAsync(Id);
        await program.AssertCleanAsync();
    }

    private static Application Of(string crdt, string write) => CrdtProgram.Of($$"""
        [GossipAction] public sealed partial record Wrote(Source By, Stamp At, Dot Dot, ObservedDots Seen, TreeNodeId Node);
        public sealed record S({{crdt}} Data);
        [GossipStore(typeof(S), OrdersByClock = true)]
        public sealed partial class Notes { [Reducer] public static S On(S s, Wrote a, ReplayContext c) => new(s.Data.{{write}}); }
        """);
}
