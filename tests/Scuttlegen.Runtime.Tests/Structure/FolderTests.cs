using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Tests.Structure;

/// <summary>
/// Which folders of the runtime know which others, and what the core may not use.
/// <c>docs/internals/architecture.md</c> says what they hold.
/// </summary>
public sealed class FolderTests
{
    // Each folder with those that it may know. Only three pairs know each other: Wire and Ids, Wire and Ports, Generated
    // and History.
    private static readonly Dictionary<string, string[]> Known = new(StringComparer.Ordinal)
    {
        ["Ids"] = ["Wire"],
        ["Ports"] = ["Ids", "Wire"],
        ["Wire"] = ["Ids", "Ports"],
        ["Actions"] = ["Ids", "Wire"],
        ["Logging"] = [],
        ["Options"] = ["Ids", "Logging", "Ports", "Wire"],
        ["Events"] = ["Ids", "Ports", "Wire"],
        ["Output"] = ["Events", "Ids", "Ports"],
        ["Signing"] = ["Ids", "Ports", "Wire"],
        ["Cuts"] = ["Events", "Ids", "Signing", "Wire"],
        ["Encryption"] = ["Ids", "Ports", "Wire"],
        ["Feeds"] = ["Cuts", "Encryption", "Events", "Ids", "Options", "Output", "Ports", "Signing", "Wire"],
        ["Jobs"] = ["Ports"],
        ["Modules"] = ["Encryption", "Events", "Feeds", "Ids", "Jobs", "Options", "Output", "Wire"],
        ["Gossip"] = ["Cuts", "Events", "Feeds", "Ids", "Modules", "Options", "Output", "Wire"],
        ["SnapshotTransfer"] = ["Cuts", "Encryption", "Events", "Feeds", "Gossip", "Ids", "Jobs", "Modules", "Ports", "Wire"],
        ["Generated"] = ["Actions", "History", "Ids", "Wire"],
        ["History"] = ["Actions", "Cuts", "Encryption", "Events", "Feeds", "Generated", "Ids", "Output", "Wire"],
        ["Values"] = [],
        ["Numerics"] = [],
        ["Tables"] = ["Actions", "Generated", "Ids", "Wire"],
        ["Binding"] = ["Tables"],
        ["Divergence"] = ["Events", "Feeds", "Generated", "History", "Ids", "Jobs", "Modules", "Values", "Wire"],
        ["Access"] = ["Generated", "History", "Ids", "Wire"],
        ["Upgrades"] = ["Access", "Actions", "Cuts", "Divergence", "Encryption", "Events", "Generated", "History", "Ids", "Output", "Wire"],
        ["Order"] =
        [
            "Cuts", "Encryption", "Events", "Feeds", "Generated", "Gossip", "History", "Ids", "Jobs", "Modules", "Options", "Wire",
        ],
        ["Writing"] =
        [
            "Access", "Actions", "Cuts", "Encryption", "Events", "Feeds", "Generated", "Gossip", "History", "Ids", "Modules", "Options",
            "Order", "Output", "Ports", "Wire",
        ],
        ["Compaction"] =
        [
            "Cuts", "Encryption", "Events", "Feeds", "Generated", "History", "Ids", "Jobs", "Modules", "Options", "Order", "Output",
            "Ports", "SnapshotTransfer", "Upgrades", "Wire", "Writing",
        ],
        ["Authority"] =
        [
            "Compaction", "Divergence", "Events", "Feeds", "Generated", "History", "Ids", "Jobs", "Modules", "Options", "Order", "Output",
            "Ports", "SnapshotTransfer", "Wire", "Writing",
        ],
        ["Replica"] =
        [
            "Actions", "Authority", "Compaction", "Cuts", "Divergence", "Encryption", "Events", "Feeds", "Generated", "Gossip", "History",
            "Ids", "Jobs", "Modules", "Options", "Order", "Output", "Ports", "Signing", "SnapshotTransfer", "Upgrades", "Wire", "Writing",
        ],
        ["Saving"] =
        [
            "Compaction", "Divergence", "Feeds", "Generated", "History", "Ids", "Jobs", "Modules", "Order", "Ports", "Replica",
            "SnapshotTransfer", "Wire",
        ],
        ["Telemetry"] = ["Events"],
        ["Driver"] =
        [
            "Actions", "Authority", "Compaction", "Cuts", "Events", "Feeds", "Generated", "History", "Ids", "Jobs", "Logging", "Modules",
            "Options", "Output", "Ports", "Replica", "Telemetry", "Wire", "Writing",
        ],
        ["Bridging"] =
        [
            "Actions", "Driver", "Events", "Feeds", "History", "Ids", "Modules", "Options", "Output", "Ports", "Replica", "Wire", "Writing",
        ],
        ["Archives"] =
        [
            "Compaction", "Cuts", "Driver", "Events", "Feeds", "Gossip", "Ids", "Jobs", "Modules", "Options", "Ports", "Replica",
            "SnapshotTransfer", "Wire", "Writing",
        ],
        ["Sync"] =
        [
            "Actions", "Archives", "Audit", "Binding", "Compaction", "Cuts", "Driver", "Encryption", "Events", "Feeds", "Generated",
            "Gossip", "History", "Ids", "Jobs", "Modules", "Order", "Ports", "Reasons", "Replica", "Telemetry", "Wire", "Writing",
        ],
        ["Presence"] = ["Actions", "Driver", "Events", "Feeds", "Ids", "Modules", "Ports", "Replica", "Signing", "Wire"],
        ["Audit"] =
        [
            "Driver", "Encryption", "Feeds", "Generated", "History", "Ids", "Jobs", "Modules", "Order", "Ports", "Replica", "Wire",
        ],
        ["Attachments"] =
        [
            "Compaction", "Driver", "Encryption", "Events", "Generated", "History", "Ids", "Jobs", "Options", "Ports", "Sync", "Wire",
        ],
        ["Reasons"] = ["Encryption", "History", "Ids", "Jobs", "Modules", "Order", "Output", "Ports", "Wire"],
        ["Layouts"] = ["Generated", "History", "Jobs", "Modules", "Ports", "Replica", "Wire"],
        ["Maintenance"] =
        [
            "Compaction", "Cuts", "Driver", "Events", "Generated", "History", "Ids", "Modules", "Options", "Ports", "Replica", "Wire",
        ],
        ["HotReload"] = ["Driver"],
        ["Hosting"] =
        [
            "Access", "Actions", "Attachments", "Audit", "Authority", "Driver", "Encryption", "Events", "Feeds", "Generated", "Gossip",
            "History", "Ids", "Jobs", "Modules", "Options", "Order", "Ports", "Reasons", "Replica", "Saving", "Sync", "Tables", "Wire",
            "Writing",
        ],
        ["Store"] =
        [
            "Actions", "Archives", "Attachments", "Authority", "Binding", "Bridging", "Cuts", "Driver", "Events", "Generated", "History",
            "Hosting", "HotReload", "Ids", "Layouts", "Logging", "Maintenance", "Modules", "Options", "Output", "Ports", "Presence",
            "Replica", "Saving", "Sync", "Tables", "Telemetry", "Wire", "Writing",
        ],
        ["Undo"] = ["Actions", "Driver", "Events", "Generated", "History", "Ids", "Replica", "Store", "Sync", "Tables", "Wire", "Writing"],
    };

