namespace Scuttlegen.PackageTests.Bindings;

/// <summary>An application's own extension methods are still called after an upgrade, whatever their names are.</summary>
public sealed class BindingTests(Packages packages) : IDisposable
{
    /// <summary>Has each feature for which the generator writes extension methods.</summary>
    private const string Application = """
        using Scuttlegen;
        using Scuttlegen.Tables;

        namespace App;

        [GossipAction] public sealed partial record Counted(int By);

        public sealed record Tally(int Sum = 0);

        [GossipStore(typeof(Tally), GenericDispatch = true)]
        public sealed partial class TallyStore
        {
            [Reducer] public static Tally Count(Tally tally, Counted action) => new(tally.Sum + action.By);
        }

        [Row("book"), SortedBy(nameof(Year))]
        public sealed partial record Book(int Id, int Year);
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-bindings-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_call_binds_as_in_each_release_unless_the_build_says_otherwise()
    {
        var (packed, releases) = await Toolkits.LoadAsync(packages, _folder.FullName);
        Assert.Equal(["0.7.0", "0.8.0"], releases.Take(2).Select(static release => release.Version.ToString(3)));
        var newest = packed.Levels.Last();
        var calls = ExtensionCall.AllOf(packed.Compile(Application, newest)).ToList();
        var builds = new BoundCalls(Application, calls);

        var now = await builds.BuildAsync(packed, newest);
        Assert.DoesNotContain(calls.Zip(now), static call => call.Second is { Member: null, IsAmbiguous: false });
        Assert.Superset(
            new HashSet<string> { "Update", "Keys", "UseNats", "MapGossip", "AddTallyStore", "Dispatch", "PreparePatch", "ByYear" },
            calls.Select(static call => call.Name).ToHashSet());

        var faults = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var upgrade in releases.SelectMany(release => Upgrade.AllFrom(release, newest)))
        {
            var before = await builds.BuildAsync(upgrade.Release, upgrade.From);
            var after = await builds.BuildAsync(packed, upgrade.To);
            Assert.InRange(before.Count(static binding => binding.Member is not null), calls.Count / 2, calls.Count);
            faults.UnionWith(calls.Select((call, i) => upgrade.FindFault(call, before[i], after[i])).OfType<string>());
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    /// <summary>An application moves from a release to the packed version, and keeps or raises its level.</summary>
    private sealed record Upgrade(Toolkit Release, int From, int To)
    {
        private static readonly string[] Guide =
            File.ReadAllLines(Path.Combine(Packages.Metadatum("RepositoryRoot"), "docs/how-to/upgrade.md"));

        private string Version => Release.Version.ToString(3);

        public static IEnumerable<Upgrade> AllFrom(Toolkit release, int newest) =>
            release.Levels.SelectMany(level => new Upgrade[] { new(release, level, level), new(release, level, newest) });

        public string? FindFault(ExtensionCall call, Binding before, Binding after)
        {
            if (before.Member is null) return null;
            if (after.IsAmbiguous)
                return IsListed(call.Name) ? null : $"`{call.Name}` can be ambiguous. List it beside CS0121 in the upgrade guide.";

            // Only the import of a raised level may change a call, and the build must report exactly those calls.
            var isChanged = after.Member != before.Member;
            var gainsImport = !Toolkit.HasImport(From) && Toolkit.HasImport(To);
            var isRight = gainsImport ? isChanged == after.IsReported : !isChanged;
            return isRight ? null : $"From {Version} at level {From} to level {To}, {before} became {after}: {call}";
        }

        private static bool IsListed(string name) => Guide.Any(line =>
            line.Contains("CS0121", StringComparison.Ordinal) && line.Contains($"`{name}`", StringComparison.Ordinal));
    }
}
