using System.Text.Json;

namespace Scuttlegen.Site;

/// <summary>The pages that have moved. Addresses are relative to the repository, and may have an anchor.</summary>
/// <param name="list">The content of <see cref="ListPath"/>.</param>
internal sealed class Redirects(string list)
{
    public const string ListPath = "eng/Site/redirects.txt";

    private readonly Dictionary<string, string> _targets = list.Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Where(static line => !line.StartsWith('#'))
        .Select(static line => line.Split(' '))
        .ToDictionary(static words => $"docs/{words[0]}", static words => $"docs/{words[1]}", StringComparer.Ordinal);

    public IEnumerable<string> Targets => _targets.Values;

    public bool HasMoved(string page) => _targets.ContainsKey(page);

    /// <summary>Where the site takes a reader of an address.</summary>
    public string Follow(string address) => _targets.GetValueOrDefault(address)
        ?? (address.Split('#') is [var page, var anchor] && HasMoved(page) ? $"{PageOf(_targets[page])}#{anchor}" : address);

    /// <summary>The files that redirect. Those of Docfx would lose the anchor.</summary>
    public IEnumerable<(string Path, string Html)> ToHtml() =>
        from moved in _targets.GroupBy(static redirect => PageOf(redirect.Key))
        let page = moved.Key
        let links = moved.ToDictionary(redirect => redirect.Key[page.Length..], redirect => LinkFrom(page, redirect.Value))
        select (Path.ChangeExtension(page, "html"), $"""
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <title>Moved</title>
            <link rel="canonical" href="{PageOf(links[""])}">
            <script>location.replace({JsonSerializer.Serialize(links)}[location.hash] ?? "{PageOf(links[""])}" + location.hash);</script>
            <noscript><meta http-equiv="refresh" content="0; url={links[""]}"></noscript>
            <a href="{links[""]}">This page has moved.</a>
            </html>
            """);

    private static string PageOf(string address) => address.Split('#')[0];

    private static string LinkFrom(string page, string target) =>
        Path.GetRelativePath(Path.GetDirectoryName(page)!, target).Replace('\\', '/').Replace(".md", ".html", StringComparison.Ordinal);
}
