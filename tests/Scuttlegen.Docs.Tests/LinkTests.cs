using System.Text.RegularExpressions;
using Scuttlegen.Site;
using Xunit;

namespace Scuttlegen.Docs.Tests;

/// <summary>Every link leads somewhere, old addresses too, and the index has every page.</summary>
public sealed partial class LinkTests
{
    /// <summary>The READMEs of packages link to the repository, because they are shown outside of it.</summary>
    private const string Sources = "https://github.com/scuttlegen/scuttlegen/blob/main/";

    private static readonly Dictionary<string, HashSet<string>> Anchors = [];
    private static readonly Redirects Moved = new(Repository.Read(Redirects.ListPath));

    /// <summary>A page's own anchors only keep old addresses alive, so they would hide a link to a section that has moved.</summary>
    [Fact]
    public void Every_link_into_the_repository_leads_to_a_file_and_a_heading() =>
        Assert.All(Links(), static link => Assert.True(Exists(link.Target, HeadingsOf)));

    /// <summary>A page that moves gets a redirect. A heading that changes leaves an anchor.</summary>
    [Fact]
    public void Old_addresses_still_exist()
    {
        var addresses = (from line in Repository.Read("tests/Scuttlegen.Docs.Tests/old-addresses.txt").Split('\n')
                         where line.Length > 0 && !line.StartsWith('#')
                         let words = line.Split(' ')
                         from anchor in words.Skip(1).Select(static anchor => $"#{anchor}").Prepend("")
                         select $"docs/{words[0]}{anchor}").ToList();
        Assert.NotEmpty(addresses);
        Assert.All(addresses.Select(Moved.Follow).Concat(Moved.Targets), static address => Assert.True(Exists(address)));
    }

    /// <summary>These links lead to the repository, where the site's redirects do not help.</summary>
    [Fact]
    public void Links_in_released_packages_need_no_redirect() => Assert.All(
        Repository.Read("tests/Scuttlegen.Docs.Tests/released-links.txt").Split('\n').Where(static line => line is [not '#', ..]),
        static address => Assert.True(Exists(address)));

    [Fact]
    public void The_index_has_every_page_once()
    {
        var listed = IndexEntry.ReadAll(Repository.Read(IndexEntry.IndexPath))
            .Select(static page => page.Link)
            .Where(static link => !link.StartsWith("../", StringComparison.Ordinal));
        var pages = Repository.Find("docs", "*.md")
            .Where(static page => !Moved.HasMoved(page))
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

    private static bool Exists(string target) => Exists(target, static page => HeadingsOf(page).Concat(OwnAnchorsOf(page)));

    private static bool Exists(string target, Func<string, IEnumerable<string>> anchorsOf)
    {
        var parts = target.Split('#', 2);
        if (!Path.Exists(Repository.PathOf(parts[0]))) return false;
        return parts.Length == 1 || !parts[0].EndsWith(".md", StringComparison.Ordinal) || anchorsOf(parts[0]).Contains(parts[1]);
    }

    private static IEnumerable<string> OwnAnchorsOf(string page) =>
        OwnAnchor().Matches(WithoutCode(Repository.Read(page))).Select(static anchor => anchor.Groups[1].Value);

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

    [GeneratedRegex("<a id=\"([^\"]+)\">")]
    private static partial Regex OwnAnchor();

    [GeneratedRegex("^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\p{L}\p{N}\p{M}_\- ]")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex(@"^[ ]*```.*?^[ ]*```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();
}
