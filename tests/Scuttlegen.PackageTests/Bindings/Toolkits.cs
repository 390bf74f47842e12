using System.IO.Compression;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.PackageTests.Bindings;

/// <summary>Finds the assemblies of the packed version and of the releases.</summary>
internal static class Toolkits
{
    private static readonly string Releases =
        Path.Combine(Packages.Metadatum("RepositoryRoot"), "tests/Scuttlegen.Releases.Tests/Released");

    /// <summary>The releases that have kept their generators.</summary>
    public static IEnumerable<string> Baselines => Directory.GetDirectories(Releases)
        .Where(static folder => File.Exists(Path.Combine(folder, "build.zip")))
        .Select(static folder => Path.GetFileName(folder))
        .OrderBy(Version.Parse);

    /// <summary>Restores all libraries into a folder. The releases share the other assemblies that this brings.</summary>
    public static async Task<(Toolkit Packed, List<Toolkit> Released)> LoadAsync(Packages packages, string folder)
    {
        var isOurs = (await ResolveAsync(packages, folder)).ToLookup(static path => Toolkit.IsOurs(Path.GetFileName(path)));
        var others = isOurs[false].Select(static path => MetadataReference.CreateFromFile(path)).ToList();
        var released = Baselines.Select(version => new Toolkit(Extract(version, Path.Combine(folder, version)), others));
        return (new Toolkit(isOurs[true], others), [.. released]);
    }

    private static string[] Extract(string version, string folder)
    {
        ZipFile.ExtractToDirectory(Path.Combine(Releases, version, "peer.zip"), folder);
        ZipFile.ExtractToDirectory(Path.Combine(Releases, version, "build.zip"), folder);
        return Directory.GetFiles(folder, "Scuttlegen.*.dll");
    }

    private static async Task<IEnumerable<string>> ResolveAsync(Packages packages, string folder)
    {
        var libraries = packages.Names().Where(name => packages.Files(name).Contains($"lib/net11.0/{name}.dll"));
        await File.WriteAllTextAsync(Path.Combine(folder, "All.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <RestoreAdditionalProjectSources>{packages.Feed}</RestoreAdditionalProjectSources>
                <NoWarn>NU1603</NoWarn>
                <NuGetAudit>false</NuGetAudit>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="{string.Join(';', libraries)}" Version="{packages.Version}" />
              </ItemGroup>
            </Project>
            """);

        var result = Path.Combine(folder, "items.json");
        var resolving = await Dotnet.RunAsync(
            folder,
            new Dictionary<string, string> { ["NUGET_PACKAGES"] = packages.Cache },
            "build", "-t:ResolveReferences;ResolveLockFileAnalyzers", "-getItem:ReferencePath,Analyzer", $"-getResultOutputFile:{result}");
        Assert.True(resolving.ExitCode == 0, resolving.Output);

        var items = JsonNode.Parse(await File.ReadAllTextAsync(result))!["Items"]!;
        var tools = PathsOf("Analyzer").Where(static path => Path.GetFileName(path) is Toolkit.GeneratorsFile or Toolkit.AnalyzersFile);
        return PathsOf("ReferencePath").Concat(tools);

        IEnumerable<string> PathsOf(string item) => items[item]!.AsArray().Select(static one => (string)one!["FullPath"]!);
    }
}
