using System.Text.RegularExpressions;
using Scuttlegen.Site;
using Xunit;

namespace Scuttlegen.Docs.Tests;

/// <summary>Every link leads somewhere, and the index has every page.</summary>
public sealed partial class LinkTests
{
    /// <summary>The READMEs of packages link to the repository, because they are shown outside of it.</summary>
    private const string Sources = "https://github.com/scuttlegen/scuttlegen/blob/main/";

    private static readonly Dictionary<string, HashSet<string>> Anchors = [];

    [Fact]
    public void Every_link_into_the_repository_leads_to_a_file_and_a_heading() =>
        Assert.All(Links(), static link => Assert.True(Exists(link.Target)));

    [Fact]
    public void The_index_has_every_page_once()
    {
        var listed = IndexEntry.ReadAll(Repository.Read(IndexEntry.IndexPath))
            .Select(static page => page.Link)
            .Where(static link => !link.StartsWith("../", StringComparison.Ordinal));
        var pages = Repository.Find("docs", "*.md")
            .Select(static page => page["docs/".Length..])
            .Where(static page => page != "README.md" && !page.StartsWith("rules/SCUT", StringComparison.Ordinal));
        Assert.Equal(pages.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }

    /// <summary>The links of all pages, with targets that are relative to the root.</summary>
    private static IEnumerable<(string Page, string Target)> Links() =>
        from page in Repository.Find("docs", "*.md")
            .Concat(Repository.Find("src", "README.md"))
            .Concat(Repository.Find("samples", "README.md"))
            .Concat(["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "benchmarks/README.md"])
        from link in Link().Matches(WithoutCode(Repository.Read(page)))
        let target = Resolve(page, link.Groups[1].Value)
        where target is not null
        select (page, target);

    private static string? Resolve(string page, string link)
    {
        if (link.StartsWith(Sources, StringComparison.Ordinal)) return link[Sources.Length..];
        if (link.Contains("://", StringComparison.Ordinal)) return null;
        if (link.StartsWith('#')) return page + link;
        var path = Path.GetFullPath(Repository.PathOf(Path.Combine(Path.GetDirectoryName(page)!, link)));
        return Path.GetRelativePath(Repository.PathOf(""), path).Replace('\\', '/');
    }

    private static bool Exists(string target)
    {
        var parts = target.Split('#', 2);
        if (!Path.Exists(Repository.PathOf(parts[0]))) return false;
        return parts.Length == 1 || !parts[0].EndsWith(".md", StringComparison.Ordinal) || HeadingsOf(parts[0]).Contains(parts[1]);
    }

    /// <summary>The anchors that GitHub gives to headings.</summary>
    private static HashSet<string> HeadingsOf(string page)
    {
        if (Anchors.TryGetValue(page, out var known)) return known;
        var text = WithoutCode(Repository.Read(page));
        var anchors = new HashSet<string>(StringComparer.Ordinal);
        foreach (var heading in Heading().Matches(text).Select(static heading => heading.Groups[1].Value))
        {
            var anchor = NotInAnchors().Replace(Link().Replace(heading, "]"), "").Trim().ToLowerInvariant().Replace(' ', '-');
            var unique = anchor;
            for (var i = 1; !anchors.Add(unique); i++) unique = $"{anchor}-{i}";
        }

        return Anchors[page] = anchors;
    }

    private static string WithoutCode(string text) => CodeBlock().Replace(text, "");

    [GeneratedRegex(@"\]\(([^()\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex("^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\p{L}\p{N}\p{M}_\- ]")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex(@"^[ ]*```.*?^[ ]*```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();
}
