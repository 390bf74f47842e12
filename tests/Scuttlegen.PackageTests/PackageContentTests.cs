using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Xml.Linq;

namespace Scuttlegen.PackageTests;

/// <summary>What is in the packages, and what they ask for: exactly.</summary>
public sealed class PackageContentTests(Packages packages)
{
    private static readonly string[] Roslyn =
    [
        "analyzers/dotnet/cs/Scuttlegen.Analyzers.dll",
        "analyzers/dotnet/cs/Scuttlegen.CodeFixes.dll",
        "analyzers/dotnet/cs/Scuttlegen.Generators.dll",
    ];

    private static readonly string[] EditorAssets =
    [
        "staticwebassets/carets.js",
        "staticwebassets/changes.js",
        "staticwebassets/code-mirror.js",
        "staticwebassets/connection.js",
        "staticwebassets/edits.js",
        "staticwebassets/exchange.js",
        "staticwebassets/lib/code-mirror.js",
        "staticwebassets/lib/licenses.txt",
        "staticwebassets/lib/quill.css",
        "staticwebassets/lib/quill.js",
        "staticwebassets/quill-document.js",
        "staticwebassets/quill-paste.js",
        "staticwebassets/quill.js",
        "staticwebassets/text-box.js",
        "staticwebassets/text-copy.js",
    ];

    private static readonly string[] BrowserAssets =
    [
        "staticwebassets/database.js",
        "staticwebassets/indexedDb.js",
        "staticwebassets/inspector.js",
        "staticwebassets/libsodium.js",
        "staticwebassets/libsodium.license.txt",
        "staticwebassets/libsodium.wasm",
        "staticwebassets/moving.js",
        "staticwebassets/records.js",
        "staticwebassets/sodium.js",
        "staticwebassets/storedLog.js",
        "staticwebassets/tabs.js",
        "staticwebassets/webRtc.js",
    ];

    private static readonly string[] Build =
    [
        "buildMultiTargeting/Scuttlegen.Runtime.targets",
        "buildTransitive/Scuttlegen.Runtime.targets",
        "buildTransitive/net11.0/Scuttlegen.Analysis.targets",
        "buildTransitive/net11.0/Scuttlegen.Relaxed.globalconfig",
        "buildTransitive/net11.0/Scuttlegen.Runtime.targets",
        "buildTransitive/net11.0/Scuttlegen.Strict.globalconfig",
        "buildTransitive/net11.0/Scuttlegen.Versions.targets",
        "buildTransitive/net11.0/ShipWireContract.cs",
    ];

    [Fact]
    public void These_packages_and_no_others() => Assert.Equal(
        [
            "Scuttlegen",
            "Scuttlegen.Analyzers",
            "Scuttlegen.AspNetCore",
            "Scuttlegen.Blazor",
            "Scuttlegen.Browser",
            "Scuttlegen.Crdt",
            "Scuttlegen.Ed25519",
            "Scuttlegen.Editors",
            "Scuttlegen.Encryption",
            "Scuttlegen.EntityFrameworkCore",
            "Scuttlegen.Inspector",
            "Scuttlegen.Nats",
            "Scuttlegen.Orleans",
            "Scuttlegen.Postgres",
            "Scuttlegen.Rooms",
            "Scuttlegen.Runtime",
            "Scuttlegen.S3",
            "Scuttlegen.Sqlite",
            "Scuttlegen.Streams",
            "Scuttlegen.Templates",
            "Scuttlegen.Testing",
            "Scuttlegen.Tool",
        ],
        packages.Names());

    [Fact]
    public void The_analyzers_come_without_a_runtime()
    {
        Assert.Empty(Dependencies("Scuttlegen.Analyzers"));
        Assert.Equal(
            [
                "README.md",
                "Scuttlegen.Analyzers.nuspec",
                "analyzers/dotnet/cs/Scuttlegen.Analyzers.dll",
                "analyzers/dotnet/cs/Scuttlegen.CodeFixes.dll",
                "build/Scuttlegen.Analysis.targets",
                "build/Scuttlegen.Analyzers.targets",
                "build/Scuttlegen.Relaxed.globalconfig",
                "build/Scuttlegen.Strict.globalconfig",
                "icon.png",
            ],
            packages.Files("Scuttlegen.Analyzers"));
    }

    [Fact]
    public void The_bundle_has_no_code_and_no_settings() =>
        Assert.Equal(["README.md", "Scuttlegen.nuspec", "icon.png"], packages.Files("Scuttlegen"));

    [Fact]
    public void The_solution_filter_packs_every_package() => Assert.Equal(Packages.PackableProjects(), packages.Names());

