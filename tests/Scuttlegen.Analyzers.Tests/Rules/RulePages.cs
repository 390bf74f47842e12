using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>Every descriptor has a page, and what the page shows is true.</summary>
public sealed partial class RulePages
{
    private static readonly DiagnosticDescriptor[] Descriptors =
    [
        .. Analysis.Analyzers.SelectMany(analyzer => analyzer.SupportedDiagnostics).Distinct()
            .OrderBy(descriptor => descriptor.Id, StringComparer.Ordinal),
    ];

    public static TheoryData<string> Ids => [.. Descriptors.Select(descriptor => descriptor.Id)];

    public static TheoryData<string> IdsOfFaults =>
        [.. Descriptors.Select(static rule => rule.Id).Except([RuleIds.CheckedMethod])];

    public static TheoryData<string> IdsOfPages =>
    [
        .. Directory.EnumerateFiles(Path.Combine(AppContext.BaseDirectory, "Rules"), "SCUT*.md")
            .Select(static path => Path.GetFileNameWithoutExtension(path)),
    ];

    public static TheoryData<string> ContractIds => [.. ExampleTest.ContractRules.Select(descriptor => descriptor.Id)];

    [Fact]
    public void Ids_are_declared_once_and_used()
    {
        var declared = typeof(RuleIds).GetFields().Select(field => (string)field.GetRawConstantValue()!).Order(StringComparer.Ordinal);
        Assert.Equal(declared, Descriptors.Select(descriptor => descriptor.Id));
    }

    [Theory]
    [MemberData(nameof(Ids))]
    public void Descriptors_are_complete(string id)
    {
        var descriptor = Descriptor(id);
        Assert.NotEmpty(descriptor.Title.ToString(null));
        Assert.NotEmpty(descriptor.Description.ToString(null));
        Assert.StartsWith("Scuttlegen.", descriptor.Category, StringComparison.Ordinal);
        Assert.Matches($"^https://.+/blob/main/docs/rules/{id}[.]md$", descriptor.HelpLinkUri);
    }

