using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>What an editor shows. The marks of a plain text are empty.</summary>
internal sealed class Document(ReplicatedText text, TextMarks? marks = null)
{
    public static Document Empty { get; } = new(ReplicatedText.Empty);

    public ReplicatedText Text { get; } = text;

    public TextMarks Marks { get; } = marks ?? TextMarks.Empty;

    public IEnumerable<DocumentEdit> Prepare(IEnumerable<TextChange> changes, IEnumerable<TextFormat> formats) =>
        Marks.PrepareEdits(Text, changes, formats).Select(static pair => new DocumentEdit(pair.Edit, pair.Marks));

    public Document Apply(DocumentEdit edit, Dot dot, Stamp stamp) => new(Text.Apply(edit.Text, dot), Marks.Apply(edit.Marks, dot, stamp));

    public IReadOnlyList<TextFormat> FormatsSince(Document older) => Marks.FormatsSince(Text, older.Marks, older.Text);
}

/// <summary>The edits of one action.</summary>
internal readonly record struct DocumentEdit(ReplicatedText.Edit Text, TextMarks.Edit? Marks);
