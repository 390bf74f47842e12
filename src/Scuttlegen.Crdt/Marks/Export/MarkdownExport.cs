using System.Globalization;
using System.Text;

namespace Scuttlegen.Crdt.Marks;

/// <summary>Writes lines as CommonMark.</summary>
internal static class MarkdownExport
{
    public static string Write(List<Line> lines)
    {
        // For each open list: its kind, the number of its last item, and the column at which that item's content begins.
        var (markdown, lists) = (new StringBuilder(), new List<(BlockKind Kind, int Number, int Column)>());
        for (var index = 0; index < lines.Count; index++)
        {
            var line = lines[index];
            if (line is { Kind: BlockKind.Paragraph, Inlines: [] }) continue;
            if (markdown.Length > 0 && !(lines[index - 1].IsItem && line.IsItem))
            {
                // Empty lines do not end a list. CommonMark advises a comment between two lists of one kind.
                markdown.Append(lists is [var open, ..] && open.Kind == line.Kind ? "\n<!-- -->\n\n" : "\n");
                lists.Clear();
            }

            if (line.Kind == BlockKind.Code)
            {
                var code = lines.Skip(index).TakeWhile(static next => next.Kind == BlockKind.Code).ToList();
                WriteCode(markdown, string.Join('\n', code.Select(static next => next.Text)));
                index += code.Count - 1;
                continue;
            }

            if (line.IsItem) WriteMarker(markdown, line, lists);
            else if (line.Kind == BlockKind.Heading) markdown.Append('#', line.Level).Append(' ');
            else if (line.Kind == BlockKind.Quote) markdown.Append("> ");
            MarkdownInlines.Write(markdown, line.Inlines);

            // An item without content would be read as the underline of a heading, or as a part of the item above.
            if (line is { IsItem: true, Inlines: [] }) markdown.Append("&nbsp;");
            markdown.Append('\n');
        }

        return markdown.ToString();
    }

    private static void WriteMarker(StringBuilder markdown, Line item, List<(BlockKind Kind, int Number, int Column)> lists)
    {
        var number = item.Level < lists.Count && lists[item.Level].Kind == item.Kind ? lists[item.Level].Number + 1 : 1;
        lists.RemoveRange(item.Level, lists.Count - item.Level);
        var indent = lists.Count == 0 ? 0 : lists[^1].Column;
        var marker = item.Kind == BlockKind.Bullet ? "- " : number.ToString(CultureInfo.InvariantCulture) + ". ";
        markdown.Append(' ', indent).Append(marker);
        lists.Add((item.Kind, number, indent + marker.Length));
    }

    private static void WriteCode(StringBuilder markdown, string code)
    {
        var fence = new string('`', Math.Max(3, MarkdownInlines.LongestRunOfBackticks(code) + 1));
        markdown.Append(fence).Append('\n').Append(code).Append('\n').Append(fence).Append('\n');
    }
}
