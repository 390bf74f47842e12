namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>SCUT3035: a record of another project that is read without its primary constructor.</summary>
public sealed class SkippedConstructorTests
{
    private const string Struct = "public readonly record struct Line(int Sku, int Quantity = 1);";
    private const string Action = "[GossipAction] public sealed partial record Sold(ImmutableArray<Line?> Lines);";
    private const string State = "public sealed record Till(Line Last) { public static Till Initial { get; } = new(new Line()); }";

    [Theory]
    [InlineData(Struct, Action, true)]
    [InlineData("public record struct Line(int Sku, int? Quantity = 0);", Action, true)]
    [InlineData("public sealed record Line(int Sku, int Quantity = 1) { public Line() : this(0) { } }", Action, true)]
    [InlineData("public record Item(int B); public record Line(int A, int B) : Item(B) { public Line() : this(0, 0) { } }", Action, true)]
    [InlineData("public record struct Line(int Sku, decimal Off = 0, bool IsGift = false, string? Note = null);", Action, false)]
    [InlineData("public sealed record Line(int Sku, int Quantity = 1);", Action, false)]
    [InlineData(Struct, State + "[GossipStore(typeof(Till), StateVersion = 1)] public sealed partial class TillStore;", true)]
    [InlineData(Struct, State + "[GossipStore(typeof(Till))] public sealed partial class TillStore;", false)]
    public async Task It_is_reported_if_that_makes_a_difference(string domain, string application, bool isReported)
    {
        foreach (var view in Enum.GetValues<DomainView>())
        {
            var built = await TwoProjects.Build(domain, application, view);
            Assert.Equal(isReported && view != DomainView.SameProject ? 1 : 0, built.Findings.Count(found => found.Id == "SCUT3035"));
        }
    }

    [Theory]
    [InlineData("false", 0)]
    [InlineData("true", 1)]
    public async Task Only_AllMembers_changes_how_old_bytes_are_read(string allMembers, int quantity)
    {
        var built = await TwoProjects.Build(Struct, $$"""
            [GossipAction(AllMembers = {{allMembers}})] public sealed partial record Sold(Line Line);
            public static class Program
            {
                public static int Quantity() => Read<Sold>(new CborReader(new byte[] { 0x81, 0x81, 7 })).Line.Quantity;
                private static T Read<T>(CborReader reader) where T : IGossipAction<T> => T.Read(ref reader);
            }
            """);
        Assert.Equal(quantity, built.Call<int>("Quantity"));
        Assert.Equal(quantity == 0, built.Findings.Any(static found => found.Id == "SCUT3035"));
    }
}
