using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class DiscardedResultTests
{
    [Theory]
    [InlineData("o.UseSigner(_ => null!);")]
    [InlineData("o.AllowUnsigned().UseSigner(_ => null!);")]
    [InlineData("Array.ForEach([1], n => o.UseSigner(_ => null!));")]
    [InlineData("Sign(o); static StoreOptions Sign(StoreOptions given) => given.UseSigner(_ => null!);")]
    public Task After_the_fix_the_option_is_set(string code) => CrdtProgram
        .Of("", $"await Task.Yield(); var o = new StoreOptions(); {code} return (o.SignerFactory != null).ToString();")
        .AssertFixGivesAsync(RuleIds.DiscardedResult, "True");

    [Fact]
    public Task Only_copies_that_nothing_reads_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        """
        [Scuttlegen.Tables.Row] public sealed partial record Part(int Id, string Name);
        class Setup(StoreOptions kept)
        {
            Action<StoreOptions> A = o => o.AllowUnsigned(); // SCUT0044
            void B(StoreOptions? o) => o?.AllowUnsigned(); // SCUT0044
            void C(StoreOptions o) { o = o with { Room = "a" }; } // SCUT0044
            StoreOptions D(StoreOptions o) { var copy = o.AllowUnsigned(); return o; } // SCUT0044
            void E(Scuttlegen.Tables.Table<int, Part> parts) { parts.Remove(1); } // SCUT0044
            void F(Scuttlegen.Tables.Patch<Part> patch) { patch.With("Name", "a"); } // SCUT0044
            void G(ref StoreOptions o) { o = o.AllowUnsigned(); }
            void H() { kept = kept.AllowUnsigned(); _ = kept.AllowUnsigned(); }
            void I(StoreOptions o) { while (o.Room != "a") o = o with { Room = "a" }; }
            Action Throws(StoreOptions o) => () => o.UseSigner(null!);
            void J(StoreOptions[] all) { all.Single(); }
        }
        """,
        RuleIds.DiscardedResult);

    [Fact]
    public async Task No_fix_assigns_to_a_parameter_that_is_not_read_again() => Assert.Empty(
        await CrdtProgram.Of("class C { void M(StoreOptions o) { o.AllowUnsigned(); } }").OffersAsync(RuleIds.DiscardedResult));
}
