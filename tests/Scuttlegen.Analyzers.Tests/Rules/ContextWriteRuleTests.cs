using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The rules treat the extension methods that take the context like members of the CRDT.</summary>
public sealed class ContextWriteRuleTests
{
    [Theory]
    [InlineData(RuleIds.DroppedResult, "{ state.Title.Set(action.Text, context); return state; } // here")]
    [InlineData(RuleIds.CrdtReplaced, "=> state with { Title = LWWRegister<string>.Empty.Set(state.Title.Value, context) }; // here")]
    [InlineData(
        RuleIds.CrdtReplaced,
        "{ var t = state.Title; foreach (var x in action.Many) t = t.Set(x, context); return state with { Title = t }; }")]
    public Task Results_are_followed(string id, string body) => RuleCheck.ReportsInNoteAsync(id, body);

    [Theory]
    [InlineData("Remove(key, context)", false)]
    [InlineData("Set(\"last\", key, context)", true)]
    public async Task The_order_of_a_hash_set_matters_only_for_values(string call, bool isReported)
    {
        var found = await Analysis.RunAsync(("Test.cs", $$"""
            using Scuttlegen.Crdt;
            public static class Reducers
            {
                [Reducer] public static LWWMap<string, string> Apply(LWWMap<string, string> map, string action, ReplayContext context)
                {
                    foreach (var key in System.Collections.Immutable.ImmutableHashSet.Create(action.Split(','))) map = map.{{call}}.Value;
                    return map;
                }
            }
            """));
        Assert.True(isReported != found.IsEmpty, string.Join('\n', found));
    }
}
