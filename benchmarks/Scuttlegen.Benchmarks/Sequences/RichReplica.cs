using Scuttlegen.Crdt;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>One author's text with marks. It does what <c>benchmarks/traces/rich-text.mjs</c> does with other libraries.</summary>
internal sealed class RichReplica(Source source)
{
    // A store's logical times are of this size, which counts for the bytes.
    private const ulong FirstTime = 1UL << 56;

    private ulong _sequence;

    public ReplicatedText Text { get; private set; } = ReplicatedText.Empty;

    public TextMarks Marks { get; private set; } = TextMarks.Empty;

    /// <summary>Whether each edit also computes the changes for an editor.</summary>
    public bool IsObserved { get; set; }

    public int Events { get; private set; }

    public long SentBytes { get; set; }

    public static RichReplica Of(RichTextPlan plan, Source source)
    {
        var replica = new RichReplica(source);
        foreach (var phrase in plan.Phrases) replica.Edit([phrase], []);
        foreach (var mark in plan.Marks) replica.Edit([], [mark]);

        // An editor shows the text before anybody types.
        replica.Marks.Spans(replica.Text);
        return replica;
    }

    public void Edit(TextChange[] changes, TextFormat[] formats)
    {
        var (text, marks) = (Text, Marks);
        foreach (var pair in marks.PrepareEdits(text, changes, formats))
        {
            Apply(pair.Edit, pair.Marks);
            SentBytes += Replay.Write(pair.Edit).Length + (pair.Marks is null ? 1 : Replay.Write(pair.Marks).Length);
        }

        if (IsObserved && Text.ChangesSince(text).Count + Marks.FormatsSince(Text, marks, text).Count > 0) Events++;
    }

    public void Apply(ReplicatedText.Edit edit, TextMarks.Edit? marks)
    {
        var dot = new Dot(source, ++_sequence, 0);
        (Text, Marks) = (Text.Apply(edit, dot), Marks.Apply(marks, dot, new Stamp(FirstTime + _sequence, source)));
    }
}
