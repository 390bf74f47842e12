using CsCheck;
using Scuttlegen.Testing;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Seeded histories of several writers, whose updates arrive in any order.</summary>
public sealed class RandomMarksTests
{
    private const int Seeds = 8;

    [Fact]
    public void Spans_agree_with_the_oracle_and_editors_follow()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var random = new Random(seed);
            Writer[] writers = [new(0), new(1), new(2)];
            var shown = new List<(TextMarks Marks, ReplicatedText Text)> { (TextMarks.Empty, ReplicatedText.Empty) };
            for (var step = 0; step < 60; step++)
            {
                var writer = writers[random.Next(writers.Length)];
                var previous = (writer.Marks, writer.Text);
                var unheard = writers.SelectMany(static other => other.Written).Except(writer.Applied).ToArray();
                if (random.Next(2) == 0) EditAtRandom(writer, random, seed);
                else foreach (var update in unheard.Where(_ => random.Next(3) > 0)) writer.Apply(update);

                var expected = MarksOracle.Of(writer.Text, writer.Applied).ToString();

                // The first is the usual case. From any other pair, marks and characters vanish.
                foreach (var (marks, text) in new[] { previous, shown[random.Next(shown.Count)] })
                {
                    var editor = EditorModel.Of(marks, text);
                    editor.Apply(writer.Text.ChangesSince(text), writer.Marks.FormatsSince(writer.Text, marks, text), mustDiffer: true);
                    Assert.Equal((seed, expected), (seed, editor.ToString()));
                }

                // A value that was read is laid out anew.
                var read = CodecLaws.Decode<TextMarks>(CodecLaws.Encode(writer.Marks));
                Assert.Equal((seed, expected), (seed, EditorModel.Of(read, writer.Text).ToString()));
                Assert.Equal((seed, expected), (seed, EditorModel.Of(writer.Marks, writer.Text).ToString()));
                Assert.Equal((seed, expected), (seed, EditorModel.Of(writer.Marks.EraseHidden(writer.Text), writer.Text).ToString()));
                shown.Add((writer.Marks, writer.Text));
            }
        }
    }

    /// <summary>Texts of several levels of nodes, in which a layout skips the parts that two versions share.</summary>
    [Fact]
    public void A_long_history_keeps_its_layout_right()
    {
        var (random, writer) = (new Random(1), Writer.Of(new string('.', 1000)));
        var (editor, states) = (EditorModel.Of(writer.Marks, writer.Text), new List<(TextMarks Marks, ReplicatedText Text)>());
        for (var step = 0; step < 300; step++)
        {
            var (marks, text) = (writer.Marks, writer.Text);
            states.Add((marks, text));
            var (changes, formats) = RandomRichEdits.For(text, random);
            if (step % 50 == 49) (writer.Marks, writer.Text) = states[^random.Next(2, 6)];
            else writer.Edit(changes, formats.Where(_ => step % 4 == 0));
            editor.Apply(writer.Text.ChangesSince(text), writer.Marks.FormatsSince(writer.Text, marks, text), mustDiffer: true);
        }

        var read = CodecLaws.Decode<TextMarks>(CodecLaws.Encode(writer.Marks));
        Assert.Equal(EditorModel.Of(read, writer.Text).ToString(), editor.ToString());
    }

    [Fact]
    public void All_laws_hold()
    {
        var text = Writer.Of("a\nb🎼").Text;
        var edits = Gen.Int.Select(seed => new Random(seed)).Select(random => RandomRichEdits.For(text, random))
            .Select(edit => TextMarks.Empty.PrepareEdits(text, edit.Changes, edit.Formats) is [var first, ..] ? first.Marks : null);
        var format = Mutator.Of(edits, static (TextMarks marks, Author by, TextMarks.Edit? edit) =>
            marks.Apply(edit, by.NextDot(), by.NextStamp()));
        var erase = Mutator.Of(Gen.Int[0, 2], (TextMarks marks, Author _, int length) => marks.EraseHidden(text.Delete(0, length)));
        var options = new LawOptions { Iterations = 30 };
        CrdtLaws.Check(Gen.Frequency((3, format), (1, erase)), options);
        CodecLaws.Check(edits.Where(static edit => edit is not null).Select(static edit => edit!), options);
    }

    private static void EditAtRandom(Writer writer, Random random, int seed)
    {
        var (changes, formats) = RandomRichEdits.For(writer.Text, random);
        var editor = EditorModel.Of(writer.Marks, writer.Text);
        editor.Apply(changes, formats);
        writer.Edit(changes, formats);
        Assert.Equal((seed, editor.ToString()), (seed, EditorModel.Of(writer.Marks, writer.Text).ToString()));
    }
}
