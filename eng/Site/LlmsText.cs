using System.Text;
using System.Text.RegularExpressions;

namespace Scuttlegen.Site;

/// <summary>The file <c>llms.txt</c>: an index of the pages for language models. It follows the tables of <c>docs/README.md</c>.</summary>
internal static partial class LlmsText
{
    public static string Create(Repository repository)
    {
        var text = new StringBuilder($"# Scuttlegen\n\n> {repository.Read("README.md").Split("\n\n")[1]}\n");
        var heading = "";
        foreach (var line in repository.Read("docs/README.md").Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal)) heading = $"\n{line}\n\n";
            if (Row().Match(line) is not { Success: true, Groups: var row }) continue;
            var path = Path.GetRelativePath(".", Path.Combine("docs", row["page"].Value)).Replace('\\', '/');
            text.Append(heading).AppendJoin("", "- [", row["name"].Value, "](", path, "): ", row["about"].Value, "\n");
            heading = "";
        }

        return text.ToString();
    }

    [GeneratedRegex(@"^\| \[(?<name>[^\]]+)\]\((?<page>[^)#]+\.md)\) \| (?<about>[^|]+) \|")]
    private static partial Regex Row();
}
