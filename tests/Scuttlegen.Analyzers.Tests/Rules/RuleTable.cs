using System.Globalization;
using System.Text;
using System.Xml.Linq;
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

            Each page begins with the wrong code, the right code and the reason. Severities are those of the newest check level,
            without and with [a preset](../reference/analyzers.md#severities-and-presets).

            """);
        foreach (var (family, title) in Families)
        {
            text.Append(CultureInfo.InvariantCulture, $"\n## {title}\n\n| id | rule | by default | strict | relaxed | code fix |\n| --- | --- | --- | --- | --- | --- |\n");
            foreach (var rule in AllRules.Descriptors.Where(rule => rule.Id[4] == family))
            {
                var fix = AllRules.HasFix(rule.Id) ? "yes" : "";
                string[] ofPresets = [Word(rule.DefaultSeverity), Presets.Strict(rule), Presets.Relaxed(rule)];
                var severities = string.Join(" | ", ofPresets.Select(severity => SeverityOfCheckLevel(rule.Id) ?? severity));
                text.Append(CultureInfo.InvariantCulture, $"| [{rule.Id}]({rule.Id}.md) | {Title(rule)} | {severities} | {fix} |\n");
            }
        }

        Repository.Match("docs/rules/README.md", text.ToString());
    }

    /// <summary>The severity with the newest check level, which wins over the presets. Null if the level leaves the rule alone.</summary>
    private static string? SeverityOfCheckLevel(string id) => id switch
    {
        RuleIds.NewFinding => null,
        RuleIds.RuntimeVersion => "error",
        _ when SelfRaising.Contains(id) => "error/warning",
        _ when ErrorsOfLevel.Values.Any(ids => ids.Contains(id)) => "error",
        _ => null,
    };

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
                // A line here would hold for the suggestions of such a rule, too, and make them warnings.
                var isLeft = preset == "Relaxed" && severity == "warning" && rule.DefaultSeverity == DiagnosticSeverity.Warning;
                text.Append((isLeft && Suggesting.Contains(rule.Id)) || OnGuards.Contains(rule.Id) || SelfRaising.Contains(rule.Id)
                    ? $"# {rule.Id}: as without a preset\n"
                    : $"dotnet_diagnostic.{rule.Id}.severity = {severity}\n");
            }
        }

        Repository.Match($"src/Scuttlegen.Runtime/build/Scuttlegen.{preset}.globalconfig", text.ToString());
    }

    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    [InlineData(9)]
    public void The_check_level_makes_errors_of_its_warnings(int level) => Repository.Match(
        $"src/Scuttlegen.Runtime/build/Scuttlegen.Level0{level}.globalconfig",
        $"# Chosen by a ScuttlegenCheckLevel of 0.{level} or later. Your own .editorconfig or .globalconfig overrides it.\n"
        + "is_global = true\nglobal_level = -9\n\n"
        + string.Concat(ErrorsOfLevel[level].Select(static id => $"dotnet_diagnostic.{id}.severity = error\n")));

    [Theory]
    [InlineData("_ScuttlegenIds06", "Shipped", "## Release 0.6.0")]
    [InlineData("_ScuttlegenIds07", "Shipped", "## Release 0.7.0")]
    [InlineData("_ScuttlegenIds08", "Shipped", "## Release 0.8.0")]
    [InlineData("_ScuttlegenIds09", "Unshipped", "; Unshipped")]
    public void The_targets_list_each_id_that_a_release_has_added(string property, string file, string heading)
    {
        var targets = XDocument.Parse(Repository.Read("src/Scuttlegen.Runtime/build/Scuttlegen.Analysis.targets"));
        Assert.Equal(IdsIn(AddedTo("Analyzers") + AddedTo("Generators")), IdsIn(targets.Descendants(property).Single().Value));

        string AddedTo(string project) =>
            Repository.Read($"src/Scuttlegen.{project}/AnalyzerReleases.{file}.md").Split(heading)[1].Split("\n## ")[0];

        static IEnumerable<string> IdsIn(string text) =>
            AllRules.Descriptors.Select(static rule => rule.Id).Where(id => text.Contains(id, StringComparison.Ordinal));
    }

    /// <summary>Otherwise an <c>.editorconfig</c> cannot make an error of a new rule. The generator's own report is an error.</summary>
    [Theory]
    [InlineData("Analyzers")]
    [InlineData("Generators")]
    public void Analyzers_report_through_the_shared_methods(string project) => Assert.DoesNotContain(
        Directory.EnumerateFiles(Repository.PathOf($"src/Scuttlegen.{project}"), "*.cs", SearchOption.AllDirectories),
        static file => Path.GetFileName(file) != "ValueOutputs.cs"
            && File.ReadAllText(file).Contains(".ReportDiagnostic(", StringComparison.Ordinal));

    /// <summary>Warnings on code that earlier releases compiled. Only the check level makes errors of them, and no preset does.</summary>
    private static readonly Dictionary<int, string[]> ErrorsOfLevel = new()
    {
        [6] = ["SCUT3029", RuleIds.DotCollision],
        [7] = [RuleIds.LibraryMutation, RuleIds.ClockOrder],
        [9] = [RuleIds.CapturedCall],
    };

    /// <summary>Findings on code that earlier releases compiled, which can be false. No level or preset raises them.</summary>
    private static readonly string[] NeverRaised =
    [
        "SCUT3031", "SCUT3032", "SCUT3033", "SCUT3034", "SCUT3035", "SCUT3036", RuleIds.ChainedChange,
        RuleIds.SecondWrite, RuleIds.GuardedEdit, RuleIds.RevokedEdit, RuleIds.AsyncSubscriber, RuleIds.RepeatedContext,
        RuleIds.CountedId, RuleIds.ActionIndex, RuleIds.UnreadMutation, RuleIds.ForeignMutableState,
        RuleIds.ActionValidation, RuleIds.RevealingResponse, RuleIds.UncheckedRequest,
        RuleIds.ReplacedTransport, RuleIds.ImplicitEffect,
    ];

    /// <summary>These choose the severity of each finding, so no level or preset names them.</summary>
    private static readonly string[] SelfRaising =
    [
        RuleIds.RuntimeVersion, RuleIds.IgnoredInitializer, RuleIds.DiscardedResult, RuleIds.IgnoredInitial, RuleIds.StructDefaults,
        RuleIds.AccessReplaced, RuleIds.NewFinding,
    ];

    /// <summary>The store decides how severe these are, so no preset names them.</summary>
    private static readonly HashSet<string> OnGuards =
        [RuleIds.GuardTrustsAction, RuleIds.GuardTrustsName, RuleIds.GuardComparesDevice, RuleIds.GuardTrustsClock];

    /// <summary>The rules that give suggestions where they are not sure.</summary>
    private static readonly HashSet<string> Suggesting = [.. new EffectAnalyzer().SupportedDiagnostics.Select(static rule => rule.Id)];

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
            described.Concat(special).Append(RuleIds.NewFinding).Order(StringComparer.Ordinal),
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
            "SCUT0003", "SCUT0006",
            RuleIds.UnorderedEnumeration, RuleIds.UnstableSort, RuleIds.FloatingPoint, RuleIds.ObjectIdentity, RuleIds.StackTrace, RuleIds.Reflection, RuleIds.RegexTimeout, RuleIds.SerializerDefaults, RuleIds.OverflowContext,
            RuleIds.StaticRead, RuleIds.MutableEscapes, RuleIds.LazyEscapes, RuleIds.UnboundedRecursion,
            RuleIds.ActionMutable, RuleIds.ActionUnsealed, "SCUT3010", "SCUT3014",
            "SCUT4001", RuleIds.MutableState, RuleIds.CrdtReplaced, RuleIds.MergeNotJoin, RuleIds.CrdtComparedByReference, RuleIds.ObservedFromState,
        ];

        /// <summary>What is told of work that remains, not of a mistake, stays as it is.</summary>
        private static readonly HashSet<string> Reminders =
        [
            "SCUT0003", "SCUT0006", "SCUT0036", RuleIds.FluxorReducer, "SCUT3010", "SCUT3014", RuleIds.CommutesCouldBeDeclared,
            RuleIds.CheckedMethod, RuleIds.NoCheckLevel, "SCUT3030", "SCUT0049",
        ];

        public static string Strict(DiagnosticDescriptor rule) => Reminders.Contains(rule.Id) || OnGuards.Contains(rule.Id)
            || ErrorsOfLevel.Values.SelectMany(static ids => ids).Concat(NeverRaised).Concat(SelfRaising).Contains(rule.Id)
            ? Word(rule.DefaultSeverity)
            : Word(rule.DefaultSeverity == DiagnosticSeverity.Info ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error);

        /// <summary>What of states cannot be generated.</summary>
        private static readonly HashSet<string> Ungenerated = [RuleIds.CrdtStateMember, "SCUT4011", "SCUT4012", "SCUT4021"];

        // What cannot be generated, or breaks the wire, is an error in any case.
        public static string Relaxed(DiagnosticDescriptor rule) => Uncertain.Contains(rule.Id)
            ? Word(DiagnosticSeverity.Info)
            : Word(rule.DefaultSeverity == DiagnosticSeverity.Error && rule.Id[4] is not ('0' or '3') && !Ungenerated.Contains(rule.Id) ? DiagnosticSeverity.Warning : rule.DefaultSeverity);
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