    // The parents of the folders, the lowest first.
    private static readonly string[] Layers = ["Basics", "Replication", "State", "Peer", "Services", "Api"];

    private static readonly string[] Core =
    [
        "Ids", "Wire", "Signing", "Cuts", "Encryption", "Feeds", "Jobs", "Modules", "Gossip", "SnapshotTransfer", "History", "Divergence",
        "Output", "Upgrades", "Order", "Writing", "Compaction", "Authority", "Replica", "Saving", "Values",
    ];

    // The core does no I/O, reads no clock, waits for nothing and starts no thread. Only the probation, which all rooms of a
    // process share, has a lock and a timer.
    private static readonly string[] Forbidden =
        ["System.IO.File", "System.IO.Stream", "System.IO.Directory", "System.Net", "System.Diagnostics.Process", "System.Diagnostics.Stopwatch", "System.TimeProvider", "System.Threading.Thread", "System.Threading.Timer", "System.Threading.Lock", "System.Threading.Monitor", "System.Console"];

    private static readonly string Runtime = typeof(FolderTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(static attribute => attribute.Key == "RuntimeSource").Value!;

    private static readonly Lazy<List<Use>> Uses = new(static () => [.. Find()]);

    [Fact, Slow]
    public void A_folder_knows_only_those_it_may_know()
    {
        Assert.Equal(Known.Keys.Order(StringComparer.Ordinal), Folders().Select(Path.GetFileName).Order(StringComparer.Ordinal));
        var forbidden = Uses.Value.Where(static use => use.To is { } to && to != use.From && !Known[use.From].Contains(to));
        var unused = Known.SelectMany(static folder => folder.Value, static (folder, other) => (folder.Key, (string?)other))
            .Except(Uses.Value.Select(static use => (use.From, use.To)));
        string[] faults = [.. forbidden.Select(static use => $"{use}").Distinct(), .. unused.Select(static pair => $"Not used: {pair}")];
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    [Fact]
    public void No_folder_knows_one_of_a_higher_layer()
    {
        var parents = Directory.GetDirectories(Runtime).Select(Path.GetFileName).Except(["bin", "obj"])
            .Where(static name => !name!.StartsWith("build", StringComparison.Ordinal));
        Assert.Equal(Layers.Order(StringComparer.Ordinal), parents.Order(StringComparer.Ordinal));
        Assert.DoesNotContain(Layers, static layer => Directory.EnumerateFiles(Path.Combine(Runtime, layer)).Any());
        Assert.All(Known, static folder => Assert.DoesNotContain(folder.Value, other => LayerOf(other) > LayerOf(folder.Key)));

        static int LayerOf(string folder) => Array.FindIndex(Layers, layer => Directory.Exists(Path.Combine(Runtime, layer, folder)));
    }

    [Fact, Slow]
    public void The_core_has_no_clock_no_thread_and_no_files() =>
        Assert.Empty(Uses.Value.Where(static use => Core.Contains(use.From) && !use.File.StartsWith("Probation", StringComparison.Ordinal)
            && Forbidden.Any(name => use.Type == name || use.Type.StartsWith(name + ".", StringComparison.Ordinal)))
            .Select(static use => use.ToString()).Distinct());

    [Fact, Slow]
    public void The_driver_uses_few_members_of_the_replica()
    {
        var members = Uses.Value.Where(static use => use.From == "Driver").Select(static use => use.ReplicaMember).OfType<string>();
        Assert.InRange(members.Distinct().Count(), 10, 25);
    }

    [Fact, Slow]
    public void Only_the_sequence_of_a_turn_calls_its_steps()
    {
        string[] steps = ["ReceiveInSteps", "Tick", "EndTurn", "TakeOutput", "Stored", "StoringFailed", "Leave", "KeysAdded"];
        var callers = Uses.Value.Where(use => steps.Contains(use.ReplicaMember) && use.File != "Replica.cs").Select(static use => use.File);
        Assert.Equal(["TurnSequence.cs"], callers.Distinct());
    }

    /// <summary>The reader of covered updates loads a replica from batches that it has chosen, and has no saved state.</summary>
    [Fact, Slow]
    public void Only_the_sequence_of_an_opening_calls_its_steps()
    {
        string[] steps = ["LoadProof", "Load", "FinishLoading"];
        var callers = Uses.Value.Where(use => steps.Contains(use.ReplicaMember) && use.From != "Replica").Select(static use => use.File);
        Assert.Equal(["OpeningSequence.cs"], callers.Distinct());
        Assert.Equal(["OpeningSequence.cs"], Files().Where(ResumesSavedState).Select(Path.GetFileName));

        static bool ResumesSavedState(string file) => File.ReadAllText(file).Contains("aver.ResumeAsync(", StringComparison.Ordinal);
    }

    [Fact]
    public void No_module_adds_itself() => Assert.Equal(
        ["Replica.cs", "SteppedReplica.cs", "StoreFeatures.cs"],
        Folders().SelectMany(static folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
            .Where(static file => File.ReadAllText(file).Contains("Modules.Add(", StringComparison.Ordinal))
            .Select(Path.GetFileName)
            .Order(StringComparer.Ordinal));

    /// <summary>The parts of a class are the files whose names begin with its name and a dot.</summary>
    [Fact]
    public void No_class_has_more_than_1200_lines() => Assert.Empty(
        from file in Files()
        group File.ReadLines(file).Count() by Path.GetFileName(file).Split('.')[0] into parts
        where parts.Sum() > 1200
        select $"{parts.Key} has {parts.Sum()} lines");

    private static IEnumerable<string> Files() =>
        Folders().SelectMany(static folder => Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories));

    private static IEnumerable<string> Folders() =>
        Layers.SelectMany(static layer => Directory.GetDirectories(Path.Combine(Runtime, layer)));

    /// <summary>Each name of a type, and where that is declared, if in the runtime. Also each use of a member of the replica.</summary>
    private static IEnumerable<Use> Find()
    {
        var usings = CSharpSyntaxTree.ParseText(
            "global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq; global using System.Threading; global using System.Threading.Tasks;");
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator).Where(static path => !path.Contains("Scuttlegen", StringComparison.Ordinal));
        var compilation = CSharpCompilation.Create(
            "Runtime",
            [usings, .. Files().Select(static file => CSharpSyntaxTree.ParseText(File.ReadAllText(file), path: file))],
            references.Select(static path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, allowUnsafe: true));
        foreach (var tree in compilation.SyntaxTrees.Skip(1))
        {
            var model = compilation.GetSemanticModel(tree);
            foreach (var name in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>())
            {
                var symbol = model.GetSymbolInfo(name).Symbol;
                if (symbol is IMethodSymbol or IPropertySymbol && symbol.ContainingType?.Name == "Replica")
                    yield return new Use(FolderOf(tree), To: null, Path.GetFileName(tree.FilePath), "Replica", symbol.Name);
                if (symbol is not INamedTypeSymbol type) continue;

                // The main part of a partial type has the shortest file name.
                var parts = type.DeclaringSyntaxReferences.Select(static part => part.SyntaxTree);
                var declaration = parts.MinBy(static part => Path.GetFileName(part.FilePath).Length);
                yield return new Use(FolderOf(tree), declaration is null ? null : FolderOf(declaration), Path.GetFileName(tree.FilePath), type.OriginalDefinition.ToDisplayString());
            }
        }
    }

    private static string FolderOf(SyntaxTree tree) => Path.GetRelativePath(Runtime, tree.FilePath).Split(Path.DirectorySeparatorChar)[1];

    private sealed record Use(string From, string? To, string File, string Type, string? ReplicaMember = null)
    {
        public override string ToString() => $"{From}/{File} uses {Type}{(To is null ? "" : $" of {To}")}";
    }
}
