namespace Scuttlegen.PackageTests;

public sealed partial class ConsumerTests
{
    [Theory]
    [InlineData("OtherLibraries")]
    [InlineData("OwnFolds")]
    [InlineData("BothPackages")]
    public async Task The_package_of_the_analyzers_reports_the_marked_lines(string consumer)
    {
        var marks = (await consumers.ReadAsync(consumer, "Folds.cs")).Split('\n')
            .SelectMany((line, index) => line.Split("// ").Skip(1).Select(id => (Place: $"Folds.cs({index + 1},", Id: id.Trim())))
            .ToList();
        var found = consumers.Diagnostics(consumer);

        Assert.True(marks.Count == found.Count, string.Join('\n', found));
        Assert.All(marks, mark => Assert.Contains(found, line => line.Contains(mark.Place) && line.Contains($"warning {mark.Id}")));
    }

    [Fact]
    public async Task With_both_packages_the_compiler_gets_the_analyzers_once()
    {
        var items = await consumers.DotnetAsync("BothPackages", "msbuild", "-t:ResolveReferences", "-getItem:Analyzer");
        Assert.Single(items.Output.Split('\n'), line => line.Contains("\"Filename\": \"Scuttlegen.Analyzers\""));
    }
}
