using System.Text;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Writes lines as HTML.</summary>
internal static class HtmlExport
{
    /// <summary>The elements for formats, the outermost first.</summary>
    public static readonly (Emphasis Emphasis, string Tag)[] Tags =
    [
        (Emphasis.Bold, "strong"), (Emphasis.Italic, "em"), (Emphasis.Underline, "u"), (Emphasis.Strike, "s"),
        (Emphasis.Superscript, "sup"), (Emphasis.Subscript, "sub"), (Emphasis.Code, "code"),
    ];

    public static string Write(List<Line> lines)
    {
        var (html, lists) = (new StringBuilder(), new Stack<BlockKind>());
        foreach (var (index, line) in lines.Index())
        {
            CloseLists(line.IsItem ? line.Level + 1 : 0);
            if (line.IsItem)
            {
                if (lists.Count > line.Level && lists.Peek() != line.Kind) CloseLists(line.Level);
                html.Append(lists.Count > line.Level ? "</li><li>" : line.Kind == BlockKind.Bullet ? "<ul><li>" : "<ol><li>");
                if (lists.Count == line.Level) lists.Push(line.Kind);
                WriteInlines(html, line);
            }
            else if (line.Kind == BlockKind.Code)
            {
                html.Append(index > 0 && lines[index - 1].Kind == BlockKind.Code ? "\n" : "<pre><code>").Append(Escape(line.Text));
                if (index + 1 == lines.Count || lines[index + 1].Kind != BlockKind.Code) html.Append("</code></pre>");
            }
            else
            {
                var tag = line.Kind == BlockKind.Heading ? $"h{(char)('0' + line.Level)}"
                    : line.Kind == BlockKind.Quote ? "blockquote"
                    : "p";
                WriteInlines(html.Append('<').Append(tag).Append('>'), line);
                html.Append("</").Append(tag).Append('>');
            }
        }

        CloseLists(0);
        return html.ToString();

        void CloseLists(int depth)
        {
            while (lists.Count > depth) html.Append(lists.Pop() == BlockKind.Bullet ? "</li></ul>" : "</li></ol>");
        }
    }

    private static void WriteInlines(StringBuilder html, Line line)
    {
        // Without it, an empty line has no height.
        if (line.Inlines.Count == 0) html.Append("<br>");
        foreach (var (index, (text, emphasis, link)) in line.Inlines.Index())
        {
            if (link is not null && (index == 0 || line.Inlines[index - 1].Link != link))
                html.Append("<a href=\"").Append(Escape(link)).Append("\">");
            var tags = Array.FindAll(Tags, known => emphasis.HasFlag(known.Emphasis));
            foreach (var (_, tag) in tags) html.Append('<').Append(tag).Append('>');
            html.Append(Escape(text));
            for (var at = tags.Length - 1; at >= 0; at--) html.Append("</").Append(tags[at].Tag).Append('>');
            if (link is not null && (index + 1 == line.Inlines.Count || line.Inlines[index + 1].Link != link)) html.Append("</a>");
        }
    }

    private static string Escape(string text) => System.Net.WebUtility.HtmlEncode(text);
}