    [Theory]
    [MemberData(nameof(Ids))]
    public void The_help_link_leads_to_a_page_of_that_title(string id)
    {
        var page = Page(id);
        Assert.StartsWith($"# {id}: {Descriptor(id).Title.ToString(null)}\n", page, StringComparison.Ordinal);
        var severity = Descriptor(id).DefaultSeverity switch
        {
            DiagnosticSeverity.Error => "error",
            DiagnosticSeverity.Warning => "warning",
            DiagnosticSeverity.Info => "suggestion",
            _ => "hidden",
        };
        var fix = AllRules.HasFix(id) ? "yes" : "none";
        var facts = $"\nDefault severity: {severity}. Category: {Descriptor(id).Category}. Code fix: {fix}";
        Assert.Contains(facts, page, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(IdsOfPages))]
    public void A_page_begins_with_the_wrong_code_the_right_code_and_one_short_reason(string id)
    {
        // The list of checked methods reports no fault, so it has no wrong code.
        string[] examples = id == RuleIds.CheckedMethod ? [] : ["Violation", "Fix"];
        string[] expected = [.. examples, "Why", "When to suppress"];
        var parts = Page(id).Split("\n## ");
        var headings = parts.Skip(1).Select(static part => part.Split('\n')[0]).ToList();
        if (headings.IndexOf("Details") == examples.Length + 1) headings.Remove("Details");

        Assert.Single(parts[0].Split('\n', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(expected, headings);
        Assert.All(examples, section => Assert.Contains("\n```", Section(id, section), StringComparison.Ordinal));
        var reason = Assert.Single(Section(id, "Why").Split("\n\n").Skip(1));
        Assert.InRange(reason.Split(' ', '\n').Length, 5, 40);
    }

    [Theory, AllCases]
    [MemberData(nameof(IdsOfFaults))]
    public async Task The_violation_reports_and_the_fix_is_clean(string id)
    {
        var violations = Examples(id, "Violation");
        var fixes = Fixes(id);
        Assert.NotEmpty(violations);
        Assert.NotEmpty(fixes);
        foreach (var violation in violations)
            await new ExampleTest(Descriptor(id), violation, AllowList(id, "Violation")).ReportsAsync();
        foreach (var fix in fixes)
            await new ExampleTest(Descriptor(id), fix, "").IsCleanAsync();
    }

    /// <summary>Of what an allow-list can settle, the violation is clean with the list of the fix.</summary>
    [Theory]
    [InlineData(RuleIds.AllowListUnreadable)]
    [InlineData(RuleIds.AllowListUnknown)]
    [InlineData(RuleIds.UnverifiedCall)]
    public async Task The_fix_that_is_an_allow_list_makes_the_violation_clean(string id)
    {
        var list = AllowList(id, "Fix");
        Assert.NotEmpty(list);
        foreach (var violation in Examples(id, "Violation"))
            await new ExampleTest(Descriptor(id), violation, list).IsCleanAsync();
    }

    [Theory, AllCases]
    [MemberData(nameof(ContractIds))]
    public async Task The_violation_of_a_contract_reports_and_the_fix_is_clean(string id)
    {
        foreach (var violation in ContractExamples(id, "Violation")) await violation.ReportsAsync();
        foreach (var fix in ContractExamples(id, "Fix")) await fix.IsCleanAsync();
    }

    private static IEnumerable<ExampleTest> ContractExamples(string id, string section)
    {
        var rule = ExampleTest.ContractRules.Single(descriptor => descriptor.Id == id);
        var examples = ContractAndCode().Matches(Section(id, section));
        Assert.NotEmpty(examples);
        var sources = section == "Fix" ? Fixes(id) : Examples(id, section);
        Assert.Equal(examples.Count, sources.Count);
        return examples.Zip(sources, (example, source) => new ExampleTest(rule, source, example.Groups[1].Value));
    }

    /// <summary>The fixed programs. A fix shows only the types that change, and none if only the allow-list does.</summary>
    internal static List<string> Fixes(string id)
    {
        var violations = Examples(id, "Violation");
        var fixes = Examples(id, "Fix");
        var arePairs = fixes.Count == violations.Count;
        return [.. fixes.DefaultIfEmpty("").Select((fix, index) => Apply(fix, violations[arePairs ? index : 0]))];
    }

    private static string Apply(string fix, string violation)
    {
        if (violation.Split(ExampleTest.EndOfLibrary) is [var library, var own])
            return library + ExampleTest.EndOfLibrary + Apply(fix, own);
        var changed = SyntaxFactory.ParseCompilationUnit(fix);
        var original = SyntaxFactory.ParseCompilationUnit(violation);
        var usings = changed.Usings.UnionBy(original.Usings, static directive => directive.ToString());
        var types = changed.Members.UnionBy(original.Members, static type => (type as BaseTypeDeclarationSyntax)?.Identifier.Text);
        return changed.WithUsings(SyntaxFactory.List(usings)).WithMembers(SyntaxFactory.List(types)).ToFullString();
    }

    private static DiagnosticDescriptor Descriptor(string id) => Descriptors.Single(descriptor => descriptor.Id == id);

    private static string Page(string id) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Rules", id + ".md")).Replace("\r\n", "\n", StringComparison.Ordinal);

    internal static List<string> Examples(string id, string section) =>
        [.. CSharpBlock().Matches(Section(id, section)).Select(match => match.Groups[1].Value)];

    internal static List<string> Texts(string id, string section) =>
        [.. TextBlock().Matches(Section(id, section)).Select(match => match.Groups[1].Value)];

    private static string AllowList(string id, string section) => string.Concat(Texts(id, section));

    private static string Section(string id, string section)
    {
        var page = Page(id);
        var start = page.IndexOf($"\n## {section}\n", StringComparison.Ordinal);
        Assert.True(start >= 0, $"{id}.md has no section {section}");
        var end = page.IndexOf("\n## ", start + 1, StringComparison.Ordinal);
        return page[start..(end < 0 ? page.Length : end)];
    }

    [GeneratedRegex("^```csharp\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex CSharpBlock();

    [GeneratedRegex("^```text\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex TextBlock();

    [GeneratedRegex("^```text\n((?:[^`]|`[0-9])*)```\n```csharp\n([^`]*)```", RegexOptions.Multiline)]
    private static partial Regex ContractAndCode();
}
