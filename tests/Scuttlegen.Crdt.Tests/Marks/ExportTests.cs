using System.Xml.Linq;
using Markdig;
using Markdig.Extensions.EmphasisExtras;

namespace Scuttlegen.Crdt.Tests;

/// <summary>HTML and Markdown. Markdig reads the Markdown back.</summary>
public sealed class ExportTests
{
    private static readonly MarkdownPipeline[] Parsers =
    [
        new MarkdownPipelineBuilder().Build(),
        new MarkdownPipelineBuilder().UsePipeTables().UseEmphasisExtras(EmphasisExtraOptions.Strikethrough).UseTaskLists().Build(),
    ];

    private static readonly string[] Words =
    [
        "word", "a", "1", "12.", "3)", " ", " ", "    ", "\t", "\u00a0", "\n", "\n", "\n", "🎼", "ü", "<script>", "</code>",
        "&amp;", "&#60;", "```", "~~~", "---", "===", "[x]", "](", "![", "<!--", "[a]: b", ":-",
        .. "\\`*_{}[]()#+-.!|<>~&\"'=:,$".Select(static unit => $"{unit}"),
    ];

    private static readonly (string Key, string Value)[] Styles =
    [
        ("bold", "true"), ("bold", "true"), ("italic", "true"), ("underline", "true"), ("strike", "true"), ("code", "true"),
        ("link", "https://example.org/a_(b)?c=\"d\"&amp;e=<f> g\\"), ("link", "mailto:ann@example.org"), ("link", "javascript:alert(1)"),
        ("script", "super"), ("script", "sub"),
        .. new[] { "h1", "h6", "quote", "code", "bullet", "ordered", "bullet:1", "ordered:1", "bullet:3" }
            .Select(static block => ("block", block)),
    ];

    [Fact]
    public void A_document_is_written_as_people_would()
    {
        var writer = Writer.Of(
            "Title\nSome bold, a link and code.\n\none\ntwo\nthree\nfour\nif (a < b)\n  run();\nSaid",
            new(5, 1, "block", "h2"), new(11, 5, "bold", "true"), new(19, 4, "link", "https://example.org/"), new(28, 4, "code", "true"),
            new(38, 1, "block", "ordered"), new(42, 1, "block", "bullet:2"), new(48, 1, "block", "ordered"), new(53, 1, "block", "bullet"),
            new(54, 20, "block", "code"), new(74, 4, "underline", "true"), new(78, 1, "block", "quote"));
        Assert.Equal(
            "<h2>Title</h2><p>Some <strong>bold,</strong> a <a href=\"https://example.org/\">link</a> and <code>code</code>.</p><p><br></p>"
            + "<ol><li>one<ul><li>two</li></ul></li><li>three</li></ol><ul><li>four</li></ul>"
            + "<pre><code>if (a &lt; b)\n  run();</code></pre><blockquote><u>Said</u></blockquote>",
            writer.Marks.ToHtml(writer.Text));
        Assert.Equal(
            "## Title\n\nSome **bold,** a [link](https://example.org/) and `code`.\n\n1. one\n   - two\n2. three\n- four\n\n"
            + "```\nif (a < b)\n  run();\n```\n\n> <u>Said</u>\n",
            writer.Marks.ToMarkdown(writer.Text));
        Assert.Equal(("", ""), (TextMarks.Empty.ToHtml(ReplicatedText.Empty), TextMarks.Empty.ToMarkdown(ReplicatedText.Empty)));
    }

    [Theory]
    [InlineData("link", "javascript:alert(1)")]
    [InlineData("link", " javascript:alert(1)//https://")]
    [InlineData("link", "data:text/html,x")]
    [InlineData("link", "https://example.org/\n# x")]
    [InlineData("link", "/relative")]
    [InlineData("link", "//example.org")]
    [InlineData("block", "h7")]
    [InlineData("block", "script")]
    [InlineData("block", "bullet:9")]
    [InlineData("bold", "false")]
    [InlineData("comment:1", "true")]
    [InlineData("onclick", "true")]
    public void Other_links_keys_and_values_are_left_out(string key, string value)
    {
        var writer = Writer.Of("text", new TextFormat(0, 5, key, value));
        Assert.Equal(("<p>text</p>", "text\n"), (writer.Marks.ToHtml(writer.Text), writer.Marks.ToMarkdown(writer.Text)));
    }

