using System.Globalization;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>A type gets the same treatment from source and from metadata, or the build says what it cannot see.</summary>
[Slow]
public sealed class ShapePropertyTests
{
    /// <summary>Set <c>SCUTTLEGEN_SHAPE_SEEDS</c> to try more. Seed 7 has failed once.</summary>
    public static TheoryData<int> Seeds =>
    [
        .. Enumerable.Range(1, Environment.GetEnvironmentVariable("SCUTTLEGEN_SHAPE_SEEDS") is { } count
            ? int.Parse(count, CultureInfo.InvariantCulture)
            : QuickRun.Shorten(3)).Union(QuickRun.IsOn ? [] : [7]),
    ];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_shape_round_trips_or_is_reported(int seed)
    {
        var random = new Random(seed);
        var shapes = Enumerable.Range(0, 20).Select(i => new RandomShape(random, $"Shape{i}")).ToList();
        var builds = new Dictionary<DomainView, TwoProjects>();
        foreach (var view in Enum.GetValues<DomainView>())
        {
            builds[view] = await TwoProjects.Build(
                shapes.Select(static shape => (shape.Name + ".Domain.cs", shape.Domain)),
                shapes.Select(static shape => (shape.Name + ".cs", shape.Application)),
                view);
        }

        var whole = 0;
        foreach (var shape in shapes)
        {
            var trips = builds.ToDictionary(static build => build.Key, build => Check(shape, build.Key, build.Value));
            var (own, referenced) = (trips[DomainView.SameProject], trips[DomainView.ReferenceAssembly]);
            whole += referenced?.IsWhole == true ? 1 : 0;
            if (shape.Domain.Contains("NewGuid", StringComparison.Ordinal)) continue;
            var editor = trips[DomainView.Editor];
            Assert.True(editor == referenced, $"An editor has {editor}, and a build {referenced}.\n{shape.Domain}\n{shape.Application}");
            Assert.True(own?.IsWhole != false || shape.Domain.Contains("*=", StringComparison.Ordinal), $"{own}\n{shape.Domain}");
        }

        Assert.InRange(whole, 2, shapes.Count);
    }

    /// <returns><see langword="null"/> if the shape is refused.</returns>
    private static RoundTrip? Check(RandomShape shape, DomainView view, TwoProjects build)
    {
        var found = build.Findings.Where(finding => finding.Location.SourceTree!.FilePath.Split('.')[0] == shape.Name).ToList();

        // A user can suppress SCUT3029, and the type then keeps its codec.
        if (found.Exists(static finding => finding is { Severity: DiagnosticSeverity.Error, Id: not "SCUT3029" })) return null;
        var trip = RoundTrip.Of(build, shape.Name + ".");
        var context = $"{view}: {trip}\n{string.Join('\n', found)}\n{shape.Domain}\n{shape.Application}";
        Assert.True(trip.IsWhole || found.Exists(static finding => finding.Id is "SCUT3029" or "SCUT3030"), "Not reported. " + context);
        Assert.True(trip.IsWhole == (trip.Loss is null), "The runtime misjudges it. " + context);
        Assert.True(trip.IsWhole || !shape.IsMarked || shape.Domain.Contains('_'), "The mark loses more than private fields. " + context);
        return trip;
    }
}
