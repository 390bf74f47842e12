using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class ClockOrderTests
{
    private const string Page = """
        [GossipAction] public sealed partial record Renamed(string Title);
        [CrdtState] public sealed partial record Page(LWWRegister<string> Title);
        [GossipStore(typeof(Page))] public sealed partial class PageStore
        {
            [Reducer] public static Page Rename(Page s, Renamed a, ReplayContext c) => s.With(title: s.Title.Set(a.Title, c));
        }
        public sealed class Clock(int minute) : TimeProvider
        {
            public override DateTimeOffset GetUtcNow() => new(2026, 1, 1, 0, minute, 0, TimeSpan.Zero);
        }
        """;

    [Fact]
    public Task Stores_that_hold_such_a_type_must_choose() => RuleCheck.ReportsAtMarksAsync(RuleIds.ClockOrder, """
        public record Page(LWWRegister<string> Title);
        public sealed record Derived(LWWRegister<string> Title) : Page(Title);
        public sealed record Deep(ImmutableDictionary<int, (int, Page[])?> Pages);
        public abstract record Shape { public sealed record Named(LWWMap<int, int> Names) : Shape; }
        public sealed record Id<T>(int Value);
        public sealed record Growing<T>(Growing<Growing<T>>? Next);
        public sealed record Plain(GCounter Count, Id<Page> Id, Growing<int> More, [property: LocalSlice] Page Draft);

        [GossipStore(typeof(Page))] class A; // here
        [GossipStore(typeof(Page), HasAuthority = false)] class B; // here
        [GossipStore(typeof(Derived))] class C; // here
        [GossipStore(typeof(Deep))] class D; // here
        [GossipStore(typeof(Shape))] class E; // here
        [GossipStore(typeof(LWWMap<int, int>))] class F; // here
        [GossipStore(typeof(Page), HasAuthority = true)] class G;
        [GossipStore(typeof(Page), OrdersByClock = true)] class H;
        [GossipStore(typeof(Page), OrdersByClock = false)] class I;
        [GossipStore(typeof(Plain))] class J;
        """);

    [Fact]
    public async Task A_state_of_another_assembly_is_checked()
    {
        using var image = new MemoryStream();
        var library = Programs.Compile(("Page.cs", "public sealed record Page(Scuttlegen.Crdt.LWWRegister<int> Size);"));
        Assert.True(library.WithAssemblyName("Library").Emit(image).Success);
        var program = Programs.Compile(("Store.cs", "[GossipStore(typeof(Page))] class A;"))
            .AddReferences(MetadataReference.CreateFromImage(image.ToArray()));
        Assert.Equal(RuleIds.ClockOrder, Assert.Single(await Analysis.RunAsync(program)).Id);
    }

    [Fact]
    public async Task After_the_fix_of_a_new_store_the_later_write_wins()
    {
        var program = CrdtProgram.Of(Page, """
            await using var ann = await PageStore.OpenAsync(o => o with { TimeProvider = new Clock(0) });
            await using var bob = await PageStore.OpenAsync(o => o with { TimeProvider = new Clock(1) });
            for (var i = 0; i < 1000; i++) ann.Dispatch(new Renamed("earlier"));
            bob.Dispatch(new Renamed("later"));
            return ann.State.Merge(bob.State).Title.Value;
            """);
        program.AddAdditionalFile("WireContract.Shipped.txt", "# wire contract 1\r\n\r\n");
        Assert.Equal("earlier", await program.RunAsync());

        await program.FixAllAsync(RuleIds.ClockOrder);
        await program.AssertCleanAsync();
        Assert.Equal("later", await program.RunAsync());
    }

    [Theory]
    [InlineData("WireContract.Shipped.txt", "# wire contract 1\n\"Renamed\" Renamed [Title:text]\n")]
    [InlineData("Home.razor", "@code { StoreOptions Encrypt(StoreOptions options) => options.UseRoomKey(Key); }")]
    public async Task A_shipped_or_encrypted_store_keeps_its_order_and_its_generated_code(string file, string text)
    {
        var program = CrdtProgram.Of(Page);
        program.AddAdditionalFile(file, text);
        var generated = await program.ReadGeneratedAsync();
        Assert.Equal(2, (await program.OffersAsync(RuleIds.ClockOrder)).Count);

        await program.FixAllAsync(RuleIds.ClockOrder);
        Assert.Contains("(typeof(Page), OrdersByClock = false)]", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
        Assert.Equal(WithoutHashOfSource(generated), WithoutHashOfSource(await program.ReadGeneratedAsync()));
    }

    // That hash covers the text of the store's attribute. Peers with different hashes still sync.
    private static IEnumerable<string> WithoutHashOfSource(string code) => code.Split('\n')
        .Where(static line => !line.StartsWith("//", StringComparison.Ordinal))
        .Where(static line => !line.Contains("string Rules =>", StringComparison.Ordinal))
        .Where(static line => !line.Contains("\"Scuttlegen.Code\"", StringComparison.Ordinal));
}
