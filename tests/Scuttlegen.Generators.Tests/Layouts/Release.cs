using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Layouts;

/// <summary>One build of an application with the action <c>Paid</c>.</summary>
/// <param name="Members">The parameters of the action.</param>
/// <param name="Writes">The actions of one update; <see langword="null"/> if the build only opens its store.</param>
/// <param name="Types">Further declarations.</param>
internal sealed record Release(string Members, string? Writes = null, string Types = "")
{
    private static readonly ConcurrentDictionary<Release, MethodInfo> Built = new();

    public string State { get; init; } = "int Count = 0";

    public string StoreOptions { get; init; } = "";

    public string? Contract { get; init; }

    private string Source => $$"""
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.Threading.Tasks;
        using Scuttlegen; using Scuttlegen.Crdt; using Scuttlegen.Tables;
        [GossipAction] public sealed partial record Paid({{Members}});
        [GossipAction] public sealed partial record Ticked;
        public sealed record Ledger({{State}});
        {{Types}}
        [GossipStore(typeof(Ledger){{StoreOptions}})]
        public sealed partial class Ledgers
        {
            [Reducer] public static Ledger Pay(Ledger state, Paid action) => state;
            [Reducer] public static Ledger Tick(Ledger state, Ticked action) => state;

            public static async Task<StoreHealth> Run(
                Func<StoreOptions, StoreOptions> configure, Action<IGossipStore, IGossipAction[]> write)
            {
                await using var store = await OpenAsync(configure);
                {{(Writes is null ? "" : $"write(store, [{Writes}]);")}}
                return store.Health;
            }
        }
        """;

    /// <summary>Opens the store, writes, and closes it.</summary>
    public Task<StoreHealth> RunAsync(IFeedStorage storage, ILoggerFactory? log = null)
    {
        var configure = (StoreOptions options) =>
            options with { StorageFactory = _ => storage, LoggerFactory = log ?? NullLoggerFactory.Instance };
        var run = Built.GetOrAdd(this, static release => release.Build());
        return (Task<StoreHealth>)run.Invoke(null, [configure, UncheckedWrites.Writer])!;
    }

    private MethodInfo Build()
    {
        AdditionalText[] files = Contract is null ? [] : [new Contract.Tracking.File("WireContract.Shipped.txt", Contract)];
        var compilation = GeneratorRun.Compile([("Application.cs", Source)]);
        compilation = compilation.WithOptions(compilation.Options.WithGeneralDiagnosticOption(ReportDiagnostic.Default));
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], files, GeneratorRun.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(compilation, out var output, out var crashes, TestContext.Current.CancellationToken);
        GeneratorRun.AssertNoCrash(crashes);
        return Assembly.Load(TwoProjects.Emit(output)).GetType("Ledgers", throwOnError: true)!.GetMethod("Run")!;
    }
}
