using Scuttlegen.Crdt.Marks;

namespace Scuttlegen.Crdt;

/// <content>Exports a text with its formats.</content>
public sealed partial class TextMarks
{
    /// <summary>Writes a text with its formats as a fragment of HTML. Text and links are escaped, and cannot add markup.</summary>
    /// <remarks>
    /// Only links that begin with <c>http://</c>, <c>https://</c> or <c>mailto:</c> are written. Others, also relative ones, leave plain
    /// text. Comments, unknown keys and unknown values are left out, and so are formats within a block of code. To show repeated spaces,
    /// give the surrounding element the style <c>white-space: pre-wrap</c>.
    /// </remarks>
    /// <param name="text">The text that the marks belong to.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    public string ToHtml(ReplicatedText text) => HtmlExport.Write(Line.Of(Spans(text)));

    /// <summary>Writes a text with its formats as Markdown (CommonMark). Text and links are escaped, and cannot add markup.</summary>
    /// <remarks>
    /// It leaves out what <see cref="ToHtml"/> does, and empty paragraphs. Underlined, struck, raised and lowered text become HTML
    /// elements, because CommonMark lacks them. So do bold, italics and code where their delimiters could be misread, as around a space.
    /// An empty HTML comment keeps two lists apart.
    /// </remarks>
    /// <param name="text">The text that the marks belong to.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    public string ToMarkdown(ReplicatedText text) => MarkdownExport.Write(Line.Of(Spans(text)));
}
