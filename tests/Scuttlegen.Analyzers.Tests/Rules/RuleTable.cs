using System.Globalization;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>
/// What is written of all rules at once, made from their descriptors: the index of the pages, the presets. Set
/// <c>SCUTTLEGEN_ACCEPT_SNAPSHOTS=1</c> to write them anew, and read the difference before committing it.
/// </summary>
public sealed class RuleTable
{
    private static readonly (char Family, string Title)[] Families =
    [
        ('0', "Usage: declarations that the generator can use"),
        ('1', "Determinism: the same result on every peer"),
        ('2', "Purity: no side effects"),
        ('3', "Actions and the wire"),
        ('4', "States and CRDTs"),
        ('5', "Commutation"),
    ];

    [Fact]
    public void The_index_of_the_pages_lists_every_rule()
    {
        var text = new StringBuilder(
            """
            # Rules

            Each page begins with the wrong code, the right code and the reason. The table has the severities without and
            with [a preset](../reference/analyzers.md#severities-and-presets).

            """);
        foreach (var (family, title) in Families)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n## {title}\n\n| id | rule | by default | strict | relaxed | code fix |\n| --- | --- | --- | --- | --- | --- |\n");
            foreach (var rule in AllRules.Descriptors.Where(rule => rule.Id[4] == family))
            {
                var fix = AllRules.HasFix(rule.Id) ? "yes" : "";
                string[] ofPresets = [Word(rule.DefaultSeverity), Presets.Strict(rule), Presets.Relaxed(rule)];
                var isMixed = ErrorsIfCertain.Contains(rule.Id);
                var severities = string.Join(" | ", ofPresets.Select(severity => isMixed ? "error/warning" : severity));
                text.Append(CultureInfo.InvariantCulture, $"| [{rule.Id}]({rule.Id}.md) | {Title(rule)} | {severities} | {fix} |\n");
            }
        }

