namespace Scuttlegen.Crdt.Marks;

internal enum BlockKind
{
    Paragraph,
    Heading,
    Quote,
    Code,
    Bullet,
    Ordered,
}

[Flags]
internal enum Emphasis
{
    None = 0,
    Bold = 1,
    Italic = 2,
    Underline = 4,
    Strike = 8,
    Code = 16,
    Superscript = 32,
    Subscript = 64,
}

/// <summary>Characters of one line that are exported alike.</summary>
/// <param name="Text">The characters.</param>
/// <param name="Emphasis">Their formats.</param>
/// <param name="Link">A URL that is safe to follow, or <see langword="null"/>.</param>
internal readonly record struct Inline(string Text, Emphasis Emphasis, string? Link);

/// <summary>A line of a text, with only the formats and values that are known and safe. Both exports begin here.</summary>
/// <param name="Kind">The block.</param>
/// <param name="Level">The level of a heading, or the indent of a list item. An item is at most one deeper than the line before.</param>
/// <param name="Inlines">The content.</param>
internal sealed record Line(BlockKind Kind, int Level, List<Inline> Inlines)
{
    private static readonly (string Key, string Value, Emphasis Emphasis)[] Emphases =
    [
        (FormatKeys.Bold, "true", Emphasis.Bold),
        (FormatKeys.Italic, "true", Emphasis.Italic),
        (FormatKeys.Underline, "true", Emphasis.Underline),
        (FormatKeys.Strike, "true", Emphasis.Strike),
        (FormatKeys.Code, "true", Emphasis.Code),
        (FormatKeys.Script, "super", Emphasis.Superscript),
        (FormatKeys.Script, "sub", Emphasis.Subscript),
    ];

    private static readonly string[] Schemes = ["http://", "https://", "mailto:"];

    public bool IsItem => Kind is BlockKind.Bullet or BlockKind.Ordered;

    public string Text => string.Concat(Inlines.Select(static inline => inline.Text));

    /// <summary>The lines of a text. An empty last line is left out, unless it has a block.</summary>
    public static List<Line> Of(IReadOnlyList<FormattedSpan> spans)
    {
        var (lines, inlines, indents) = (new List<Line>(), new List<Inline>(), new Stack<int>());
        var (pending, pendingLook) = (new System.Text.StringBuilder(), default(Inline));
        foreach (var (_, text, formats) in spans)
        {
            var emphasis = Emphases.Sum(known => formats.GetValueOrDefault(known.Key) == known.Value ? (int)known.Emphasis : 0);
            var look = new Inline("", (Emphasis)emphasis, SafeLink(formats.GetValueOrDefault(FormatKeys.Link)));
            foreach (var (index, part) in text.Split('\n').Index())
            {
                if (index > 0) EndLine(formats.GetValueOrDefault(FormatKeys.Block));
                if (part.Length == 0) continue;
                if (look != pendingLook) EndInline();
                pendingLook = look;
                pending.Append(part);
            }

            if (text.Length == 0) EndLine(formats[FormatKeys.Block]);
        }

        if (pending.Length > 0) EndLine(null);
        return lines;

        void EndInline()
        {
            if (pending.Length > 0) inlines.Add(pendingLook with { Text = pending.ToString() });
            pending.Clear();
        }

        void EndLine(string? block)
        {
            EndInline();
            var (kind, level) = Parse(block);
            var line = new Line(kind, level, inlines);

            // Neither HTML nor Markdown can skip a level. So an item's depth is the number of smaller indents that are open.
            while (indents.TryPeek(out var open) && (open >= level || !line.IsItem)) indents.Pop();
            lines.Add(line.IsItem ? line with { Level = indents.Count } : line);
            if (line.IsItem) indents.Push(level);
            inlines = [];
        }
    }

    private static (BlockKind Kind, int Level) Parse(string? block) => block switch
    {
        ['h', >= '1' and <= '6' and var level] => (BlockKind.Heading, level - '0'),
        "quote" => (BlockKind.Quote, 0),
        "code" => (BlockKind.Code, 0),
        "bullet" => (BlockKind.Bullet, 0),
        "ordered" => (BlockKind.Ordered, 0),
        [.. "bullet:", >= '1' and <= '8' and var indent] => (BlockKind.Bullet, indent - '0'),
        [.. "ordered:", >= '1' and <= '8' and var indent] => (BlockKind.Ordered, indent - '0'),
        _ => (BlockKind.Paragraph, 0),
    };

    /// <summary>Browsers skip spaces and control characters in a scheme. So the scheme must be the very first characters.</summary>
    private static string? SafeLink(string? url) =>
        url is not null && Schemes.Any(scheme => HasScheme(url, scheme)) && !url.Any(char.IsControl) ? url : null;

    private static bool HasScheme(string url, string scheme) =>
        url.Length > scheme.Length && System.Text.Ascii.EqualsIgnoreCase(url.AsSpan(0, scheme.Length), scheme);
}
