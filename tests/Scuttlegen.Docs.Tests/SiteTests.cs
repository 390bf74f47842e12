using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Scuttlegen.Site;
using Xunit;

namespace Scuttlegen.Docs.Tests;

/// <summary>The documentation site has every page and every public type, and nothing broken.</summary>
public sealed class SiteTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-site-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_site_builds_without_warnings()
    {
        var build = Path.GetRelativePath(Repository.PathOf("tests/Scuttlegen.Docs.Tests/bin"), AppContext.BaseDirectory);
        var program = Repository.PathOf(Path.Combine("eng/Site/bin", build, "Site.dll"));
        // The tutorials, which run at the same time, change the folder of this process, and delete it.
        var start = new ProcessStartInfo("dotnet", [program, _folder])
        {
            WorkingDirectory = Repository.PathOf(""),
            RedirectStandardError = true,
        };
        using var site = Process.Start(start)!;
        var errors = await site.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.True(errors.Length == 0, errors);
        Assert.True(File.Exists(Path.Combine(_folder, "html", "index.html")));
        Assert.True(File.Exists(Path.Combine(_folder, "html", "api", "Scuttlegen.StoreOptions.html")));
        Assert.True(File.Exists(Path.Combine(_folder, "html", "api", "Scuttlegen.IFeedStorage.html")), "A hidden port is missing.");

        var index = await File.ReadAllTextAsync(Path.Combine(_folder, "html", "llms.txt"), TestContext.Current.CancellationToken);
        Assert.Contains("## The server: Browsers\n\n- [Blazor]", index, StringComparison.Ordinal);
        Assert.Contains("- [Your first application](docs/tutorials/first-application.md): from an", index, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(_folder, "html", "docs/tutorials/first-application.md")));

        var search = await File.ReadAllTextAsync(Path.Combine(_folder, "html", "index.json"), TestContext.Current.CancellationToken);
        Assert.Contains("docs/reference/sqlite.html", search, StringComparison.Ordinal);
        Assert.Contains("ORSet", JsonNode.Parse(search)!["api/Scuttlegen.Crdt.ORSet-1.html"]!["keywords"]!.ToString().Split(' '));
    }

    [Fact]
    public void A_broken_link_fails_the_site()
    {
        File.Copy(Repository.PathOf("eng/Site/docfx.json"), Path.Combine(_folder, "docfx.json"));
        File.WriteAllText(Path.Combine(_folder, "README.md"), "# Page\n\n[moved](docs/moved.md)");
        Assert.Contains("docs/moved.md", Docfx.Run(Repository.PathOf(""), "build", _folder), StringComparison.Ordinal);
    }

    /// <summary>The compiler's warning CS1591 is about public members without documentation, and warnings are errors.</summary>
    [Fact]
    public void No_package_allows_undocumented_members()
    {
        var packages = Repository.Find("src", "*.csproj")
            .Where(static project => IsTrue(project, "IsPackable") && !IsTrue(project, "IsRoslynComponent"))
            .ToList();
        Assert.NotEmpty(packages);
        Assert.All(packages, static project => Assert.True(IsTrue(project, "GenerateDocumentationFile"), project));
        Assert.True(IsTrue("Directory.Build.props", "TreatWarningsAsErrors"));
        var settings = Repository.Find("src", "*.*")
            .Where(static file => Path.GetExtension(file) is ".cs" or ".csproj" or ".props" or ".targets" or ".editorconfig")
            .Concat(["Directory.Build.props", "Directory.Build.targets", ".editorconfig"]);
        Assert.DoesNotContain(settings, static file => Repository.Read(file).Contains("CS1591", StringComparison.Ordinal));
    }

    private static bool IsTrue(string project, string property) =>
        XDocument.Parse(Repository.Read(project)).Descendants(property).Any(static value => value.Value == "true");
}