        Repository.Match("docs/rules/README.md", text.ToString());
    }

    [Theory]
    [InlineData("Strict")]
    [InlineData("Relaxed")]
    public void A_preset_names_every_rule(string preset)
    {
        var text = new StringBuilder(
            $"""
            # Chosen by <ScuttlegenAnalysis>{preset.ToLowerInvariant()}</ScuttlegenAnalysis>. Your own .editorconfig or .globalconfig overrides it.
            is_global = true
            global_level = -10

            """);
        foreach (var (family, title) in Families)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n# {title}\n");
            foreach (var rule in AllRules.Descriptors.Where(rule => rule.Id[4] == family))
            {
                var severity = preset == "Strict" ? Presets.Strict(rule) : Presets.Relaxed(rule);
                // A line here would also make warnings of the suggestions and the errors of such a rule.
                var isLeft = preset == "Relaxed" && severity == "warning" && rule.DefaultSeverity == DiagnosticSeverity.Warning;
                text.Append(isLeft || ChoosesSeverity(rule.Id)
                    ? $"# {rule.Id}: as without a preset\n"
                    : $"dotnet_diagnostic.{rule.Id}.severity = {severity}\n");
            }
        }

        Repository.Match($"src/Scuttlegen.Runtime/build/Scuttlegen.{preset}.globalconfig", text.ToString());
    }

    /// <summary>These findings can be false, so no preset raises them.</summary>
    private static readonly string[] NeverRaised =
        [RuleIds.AsyncSubscriber, RuleIds.RepeatedContext, "SCUT0051", RuleIds.UncheckedRequest];

    /// <summary>These report an error where they are certain, and otherwise a warning.</summary>
    private static readonly string[] ErrorsIfCertain =
        [RuleIds.IgnoredInitializer, RuleIds.DiscardedResult, RuleIds.IgnoredInitial, RuleIds.StructDefaults, RuleIds.AccessReplaced];

    /// <summary>Whether the rule chooses the severity of each finding, so that no preset names it.</summary>
    private static bool ChoosesSeverity(string id) => id == RuleIds.RuntimeVersion || ErrorsIfCertain.Contains(id) || OnGuards.Contains(id);

    /// <summary>The store decides how severe these are.</summary>
    private static readonly HashSet<string> OnGuards =
        [RuleIds.GuardTrustsAction, RuleIds.GuardTrustsName, RuleIds.GuardComparesDevice, RuleIds.GuardTrustsClock];

    /// <summary>Rules that share an analyser are listed there by hand.</summary>
    [Fact]
    public void The_reducer_analyzer_runs_each_of_its_rules() =>
        Assert.Equal(RulesOf<ReducerRule>().Count(), ReducerAnalyzer.Rules.DistinctBy(rule => rule.SupportedDiagnostic.Id).Count());

    [Fact]
    public void The_effect_analyzer_runs_all_rules_that_are_described()
    {
        var described = new[] { typeof(DeterminismDescriptors), typeof(PurityDescriptors) }
            .SelectMany(static descriptors => descriptors.GetFields())
            .Select(static field => ((DiagnosticDescriptor)field.GetValue(null)!).Id);

        // A rule whose constructor has parameters gets one of these descriptors.
        var special = RulesOf<EffectRule>()
            .Where(static rule => rule.GetConstructor(Type.EmptyTypes) is not null)
            .Select(static rule => ((EffectRule)Activator.CreateInstance(rule)!).SupportedDiagnostic.Id);
        Assert.Equal(
            described.Concat(special).Order(StringComparer.Ordinal),
            new EffectAnalyzer().SupportedDiagnostics.Select(static descriptor => descriptor.Id).Order(StringComparer.Ordinal));
    }

    private static IEnumerable<Type> RulesOf<TRule>() => typeof(TRule).Assembly.GetTypes().Where(static type => type.IsSubclassOf(typeof(TRule)) && !type.IsAbstract);

    [Fact]
    public void Every_rule_is_of_a_family_and_has_a_page()
    {
        foreach (var rule in AllRules.Descriptors)
        {
            Assert.Contains(Families, family => family.Family == rule.Id[4]);
            Assert.Matches($"^https://.+/blob/main/docs/rules/{rule.Id}[.]md$", rule.HelpLinkUri);
            Assert.StartsWith($"# {rule.Id}: {Title(rule)}\n", Repository.Read($"docs/rules/{rule.Id}.md"), StringComparison.Ordinal);
        }

        var pages = Directory.EnumerateFiles(Repository.PathOf("docs/rules"), "SCUT*.md").Select(page => Path.GetFileNameWithoutExtension(page)).Order(StringComparer.Ordinal);
        Assert.Equal(AllRules.Descriptors.Select(rule => rule.Id), pages);
    }

    private static string Title(DiagnosticDescriptor rule) => rule.Title.ToString(null);

    /// <summary>As an .editorconfig has it.</summary>
    private static string Word(DiagnosticSeverity severity) => severity == DiagnosticSeverity.Info ? "suggestion" : severity.ToString().ToLowerInvariant();

    /// <summary>The severities of the presets. A new rule gets one by its default, until somebody says otherwise here.</summary>
    private static class Presets
    {
        /// <summary>Whose finding may be harmless, as far as the rule can see.</summary>
        private static readonly HashSet<string> Uncertain =
        [
            "SCUT0003", "SCUT0006", "SCUT0049",
            RuleIds.UnorderedEnumeration, RuleIds.UnstableSort, RuleIds.FloatingPoint, RuleIds.ObjectIdentity, RuleIds.StackTrace, RuleIds.Reflection, RuleIds.RegexTimeout, RuleIds.SerializerDefaults, RuleIds.OverflowContext,
            RuleIds.StaticRead, RuleIds.MutableEscapes, RuleIds.LazyEscapes, RuleIds.UnboundedRecursion,
            RuleIds.ActionMutable, RuleIds.ActionUnsealed, "SCUT3010", "SCUT3014",
            "SCUT4001", RuleIds.MutableState, RuleIds.CrdtReplaced, RuleIds.MergeNotJoin, RuleIds.CrdtComparedByReference, RuleIds.ObservedFromState,
        ];

        /// <summary>What is told of work that remains, not of a mistake, stays as it is.</summary>
        private static readonly HashSet<string> Reminders =
        [
            "SCUT0003", "SCUT0006", RuleIds.FluxorReducer, "SCUT3010", "SCUT3014", RuleIds.CommutesCouldBeDeclared,
            RuleIds.CheckedMethod, "SCUT3030",
        ];

        public static string Strict(DiagnosticDescriptor rule) =>
            Reminders.Contains(rule.Id) || NeverRaised.Contains(rule.Id) || ChoosesSeverity(rule.Id)
            ? Word(rule.DefaultSeverity)
            : Word(rule.DefaultSeverity == DiagnosticSeverity.Info ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error);

        /// <summary>What of states cannot be generated.</summary>
        private static readonly HashSet<string> Ungenerated = [RuleIds.CrdtStateMember, "SCUT4011", "SCUT4012", "SCUT4021"];

        /// <summary>These lose data, or let a stored log give another state.</summary>
        private static readonly HashSet<string> Losses = [RuleIds.RuntimeVersion, RuleIds.DotCollision, RuleIds.ChainedChange];

        // A rule is an error in every preset if it stops the generator, or reports a broken wire format or lost data.
        public static string Relaxed(DiagnosticDescriptor rule) => Uncertain.Contains(rule.Id)
            ? Word(DiagnosticSeverity.Info)
            : Word(rule.DefaultSeverity == DiagnosticSeverity.Error && !StaysError(rule.Id)
                ? DiagnosticSeverity.Warning
                : rule.DefaultSeverity);

        private static bool StaysError(string id) =>
            (id[4] is '0' or '3' && !Generated.Contains(id)) || Ungenerated.Contains(id) || Losses.Contains(id);

        /// <summary>The errors about declarations and the wire that leave the generated code complete.</summary>
        private static readonly HashSet<string> Generated =
        [
            "SCUT0016", "SCUT0025", "SCUT0027", "SCUT0028", "SCUT0030", "SCUT0031", "SCUT0035", "SCUT0048",
            "SCUT3023", "SCUT3028", "SCUT3032", "SCUT3033", "SCUT3034", "SCUT3035", "SCUT3036",
        ];
    }
}