    [Fact]
    public void A_carriage_return_does_not_begin_a_block_of_Markdown()
    {
        var writer = Writer.Of("a\r# b\nc\r```\r<b>", new TextFormat(15, 1, "block", "code"));
        Assert.DoesNotMatch("<h1>|<b>", Markdown.ToHtml(writer.Marks.ToMarkdown(writer.Text)));
    }

    [Fact]
    public void Raised_and_lowered_text_stays_so()
    {
        var writer = Writer.Of("102 H2O", new(2, 1, "script", "super"), new(5, 1, "script", "sub"));
        Assert.Equal("10<sup>2</sup> H<sub>2</sub>O\n", writer.Marks.ToMarkdown(writer.Text));
        AssertExports(writer, seed: 0);
    }

    [Theory]
    [InlineData("ordered", "ordered", "ordered")]
    [InlineData("ordered", "bullet:1", "ordered:1")]
    [InlineData("bullet", "bullet", "bullet")]
    [InlineData("bullet", "ordered:1", "ordered")]
    public void An_empty_line_ends_a_list(string first, string second, string third)
    {
        var writer = Writer.Of("a\nb\n\nc", new(1, 1, "block", first), new(3, 1, "block", second), new(6, 1, "block", third));
        Assert.Equal(
            writer.Marks.ToHtml(writer.Text).Replace("<p><br></p>", ""),
            Markdown.ToHtml(writer.Marks.ToMarkdown(writer.Text)).Replace("\n", "").Replace("<!-- -->", ""));
    }

    [Fact]
    public void A_link_in_a_list_is_no_check_box()
    {
        var writer = Writer.Of("x", new(0, 1, "link", "https://example.org/"), new(1, 1, "block", "bullet"));
        Assert.Contains(">x</a>", Markdown.ToHtml(writer.Marks.ToMarkdown(writer.Text), Parsers[1]), StringComparison.Ordinal);
    }

    [Fact]
    public void Text_stays_text_and_both_exports_mean_the_same()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var words = random.GetItems(Words, random.Next(1, 16));
            var formats = Enumerable.Range(0, random.Next(8)).Select(_ =>
            {
                var (first, (key, value)) = (random.Next(words.Length), Styles[random.Next(Styles.Length)]);
                var length = words.Skip(first).Take(random.Next(1, key == "block" ? 12 : 4)).Sum(static word => word.Length);
                return new TextFormat(words[..first].Sum(static word => word.Length), length + (key == "block" ? 1 : 0), key, value);
            });
            AssertExports(Writer.Of(string.Concat(words), [.. formats]), seed);
        }
    }

    [Fact]
    public void Delimiters_of_neighbouring_formats_do_not_join()
    {
        var writer = Writer.Of("ab", new(0, 1, "bold", "true"), new(1, 1, "italic", "true"));
        Assert.Equal("<strong>a</strong><em>b</em>\n", writer.Marks.ToMarkdown(writer.Text));
    }

    private static void AssertExports(Writer writer, int seed)
    {
        var (html, markdown) = (Read(writer.Marks.ToHtml(writer.Text)), writer.Marks.ToMarkdown(writer.Text));
        Assert.Equal(writer.Text.ToString().Replace("\n", ""), html.Value.Replace("\n", ""));
        foreach (var parser in Parsers)
            Assert.Equal((seed, markdown, Describe(html)), (seed, markdown, Describe(Read(Markdown.ToHtml(markdown, parser)))));
    }

    private static XElement Read(string html) => XElement.Parse($"<body>{html.Replace("<br>", "")}</body>", LoadOptions.PreserveWhitespace);

    /// <summary>Each line that has content, with its blocks, and each of its characters with its elements.</summary>
    private static string Describe(XElement body) => string.Join('\n',
        from node in body.DescendantNodes().OfType<XText>()
        let names = node.Ancestors().Select(static element => element.Name.LocalName).Where(static name => name != "p").ToList()
        let link = node.Ancestors("a").Select(static a => Uri.UnescapeDataString(a.Attribute("href")!.Value)).SingleOrDefault()
        from unit in node.Value.Replace("\n", "")
        group $"{unit}({string.Join(' ', names.Order())} {link})" by node.Ancestors().First(IsLine) into line
        where !(line.Key.Name == "li" && line.Count() == 1 && line.First()[0] == '\u00a0')
        select string.Concat(line));

    private static bool IsLine(XElement element) => element.Name.LocalName is "p" or "li" or "pre" or "blockquote" or "h1" or "h6";
}
