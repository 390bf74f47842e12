using System.IO.Compression;
using System.Reflection;
using System.Xml.Linq;

[assembly: AssemblyFixture(typeof(Scuttlegen.PackageTests.Packages))]

namespace Scuttlegen.PackageTests;

/// <summary>Every package of the repository, packed once for all tests from what this project's build has built.</summary>
public sealed class Packages : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-packages-");

    /// <summary>The version of all packages.</summary>
    public string Version { get; } = Metadatum("PackageVersion");

    /// <summary>Where the packages are.</summary>
    public string Feed => Path.Combine(_folder.FullName, "feed");

    /// <summary>NuGet's cache for all builds of the tests. It begins empty, because the machine's may hold stale packages.</summary>
    public string Cache => Path.Combine(_folder.FullName, "cache");

    /// <summary>The machine's cache, unless it holds packages of Scuttlegen. It saves unpacking the others again.</summary>
    public static string Fallback { get; } =
        Directory.GetDirectories(Metadatum("MachineCache"), "scuttlegen*") is [] ? Metadatum("MachineCache") : "";

    public async ValueTask InitializeAsync()
    {
        var filter = Path.Combine(Metadatum("RepositoryRoot"), "src", "Packages.slnf");
        var packing = await Dotnet.RunAsync(
            _folder.FullName, new Dictionary<string, string>(), "pack", filter, "--no-build", "--configuration", Metadatum("Configuration"), "--output", Feed, "--nologo", "--verbosity", "quiet",
            $"-p:UseNpm={!QuickRun.IsOn}");
        Assert.True(packing.ExitCode == 0, packing.Output);
    }

    public ValueTask DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    /// <summary>The names of the packages.</summary>
    public IEnumerable<string> Names()
    {
        QuickRun.LeaveOut("need npm");
        return Directory.EnumerateFiles(Feed).Select(file => Path.GetFileName(file)).Select(file => file.Replace($".{Version}.nupkg", "", StringComparison.Ordinal)).Order(StringComparer.Ordinal);
    }

    /// <summary>The names of the projects that say they are a package.</summary>
    public static IEnumerable<string> PackableProjects() => Directory
        .EnumerateFiles(Path.Combine(Metadatum("RepositoryRoot"), "src"), "*.csproj", new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 1 })
        .Where(project => XDocument.Load(project).Descendants("IsPackable").Any(element => element.Value == "true"))
        .Select(project => Path.GetFileNameWithoutExtension(project))
        .Order(StringComparer.Ordinal);

    /// <summary>The files of a package, those of the container format left out.</summary>
    public IEnumerable<string> Files(string package)
    {
        using var archive = Open(package);
        return [.. archive.Entries.Select(entry => entry.FullName)
            .Where(name => name != "[Content_Types].xml" && !name.StartsWith("_rels/", StringComparison.Ordinal) && !name.StartsWith("package/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)];
    }

    public XElement Metadata(string package)
    {
        using var archive = Open(package);
        using var nuspec = archive.GetEntry(package + ".nuspec")!.Open();
        return XDocument.Load(nuspec).Root!.Elements().Single(element => element.Name.LocalName == "metadata");
    }

    public byte[] Read(string package, string file)
    {
        using var archive = Open(package);
        using var content = archive.GetEntry(file)!.Open();
        using var copy = new MemoryStream();
        content.CopyTo(copy);
        return copy.ToArray();
    }

    /// <summary>Copies a package into another feed, as if it were of another release.</summary>
    public void CopyAs(string package, string version, string feed)
    {
        var path = Path.Combine(feed, $"{package}.{version}.nupkg");
        File.Copy(Path.Combine(Feed, $"{package}.{Version}.nupkg"), path);
        var metadata = Metadata(package);
        metadata.SetElementValue(metadata.Name.Namespace + "version", version);
        using var archive = ZipFile.Open(path, ZipArchiveMode.Update);
        using var nuspec = archive.GetEntry(package + ".nuspec")!.Open();
        nuspec.SetLength(0);
        metadata.Document!.Save(nuspec);
    }

    public static string Metadatum(string key) =>
        typeof(Packages).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!;

    private ZipArchive Open(string package)
    {
        if (package is "Scuttlegen.Browser" or "Scuttlegen.Editors") QuickRun.LeaveOut("need npm");
        return ZipFile.OpenRead(Path.Combine(Feed, $"{package}.{Version}.nupkg"));
    }
}