    [Theory]
    [InlineData("Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.AspNetCore")]
    [InlineData("Scuttlegen.Blazor")]
    [InlineData("Scuttlegen.Browser")]
    [InlineData("Scuttlegen.Crdt")]
    [InlineData("Scuttlegen.Ed25519")]
    [InlineData("Scuttlegen.Encryption")]
    [InlineData("Scuttlegen.Inspector")]
    [InlineData("Scuttlegen.Editors")]
    [InlineData("Scuttlegen.EntityFrameworkCore")]
    [InlineData("Scuttlegen.Nats")]
    [InlineData("Scuttlegen.Orleans")]
    [InlineData("Scuttlegen.Postgres")]
    [InlineData("Scuttlegen.Rooms")]
    [InlineData("Scuttlegen.S3")]
    [InlineData("Scuttlegen.Sqlite")]
    [InlineData("Scuttlegen.Streams")]
    [InlineData("Scuttlegen.Testing")]
    public void A_package_holds_its_library_its_documentation_and_the_readme(string package)
    {
        string[] expected = ["README.md", "icon.png", $"{package}.nuspec", $"lib/net11.0/{package}.dll", $"lib/net11.0/{package}.xml"];
        if (package == "Scuttlegen.Runtime") expected = [.. expected, .. Roslyn, .. Build];
        if (package == "Scuttlegen.Browser") expected = [.. expected, .. BrowserAssets, .. ListsOfAssets()];
        if (package == "Scuttlegen.Editors") expected = [.. expected, .. EditorAssets, .. ListsOfAssets()];
        Assert.Equal(expected.Order(StringComparer.Ordinal), packages.Files(package));

        string[] ListsOfAssets() =>
        [
            "build/Microsoft.AspNetCore.StaticWebAssets.targets",
            $"build/{package}.PackageAssets.json",
            $"build/{package}.targets",
            $"buildMultiTargeting/{package}.targets",
            $"buildTransitive/{package}.targets",
        ];
    }

