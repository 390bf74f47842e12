using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class HookModifierFixTests
{
    [Theory]
    [InlineData("SCUT0019", "[Signer] Added Sign(Added a, SignerContext c) => new(a.By * 2);", "6")]
    [InlineData("SCUT0022", "[Admission] bool Admit(Added a, Update u, History<Sum> h) => true;", "3")]
    [InlineData("SCUT0026", "[StateMigration(From = 1)] Sum Migrate(OldSum old) => new(old.Value);", "3")]
    [InlineData("SCUT0029", "[GossipAction] public sealed partial record Old; [Upcast] Added Convert(Old old) => new(1);", "3")]
    public async Task A_private_instance_hook_becomes_valid(string rule, string hook, string sum)
    {
        var program = CrdtProgram.Of(
            $$"""
            [GossipAction] public sealed partial record Added(int By);
            public sealed record OldSum(int Value);
            public sealed record Sum(long Value = 0);
            [GossipStore(typeof(Sum), StateVersion = 2)]
            public sealed partial class Sums
            {
                [Reducer] public static Sum Add(Sum s, Added a) => new(s.Value + a.By);
                {{hook}}
            }
            """,
            "await using var store = await Sums.OpenAsync(); store.Dispatch(new Added(3)); return $\"{store.State.Value}\";");

        await program.ApplyFirstAsync(rule);

        await program.AssertCleanAsync();
        Assert.Equal(sum, await program.RunAsync());
    }
}
