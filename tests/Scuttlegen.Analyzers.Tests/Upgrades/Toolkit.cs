using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.IO.Compression;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>What one version of Scuttlegen brings to a build: libraries, generators, analyzers and files of severities.</summary>
internal sealed class Toolkit
{
    private const string Releases = "tests/Scuttlegen.Releases.Tests/Released";
    private const int FirstLevel = 6;
    private const int FirstLevelWithImport = 8;

    private static readonly string[] Tools = ["Scuttlegen.Generators", "Scuttlegen.Analyzers"];
    private static readonly string[] NoLibraries =
        [.. Tools, "Scuttlegen.CodeFixes", "Scuttlegen.Analyzers.Tests", "Scuttlegen.TestHelpers"];

    private static readonly ConcurrentDictionary<string, Lazy<Toolkit>> Loaded = new(StringComparer.Ordinal);

    private readonly string _configs;

    private Toolkit(string binaries, string configs, Assembly[] tools)
    {
        Version = tools[0].GetName().Version!.ToString(3);
        Levels = ["", .. Enumerable.Range(FirstLevel, NumberOf(Version) - FirstLevel + 1).Select(static number => $"0.{number}")];
        _configs = configs;
        References =
        [
            .. Directory.GetFiles(binaries, "Scuttlegen.*.dll")
                .Where(static path => !NoLibraries.Contains(Path.GetFileNameWithoutExtension(path)))
                .Order(StringComparer.Ordinal)
                .Select(static path => MetadataReference.CreateFromFile(path)),
        ];
        Generators = [.. Create<IIncrementalGenerator, GeneratorAttribute>(tools).Select(static one => one.AsSourceGenerator())];
        Analyzers = [.. Create<DiagnosticAnalyzer, DiagnosticAnalyzerAttribute>(tools)];
        Ids = [.. Analyzers.SelectMany(static analyzer => analyzer.SupportedDiagnostics).Select(static rule => rule.Id)];
    }

    /// <summary>This checkout, with the libraries that the test project references.</summary>
    public static Toolkit Current { get; } =
        new(AppContext.BaseDirectory, Repository.PathOf("src/Scuttlegen.Runtime/build"), [.. Tools.Select(Assembly.Load)]);

    /// <summary>The versions of the releases that have kept their generators and analyzers, the oldest first.</summary>
    public static ImmutableArray<string> Baselines { get; } =
    [
        .. Directory.GetDirectories(Repository.PathOf(Releases))
            .Where(static folder => File.Exists(Path.Combine(folder, "build.zip")))
            .Select(static folder => Path.GetFileName(folder))
            .OrderBy(NumberOf),
    ];

    /// <summary>As its generators' assembly says, such as 0.7.0.</summary>
    public string Version { get; }

    /// <summary>The check levels that it knows. The empty string stands for a project without a level.</summary>
    public ImmutableArray<string> Levels { get; }

    /// <summary>Its libraries, without those of .NET.</summary>
    public ImmutableArray<MetadataReference> References { get; }

    public ImmutableArray<ISourceGenerator> Generators { get; }

    /// <summary>The analyzers of both assemblies, as a build runs them.</summary>
    public ImmutableArray<DiagnosticAnalyzer> Analyzers { get; }

    /// <summary>The ids of its rules.</summary>
    public ImmutableHashSet<string> Ids { get; }

    public static Toolkit Released(string version) => Loaded.GetOrAdd(version, static key => new(() => Load(key))).Value;

    /// <summary>Returns 7 for the level 0.7 and the version 0.7.0, and 0 for no level.</summary>
    public static int NumberOf(string level) => level.Length == 0 ? 0 : System.Version.Parse(level).Minor;

    /// <summary>The build properties that the package's targets show to generators and analyzers.</summary>
    public static AnalyzerOptions OptionsAt(string level) => ProjectSettings.Of(new() { ["build_property.ScuttlegenCheckLevel"] = level });

    /// <summary>The severities that its <c>.globalconfig</c> files set at a level, with or without the strict preset.</summary>
    public ImmutableDictionary<string, ReportDiagnostic> SeveritiesAt(string level, bool isStrict)
    {
        var ofLevels = Levels.Select(NumberOf).Where(number => number <= NumberOf(level))
            .Select(number => Path.Combine(_configs, $"Scuttlegen.Level{number:00}.globalconfig"))
            .Where(File.Exists);
        return Presets.Read(isStrict ? ofLevels.Append(Path.Combine(_configs, "Scuttlegen.Strict.globalconfig")) : ofLevels);
    }

    /// <summary>Adds what a build adds at a level: the generated code, and the import that the package's targets make.</summary>
    /// <param name="program">Has at least one file, and references the libraries of this version.</param>
    /// <param name="level">One of <see cref="Levels"/>.</param>
    /// <param name="diagnostics">What the generators reported. A crash is CS8785.</param>
    /// <param name="texts">The project's additional files.</param>
    public CSharpCompilation Generate(
        CSharpCompilation program, string level, out ImmutableArray<Diagnostic> diagnostics, IEnumerable<AdditionalText>? texts = null)
    {
        var cancel = TestContext.Current.CancellationToken;
        var syntax = program.SyntaxTrees[0].Options as CSharpParseOptions;
        if (NumberOf(level) >= FirstLevelWithImport)
        {
            var import = CSharpSyntaxTree.ParseText("global using Scuttlegen.Extensions;", syntax, "Usings.cs", cancellationToken: cancel);
            program = program.AddSyntaxTrees(import);
        }

        CSharpGeneratorDriver.Create(Generators, texts, syntax, OptionsAt(level).AnalyzerConfigOptionsProvider)
            .RunGeneratorsAndUpdateCompilation(program, out var generated, out diagnostics, cancel);
        return (CSharpCompilation)generated;
    }

    private static Toolkit Load(string version)
    {
        // The analyzers read the code of libraries from their files, so the archives are unpacked.
        var folder = Directory.CreateTempSubdirectory("scuttlegen-release-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(folder, recursive: true);
        ZipFile.ExtractToDirectory(Repository.PathOf($"{Releases}/{version}/peer.zip"), folder);
        ZipFile.ExtractToDirectory(Repository.PathOf($"{Releases}/{version}/build.zip"), folder);

        // The context holds only the two tools, so they share Roslyn with the test.
        var context = new AssemblyLoadContext($"Scuttlegen {version}");
        return new(folder, folder, [.. Tools.Select(name => LoadTool(context, Path.Combine(folder, name + ".dll")))]);
    }

    // Windows could not delete a file that was loaded by its path.
    private static Assembly LoadTool(AssemblyLoadContext context, string path)
    {
        using var file = File.OpenRead(path);
        return context.LoadFromStream(file);
    }

    private static IEnumerable<T> Create<T, TAttribute>(Assembly[] tools) =>
        tools.SelectMany(static assembly => assembly.GetTypes())
            .Where(static type => type.IsDefined(typeof(TAttribute), inherit: false))
            .OrderBy(static type => type.FullName, StringComparer.Ordinal)
            .Select(static type => (T)Activator.CreateInstance(type)!);
}
