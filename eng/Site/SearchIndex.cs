using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Scuttlegen.Site;

/// <summary>The site's search splits no words at angle brackets, so <c>ORSet</c> would not find <c>ORSet&lt;T&gt;</c>.</summary>
internal static partial class SearchIndex
{
    /// <summary>Adds each name before or after an opening angle bracket to the keywords of its page.</summary>
    public static string AddGenericNames(string index)
    {
        var pages = JsonNode.Parse(index)!.AsObject();
        foreach (var (_, page) in pages)
        {
            var names = GenericName().Matches($"{page!["title"]} {page["summary"]}").Select(static name => name.Value);

            // The index trims a closing bracket from a word, but a query keeps it. The bracket stays before a plural's "s".
            var plurals = WholeGenericName().Matches($"{page["title"]}").Select(static name => $"{name.Value}s");
            page["keywords"] = $"{page["keywords"]} {string.Join(' ', names.Concat(plurals))}";
        }

        return pages.ToJsonString();
    }

    [GeneratedRegex(@"\w+(?=<)|(?<=<)\w+")]
    private static partial Regex GenericName();

    [GeneratedRegex(@"\w+<\w+>")]
    private static partial Regex WholeGenericName();
}
