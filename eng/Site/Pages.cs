using System.Text;
using System.Text.RegularExpressions;

namespace Scuttlegen.Site;

/// <summary>The pages of the repository, with links that fit the site.</summary>
internal sealed partial class Pages(Repository repository, ApiNames names)
{
    public IEnumerable<(string Path, string Text)> ReadAll() =>
        from page in repository.Find(
            "*.md",
            "benchmarks/README.md",
            "docs/**/*.md",
            "samples/*/README.md",
            "src/Scuttlegen.Analyzers/README.md",
            "src/Scuttlegen.Templates/README.md",
            "tests/*/README.md")
        select (page, Read(page));

    /// <summary>
    /// Links to files that are no pages lead to the repository. Names of the API lead to its reference, once in each section. Code
    /// blocks and headings stay as they are.
    /// </summary>
    public string Read(string page)
    {
        var text = new StringBuilder();
        var linked = new HashSet<string>(StringComparer.Ordinal);
        var isCode = false;
        foreach (var line in repository.Read(page).Split('\n'))
        {
            if (line.TrimStart().StartsWith("```", StringComparison.Ordinal)) isCode = !isCode;
            if (line.StartsWith('#')) linked.Clear();
            text.Append(isCode || line.StartsWith('#') ? line : Part().Replace(line, Link)).Append('\n');
        }

        return text.ToString();

        string Link(Match part)
        {
            if (part.Groups["target"] is { Success: true, Value: var target })
            {
                var file = Path.GetRelativePath(".", Path.Combine(Path.GetDirectoryName(page)!, target)).Replace('\\', '/');
                return IsOnSite(target) ? part.Value : $"{part.Groups["text"].Value}({SourceLinks.Files}{file})";
            }

            return names.Find(part.Groups["code"].Value) is { } id && linked.Add(id)
                ? $"[{part.Value}](xref:{Uri.EscapeDataString(id)})"
                : part.Value;
        }
    }

    private static bool IsOnSite(string target) =>
        target.StartsWith('#') || target.Contains("://", StringComparison.Ordinal)
        || Path.GetExtension(target.Split('#')[0]) is ".md" or ".png" or ".svg" or ".conf";

    /// <summary>A link, or code in a line.</summary>
    [GeneratedRegex(@"(?<text>\[(?:`[^`]*`|!?\[[^\]]*\]\([^)]*\)|[^\]`])*\])\((?<target>[^()\s]+)\)|`(?<code>[^`]+)`")]
    private static partial Regex Part();
}
