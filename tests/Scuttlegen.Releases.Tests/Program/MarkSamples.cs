using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Testing;
using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>Marks of rich text, their edits, and anchors that stick to the previous character.</summary>
public static class MarkSamples
{
    public static IReadOnlyList<Sample> All { get; } = Create();

    private static List<Sample> Create()
    {
        List<Sample> samples = [.. Sample.OfValue("Marks.Empty", TextMarks.Empty)];
        var text = ReplicatedText.Empty;
        var marks = TextMarks.Empty;
        ulong sequence = 0;
        Edit("Typed", [new(0, 0, "Title\nSome bold words and a link\n")], [new(11, 10, "bold", "true")]);
        Edit("Formatted", [], [new(5, 1, "header", "1"), new(28, 4, "link", "https://example.com"), new(6, 4, "comment:1", "open")]);
        Edit("Cleared", [], [new(15, 1, "bold", null)]);
        Edit("Deleted", [new(6, 5, "")], []);
        samples.AddRange(Sample.OfValue("Marks.Erased", marks.EraseHidden(text).Value));
        samples.AddRange(Sample.OfValue("Anchor.Start", text.AnchorAt(0, sticksToPrevious: true)));
        samples.AddRange(Sample.OfValue("Anchor.AfterCharacter", text.AnchorAt(3, sticksToPrevious: true)));
        samples.Add(new Sample("Marks.WithSpans", WithSpans(text, marks), static line =>
            WithSpans(Read<ReplicatedText>(line.Split(' ')[0]), Read<TextMarks>(line.Split(' ')[1]))));
        return samples;

        void Edit(string name, TextChange[] changes, TextFormat[] formats)
        {
            foreach (var (edit, marksEdit) in marks.PrepareEdits(text, changes, formats))
            {
                var dot = new Dot(WireSamples.Author, ++sequence, 0);
                samples.Add(Sample.OfAction($"Edit.{sequence}.{name}", new ReportEdited(edit, marksEdit)));
                text = text.Apply(edit, dot).Value;
                marks = marks.Apply(marksEdit, dot, new Stamp(sequence, WireSamples.Author)).Value;
            }

            samples.AddRange(Sample.OfValue($"Marks.{name}", marks));
        }
    }

    private static string WithSpans(ReplicatedText text, TextMarks marks) =>
        $"{Write(text)} {Write(marks)} {SiteText.Describe(text, marks)}";

    private static string Write<T>(T value)
        where T : ICborCodec<T> => Convert.ToHexStringLower(CodecLaws.Encode(value));

    private static T Read<T>(string bytes)
        where T : ICborCodec<T> => CodecLaws.Decode<T>(Convert.FromHexString(bytes));
}
