using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class ReplacedTransportTests
{
    [Fact]
    public Task After_the_fix_all_transports_are_created() => CrdtProgram
        .Of("", """
            var made = "";
            ITransport Make(string name) { made += name; return new InMemoryNetwork().Connect(); }
            var o = new StoreOptions().UseTransport(_ => Make("a")).UseTransport(_ => Make("b")).UseTransport(_ => Make("c"));
            await o.TransportFactory!(o).DisposeAsync();
            return made;
            """)
        .AssertFixGivesAsync(RuleIds.ReplacedTransport, "abc");

    [Fact]
    public Task Only_a_transport_that_is_always_replaced_is_reported() => CrdtProgram.ReportsAtMarksAsync(
        """
        class Setup(ITransport t, bool isTest)
        {
            StoreOptions A(StoreOptions o) => o.UseTransport(t).AllowUnsigned().UseTransport(t); // SCUT0048
            StoreOptions B(StoreOptions o) => (o.UseTransport(t) with { Room = "a" }).UseTransport(t); // SCUT0048
            StoreOptions C(StoreOptions o) { o = o.UseTransport(t); o = o.AllowUnsigned(); return o.UseTransport(t); } // SCUT0048
            StoreOptions D(StoreOptions o) { o = o.UseTransport(t); if (isTest) o = o.UseTransport(t); return o; }
            StoreOptions E(StoreOptions o) { o = o.UseTransport(t); return isTest ? o.UseTransport(t) : o; }
            StoreOptions F(StoreOptions o) => o.UseTransports(a => a.UseTransport(t), b => b.UseTransport(t));
            StoreOptions G(StoreOptions o) => F(o).UseTransport(t);
        }
        """,
        RuleIds.ReplacedTransport);

    [Fact]
    public async Task No_fix_makes_an_argument_run_twice() => Assert.Empty(await CrdtProgram
        .Of("class C { StoreOptions M(StoreOptions o, InMemoryNetwork n) => o.UseTransport(n.Connect()).UseTransport(n.Connect()); }")
        .OffersAsync(RuleIds.ReplacedTransport));
}