    [Theory]
    [InlineData("Scuttlegen", "Scuttlegen.Crdt", "Scuttlegen.Ed25519", "Scuttlegen.Nats", "Scuttlegen.Sqlite")]
    [InlineData("Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Crdt", "Scuttlegen.Runtime", "System.IO.Hashing")]
    [InlineData("Scuttlegen.Ed25519", "NSec.Cryptography", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Encryption", "NSec.Cryptography", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Inspector", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Nats", "NATS.Client.Core", "NATS.Client.JetStream", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.S3", "AWSSDK.S3", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Sqlite", "Microsoft.Data.Sqlite", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.Streams", "Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.AspNetCore", "OpenTelemetry.Api.ProviderBuilderExtensions", "Scuttlegen.Inspector", "Scuttlegen.Streams")]
    [InlineData("Scuttlegen.EntityFrameworkCore", "Microsoft.EntityFrameworkCore.Relational", "Scuttlegen.Rooms")]
    [InlineData("Scuttlegen.Orleans", "Microsoft.Orleans.Connections.Security", "Microsoft.Orleans.Runtime", "Scuttlegen.Postgres")]
    [InlineData("Scuttlegen.Postgres", "Npgsql", "Scuttlegen.Rooms")]
    [InlineData("Scuttlegen.Rooms", "Scuttlegen.AspNetCore", "Scuttlegen.Ed25519", "Scuttlegen.Sqlite")]
    [InlineData(
        "Scuttlegen.Blazor",
        "Microsoft.AspNetCore.Components.Authorization",
        "Microsoft.AspNetCore.Components.Web",
        "Scuttlegen.Runtime",
        "Scuttlegen.Streams")]
    [InlineData("Scuttlegen.Browser", "Scuttlegen.Inspector", "Scuttlegen.Runtime", "Scuttlegen.Streams")]
    [InlineData("Scuttlegen.Editors", "Microsoft.AspNetCore.Components.Web", "Scuttlegen.Crdt")]
    [InlineData("Scuttlegen.Testing", "CsCheck", "Scuttlegen.Crdt")]
    public void A_package_depends_on_genuine_packages_alone(string package, params string[] dependencies)
    {
        var groups = packages.Metadata(package).Descendants()
            .Where(element => element.Name.LocalName == "group" && element.Parent!.Name.LocalName == "dependencies")
            .ToList();
        Assert.Equal("net11.0", Assert.Single(groups).Attribute("targetFramework")?.Value);
        Assert.Equal(dependencies, Dependencies(package).Select(dependency => dependency.Attribute("id")!.Value).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("Scuttlegen.Blazor")]
    [InlineData("Scuttlegen.Browser")]
    [InlineData("Scuttlegen.Crdt")]
    [InlineData("Scuttlegen.Ed25519")]
    [InlineData("Scuttlegen.Encryption")]
    [InlineData("Scuttlegen.Inspector")]
    [InlineData("Scuttlegen.Nats")]
    [InlineData("Scuttlegen.S3")]
    [InlineData("Scuttlegen.Sqlite")]
    [InlineData("Scuttlegen.Streams")]
    public void The_runtime_comes_in_the_same_version_and_with_its_generators(string package)
    {
        var runtime = Dependencies(package).Single(dependency => dependency.Attribute("id")!.Value == "Scuttlegen.Runtime");
        Assert.Equal(packages.Version, runtime.Attribute("version")!.Value);
        Assert.DoesNotContain("Analyzers", runtime.Attribute("exclude")?.Value ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.AspNetCore")]
    [InlineData("Scuttlegen.Blazor")]
    [InlineData("Scuttlegen.Browser")]
    [InlineData("Scuttlegen.Crdt")]
    [InlineData("Scuttlegen.Ed25519")]
    [InlineData("Scuttlegen.Encryption")]
    [InlineData("Scuttlegen.Inspector")]
    [InlineData("Scuttlegen.Editors")]
    [InlineData("Scuttlegen.EntityFrameworkCore")]
    [InlineData("Scuttlegen.Nats")]
    [InlineData("Scuttlegen.Orleans")]
    [InlineData("Scuttlegen.Postgres")]
    [InlineData("Scuttlegen.Rooms")]
    [InlineData("Scuttlegen.S3")]
    [InlineData("Scuttlegen.Sqlite")]
    [InlineData("Scuttlegen.Streams")]
    [InlineData("Scuttlegen")]
    [InlineData("Scuttlegen.Analyzers")]
    [InlineData("Scuttlegen.Templates")]
    [InlineData("Scuttlegen.Testing")]
    [InlineData("Scuttlegen.Tool")]
    public void A_package_says_what_it_is(string package)
    {
        var metadata = packages.Metadata(package).Elements().ToLookup(element => element.Name.LocalName, element => element);
        Assert.Equal(package, metadata["id"].Single().Value);
        Assert.Equal(packages.Version, metadata["version"].Single().Value);

        // These two contain others' scripts: libsodium, and Quill with what it needs.
        var license = package switch
        {
            "Scuttlegen.Browser" => "MIT AND ISC",
            "Scuttlegen.Editors" => "MIT AND BSD-3-Clause AND Apache-2.0",
            _ => "MIT",
        };
        var firstTags = package == "Scuttlegen.Analyzers" ? "analyzer " : "offline sync nats ";
        Assert.Equal(license, metadata["license"].Single().Value);
        Assert.Equal("expression", metadata["license"].Single().Attribute("type")!.Value);
        Assert.Equal("README.md", metadata["readme"].Single().Value);
        Assert.NotEqual("Package Description", metadata["description"].Single().Value);
        Assert.StartsWith(firstTags, metadata["tags"].Single().Value, StringComparison.Ordinal);
        Assert.Equal("icon.png", metadata["icon"].Single().Value);
        Assert.Contains("CHANGELOG.md", metadata["releaseNotes"].Single().Value, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Scuttlegen.Runtime")]
    [InlineData("Scuttlegen.AspNetCore")]
    [InlineData("Scuttlegen.Blazor")]
    [InlineData("Scuttlegen.Browser")]
    [InlineData("Scuttlegen.Crdt")]
    [InlineData("Scuttlegen.Ed25519")]
    [InlineData("Scuttlegen.Encryption")]
    [InlineData("Scuttlegen.Inspector")]
    [InlineData("Scuttlegen.Editors")]
    [InlineData("Scuttlegen.EntityFrameworkCore")]
    [InlineData("Scuttlegen.Nats")]
    [InlineData("Scuttlegen.Orleans")]
    [InlineData("Scuttlegen.Postgres")]
    [InlineData("Scuttlegen.Rooms")]
    [InlineData("Scuttlegen.S3")]
    [InlineData("Scuttlegen.Sqlite")]
    [InlineData("Scuttlegen.Streams")]
    [InlineData("Scuttlegen.Testing")]
    public void Its_assemblies_carry_their_symbols_and_no_path_of_the_machine_that_built_them(string package)
    {
        foreach (var file in packages.Files(package).Where(name => name.EndsWith(".dll", StringComparison.Ordinal)))
        {
            using var assembly = new PEReader(new MemoryStream(packages.Read(package, file)));
            var entries = assembly.ReadDebugDirectory();
            Assert.Contains(entries, entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
            Assert.Contains(entries, entry => entry.Type == DebugDirectoryEntryType.Reproducible);
            var symbols = entries.Single(entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
            using var provider = assembly.ReadEmbeddedPortablePdbDebugDirectoryData(symbols);
            var reader = provider.GetMetadataReader();
            var documents = reader.Documents.Select(document => reader.GetString(reader.GetDocument(document).Name)).Where(name => !name.EndsWith(".g.cs", StringComparison.Ordinal));
            Assert.All(documents, document => Assert.StartsWith("/_/", document, StringComparison.Ordinal));
        }
    }

    private IEnumerable<XElement> Dependencies(string package) =>
        packages.Metadata(package).Descendants().Where(element => element.Name.LocalName == "dependency");
}