/// <summary>The rules of both assemblies that look at users' code.</summary>
internal static class AllRules
{
    private static readonly HashSet<string> Fixed =
        [.. typeof(global::Scuttlegen.CodeFixes.ReplayContextFix).Assembly.GetTypes()
            .Where(type => typeof(CodeFixProvider).IsAssignableFrom(type) && !type.IsAbstract)
            .SelectMany(type => ((CodeFixProvider)Activator.CreateInstance(type)!).FixableDiagnosticIds)];

    public static IReadOnlyList<DiagnosticDescriptor> Descriptors { get; } =
        [.. typeof(Generators.GossipAnalyzer).Assembly.GetTypes()
            .Where(type => typeof(DiagnosticAnalyzer).IsAssignableFrom(type) && !type.IsAbstract)
            .Select(type => (DiagnosticAnalyzer)Activator.CreateInstance(type)!)
            .Concat(Analysis.Analyzers)
            .SelectMany(analyzer => analyzer.SupportedDiagnostics)
            .Distinct()
            .OrderBy(descriptor => descriptor.Id, StringComparer.Ordinal)];

    public static bool HasFix(string id) => Fixed.Contains(id);
}

/// <summary>The files of the repository that are made of what the code says.</summary>
internal static class Repository
{
    // Builds map source paths, so the folder is found from the binary.
    private static string Root { get; } = FindRoot();

    public static string PathOf(string path) => Path.Combine(Root, path);

    public static string Read(string path) => File.ReadAllText(PathOf(path)).Replace("\r\n", "\n", StringComparison.Ordinal);

    public static void Match(string path, string expected)
    {
        if (Environment.GetEnvironmentVariable("SCUTTLEGEN_ACCEPT_SNAPSHOTS") == "1")
            File.WriteAllText(PathOf(path), expected);
        Assert.Equal(expected, Read(path));
    }

    private static string FindRoot()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Scuttlegen.sln")))
            folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("The repository is not above the binary.");
        return folder;
    }
}
