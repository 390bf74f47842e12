using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class InitAccessorFixTests
{
    [Fact]
    public Task An_inherited_property_gets_the_accessor() => Fixing.BecomesAsync(
        new InitAccessorFix(),
        """
        [Scuttlegen.GossipAction] public sealed partial record {|SCUT3001:Done|}(int Count) : Message(Count);
        public abstract record Message(int Count) { public int Twice { get; } = 2 * Count; }
        """,
        """
        [Scuttlegen.GossipAction] public sealed partial record Done(int Count) : Message(Count);
        public abstract record Message(int Count) { public int Twice { get; init; } = 2 * Count; }
        """);

    [Fact]
    public Task An_override_cannot_get_one() => Fixing.IsNotOfferedAsync(
        new InitAccessorFix(),
        """
        [Scuttlegen.GossipAction]
        public sealed partial record Done(int Count) : Message { public override int {|SCUT3001:Twice|} { get; } = 2 * Count; }
        public abstract record Message { public abstract int Twice { get; } }
        """);
}
