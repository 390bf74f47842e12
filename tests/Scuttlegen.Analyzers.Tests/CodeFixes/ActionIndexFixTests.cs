using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class ActionIndexFixTests
{
    private const string Removal = "=> new(s.Items.RemoveAt(a.Index));";

    // Three people see the same list. Two of them delete its first item, and one deletes the second.
    private const string ConcurrentDeletions = """
        Item Make(int n) => new(new(n.ToString("D32")), n);
        var seen = new S([Make(1), Make(2), Make(3), Make(4)]);
        var merged = new[] { 0, 0, 1 }.Select(row => new Deleted(row)).Aggregate(seen, Rules.Delete);
        return await Task.FromResult(string.Concat(merged.Items.Select(item => item.Number)));
        """;

    [Theory]
    [InlineData("Guid", "ImmutableList", Removal)]
    [InlineData("string", "ImmutableArray", "=> a.Index < s.Items.Length ? new(s.Items.RemoveAt(a.Index)) : s;")]
    [InlineData("Key", "ImmutableList", "{ if (a.Index < 0) return s; var item = s.Items[a.Index]; return new(s.Items.Remove(item)); }")]
    [InlineData("Guid", "ImmutableArray", "{ var copy = s.Items.ToList(); copy.RemoveAt(a.Index); return new([.. copy]); }")]
    public async Task Callers_must_pass_the_id_and_each_deletion_then_hits_its_own_item(string id, string list, string body)
    {
        var program = CrdtProgram.Of(Types(body, id, list), ConcurrentDeletions);
        Assert.Equal("3", await program.RunAsync());

        await program.FixAllAsync(RuleIds.ActionIndex);
        Assert.Contains(await program.FindAsync(), found => found is { Id: "CS1503", Severity: DiagnosticSeverity.Error });
        await program.EditAsync(text => text.Replace("Deleted(row)", "Deleted(seen.Items[row].Id)"));

        await program.AssertCleanAsync();
        Assert.Equal("34", await program.RunAsync());
    }

    [Fact]
    public async Task The_fix_warns_of_old_logs_and_keeps_comments()
    {
        var program = ProgramWith("=>\n        // Why.\n        new(s.Items.RemoveAt(a.Index));");
        Assert.Contains("changes how old logs replay", Assert.Single(await program.OffersAsync(RuleIds.ActionIndex)).Title);

        await program.FixAllAsync(RuleIds.ActionIndex);

        Assert.EndsWith(
            """
                [Reducer] public static S Delete(S s, Deleted a)
                {
                    var index = s.Items.FindIndex(item => item.Id == a.Id);
                    if (index < 0)
                        return s;

                    // Why.
                    return new(s.Items.RemoveAt(index));
                }
            }
            """,
            await program.ReadAsync(CrdtProgram.File));
    }

    [Fact]
    public async Task Two_indexes_of_one_action_are_fixed_in_turn()
    {
        var program = CrdtProgram.Of("""
            [GossipAction] public sealed partial record Paired(int LeftIndex, int Right);
            public sealed record Item(Guid Id);
            public sealed record S(ImmutableList<Item> Left, ImmutableList<Item> Right);
            [GossipStore(typeof(S))] public sealed partial class Rules
            {
                [Reducer] public static S Pair(S s, Paired a) => new(s.Left.RemoveAt(a.LeftIndex), s.Right.RemoveAt(a.Right));
            }
            """);

        Assert.Equal(2, await program.FixAllAsync(RuleIds.ActionIndex));
        Assert.Equal(1, await program.FixAllAsync(RuleIds.ActionIndex));

        await program.AssertCleanAsync();
        Assert.Contains("Paired(Guid LeftId, Guid RightId)", await program.ReadAsync(CrdtProgram.File));
    }

    [Theory]
    [InlineData(Removal, "long")]
    [InlineData(Removal + " [Reducer(Until = 1)] public static S Old(S s, Deleted a) " + Removal)]
    [InlineData("=> new(s.Items.RemoveAt(a.Index - 1));")]
    [InlineData("=> new(s.Items.RemoveRange(a.Index, 2));")]
    [InlineData("=> new(s.Items.Reverse().RemoveAt(a.Index));")]
    [InlineData("=> a.Index < 0 ? new([]) : new(s.Items.RemoveAt(a.Index));")]
    [InlineData("{ s = new(s.Items.Reverse()); return new(s.Items.RemoveAt(a.Index)); }")]
    [InlineData("{ var copy = s.Items.ToList(); copy.Reverse(); copy.RemoveAt(a.Index); return new([.. copy]); }")]
    [InlineData("{ var index = 0; return new(s.Items.RemoveAt(a.Index).RemoveAt(index)); }")]
    public async Task No_fix_is_offered_if_an_id_cannot_safely_replace_the_index(string body, string id = "Guid") =>
        Assert.Empty(await ProgramWith(body, id).OffersAsync(RuleIds.ActionIndex));

    private static Application ProgramWith(string body, string id = "Guid") => CrdtProgram.Of(Types(body, id, "ImmutableList"));

    private static string Types(string body, string id, string list) => $$"""
        [GossipAction] public sealed partial record Deleted(int Index);
        public readonly record struct Key(string Value);
        public sealed record Item({{id}} Id, int Number);
        public sealed record S({{list}}<Item> Items);
        [GossipStore(typeof(S))] public sealed partial class Rules
        {
            [Reducer] public static S Delete(S s, Deleted a) {{body}}
        }
        """;
}
