using System.Text;
using Scuttlegen.Crdt.Marks;
using Scuttlegen.Testing;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Tests;

/// <summary>The rules of marks, case by case.</summary>
public sealed class TextMarksTests
{
    [Theory]
    [InlineData("bold", "1<[23>|bold]4")]
    [InlineData("colour", "1<[23>|colour]4")]
    [InlineData("link", "1<[23|link]>4")]
    [InlineData("comment:7", "1<[23|comment:7]>4")]
    public void Only_some_marks_grow_and_only_at_their_end(string key, string expected)
    {
        var ann = Writer.Of("1234");
        var bob = ann.Fork(1);
        ann.Format(1, 2, key);
        bob.Type(3, ">");
        bob.Type(1, "<");
        Assert.Equal(expected, ann.Sync(bob));
    }

    [Fact]
    public void The_later_mark_wins_for_each_character_and_key()
    {
        var ann = Writer.Of("123456");
        var bob = ann.Fork(1);
        ann.Edit([], [new(0, 4, "link", "a"), new(0, 4, "comment:a", "true")]);
        bob.Format(5, 1, "bold");
        bob.Edit([], [new(2, 3, "link", "b"), new(2, 3, "comment:b", "true")]);
        Assert.Equal("[12|comment:a link=a][34|comment:a comment:b link=b][5|comment:b link=b][6|bold]", ann.Sync(bob));
    }

    [Fact]
    public void Typing_on_in_a_format_adds_no_mark()
    {
        var writer = Writer.Of("ab");
        Assert.NotNull(writer.Type(1, "1", "bold").Marks);
        Assert.Null(writer.Type(2, "3", "bold").Marks);
        Assert.Null(writer.Type(2, "2", "bold").Marks);
        Assert.NotNull(writer.Type(4, "x").Marks);
        Assert.Null(writer.Type(5, "y").Marks);
        Assert.Equal("a[123|bold]xyb", writer.Shown);
    }

    [Fact]
    public void Text_at_the_deleted_end_of_a_link_does_not_join_it()
    {
        var writer = Writer.Of("abc.", new TextFormat(0, 3, "link", "u"));
        writer.Delete(2, 1);
        writer.Type(2, "x");
        Assert.Null(writer.Type(3, "y").Marks);
        Assert.Equal("[ab|link=u]xy.", writer.Shown);
    }

    [Fact]
    public void A_shortened_link_does_not_grow()
    {
        var writer = Writer.Of("abc", new TextFormat(0, 3, "link", "u"));
        writer.Format(2, 1, "link", null);
        writer.TypePlain(2, "x");
        Assert.Equal("[ab|link=u]xc", writer.Shown);
    }

    [Fact]
    public void An_unknown_key_of_the_place_stays_unless_it_is_named()
    {
        var writer = Writer.Of("ab", new(0, 2, "colour", "red"), new(0, 2, "bold", "true"));
        writer.Edit([new(1, 0, "12")], [new(2, 1, "colour", null)]);
        Assert.Equal("[a|bold colour=red][1|colour=red]2[b|bold colour=red]", writer.Shown);
    }

    [Fact]
    public void A_block_counts_on_newlines_and_on_the_end_of_the_text()
    {
        var ann = Writer.Of("one\ntwo");
        var bob = ann.Fork(1);
        ann.Format(0, 8, "block", "h1");
        bob.Type(7, "!");
        bob.Type(1, "\n");
        Assert.Equal("o\nne[\n|block=h1]two![|block=h1]", ann.Sync(bob));
        Assert.Equal(
            [new(4, 1, "block", "h1"), new TextFormat(9, 1, "block", "h1")],
            ann.Marks.FormatsSince(ann.Text, TextMarks.Empty, ReplicatedText.Empty));
        Assert.Empty(ann.Edit([], [new(0, 1, "block", "h2"), new(9, 1, "bold", "true")]));
    }

    [Theory]
    [InlineData("bold")]
    [InlineData("link")]
    [InlineData("block")]
    public void Toggling_does_not_grow_the_state(string key)
    {
        var writer = Writer.Of("a\nb");
        var sizes = Enumerable.Range(0, 8).Select(_ =>
        {
            writer.Format(1, 1, key);
            writer.Format(1, 1, key, null);
            return CodecLaws.Encode(writer.Marks).Length;
        });
        Assert.Single(sizes.Distinct());
    }

    [Fact]
    public void A_mark_waits_for_its_characters()
    {
        var ann = Writer.Of("ab");
        var bob = ann.Fork(1);
        var typed = ann.Type(1, "x");
        bob.Apply(ann.Format(1, 2, "bold"));
        Assert.Equal("ab", bob.Shown);
        bob.Apply(typed);
        Assert.Equal("a[xb|bold]", bob.Shown);
    }

    [Fact]
    public void The_blocks_of_many_lines_fit_into_actions()
    {
        var writer = Writer.Of(new string('\n', 400));
        Assert.InRange(writer.Edit([], [new(0, 401, "block", "bullet")]).Count, 2, 4);
        Assert.Equal(401, writer.Marks.FormatsSince(writer.Text, TextMarks.Empty, ReplicatedText.Empty).Count);
    }

    [Fact]
    public void A_large_paste_fits_into_actions_and_keeps_its_formats()
    {
        var writer = Writer.Of("<>", new TextFormat(0, 2, "italic", "true"));
        var pasted = string.Concat(Enumerable.Repeat(new string('x', 47) + "🎼\n", 2000));
        var formats = Enumerable.Range(0, 2000).Select(static line => (line % 3) switch
        {
            0 => new TextFormat(1 + (50 * line), 49, "link", $"https://example.org/{new string('ü', line % 100)}/{line}"),
            1 => new TextFormat(1 + (50 * line), 50, "block", "quote"),
            _ => new TextFormat(1 + (50 * line), 47, "strike", "true"),
        }).Append(new TextFormat(1, pasted.Length, "bold", "true")).ToList();
        var editor = EditorModel.Of(writer.Marks, writer.Text);
        editor.Apply([new(1, 0, pasted)], formats);

        Assert.InRange(writer.Edit([new(1, 0, pasted)], formats).Count, 15, 40);
        Assert.Equal(editor.ToString(), EditorModel.Of(writer.Marks, writer.Text).ToString());
    }

#if !NO_SHARING
    /// <summary>Laying out these marks anew allocates megabytes.</summary>
    [Fact]
    public void A_key_and_a_change_of_format_do_not_visit_all_marks()
    {
        var bold = Enumerable.Range(0, 2000).Select(static at => new TextFormat(10 * at, 5, "bold", "true"));
        var writer = Writer.Of(new string('.', 20_000), [.. bold]);
        Assert.Equal(4000, writer.Marks.Spans(writer.Text).Count);
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var step = 0; step < 20; step++)
        {
            var (marks, text) = (writer.Marks, writer.Text);
            writer.Type(900 * step, "x", "italic");
            writer.Format(900 * step, 9, "link");
            Assert.Equal(2, writer.Marks.FormatsSince(writer.Text, marks, text).Count);
        }

        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) / 20, 1, 100_000);
    }
#endif

    [Fact]
    public void Bad_formats_are_refused()
    {
        var writer = Writer.Of("a🎼");
        TextFormat[] outside = [new(-1, 1, "k", ""), new(0, -1, "k", ""), new(3, 2, "k", ""), new(1, int.MaxValue, "k", "")];
        Assert.All(outside, format => Assert.Throws<ArgumentOutOfRangeException>(() => writer.Edit([], [format])));
        TextFormat[] bad =
            [new(0, 2, "k", ""), new(2, 1, "k", ""), new(0, 1, "\ud800", ""), new(0, 1, "k", "\ud800"), new(0, 1, "k", new('x', 9000))];
        Assert.All(bad, format => Assert.Throws<ArgumentException>(() => writer.Edit([], [format])));
        Assert.All(bad, format => Assert.Throws<ArgumentException>(() => writer.Edit([new(0, 3, "b🎼")], [format])));
        Assert.Throws<ArgumentNullException>(() => writer.Edit([], [default]));
        Assert.Single(writer.Written);
    }

    [Fact]
    public void Forged_marks_cover_nothing_or_only_what_they_name()
    {
        var writer = Writer.Of("ab\ncd");
        var (text, bold) = (writer.Text, new Style("bold", "true"));
        TextAnchor start = new(AnchorKind.Start), end = new(AnchorKind.AfterEnd), stranger = Writer.Of("0123456789").Text.Before(8);
        Extent[] empty =
        [
            new(text.Before(3), text.Before(1)), new(end, start), new(text.Before(1), text.Before(1)), new(start, stranger),
            new(stranger, end), new(start, TextAnchor.OfNew(AnchorKind.AfterNew, uint.MaxValue)),
        ];
        var forged = new TextMarks.Edit([.. empty.Select(extent => new PreparedMark(extent, bold))]);
        writer.Write(text.PrepareInsert(0, ""), forged);
        Assert.Equal("ab\ncd", Writer.Show(writer.Marks.Apply(forged, Peers.Dot(0, 1, 4), Peers.Stamp(9, 0)).Value, writer.Text));

        writer.Write(text.PrepareInsert(0, ""), new([new(new(start, end), bold), new(new(start, end), new Style("block", "h1"))]));
        writer.Type(1, "\n");
        Assert.Equal("[a|bold]\n[b|bold][\n|block=h1 bold][cd|bold][|block=h1]", writer.Shown);
    }

    [Fact]
    public void Texts_with_the_same_dots_in_another_order_get_their_own_layouts()
    {
        var (one, other) = (Writer.Of("a"), Writer.Of("a"));
        one.Type(1, "b");
        other.Type(0, "b");
        one.Format(0, 2, "link");
        Assert.Equal("ba", Writer.Show(one.Marks, other.Text));
        Assert.Equal("[ab|link]", one.Shown);
    }

    [Fact]
    public void Erased_values_do_not_return_with_a_stale_replica()
    {
        var writer = Writer.Of("abcd", new(0, 1, "link", "deleted"), new(1, 1, "link", "replaced"), new(2, 1, "comment:closed", "true"));
        var stale = writer.Marks;
        writer.Edit([], [new(1, 3, "link", "kept"), new(2, 1, "comment:closed", null)]);
        writer.Format(2, 1, "link", null);
        writer.Delete(0, 1);

        var erased = writer.Marks.EraseHidden(writer.Text).Value;
        Assert.Equal("[b|link=kept]c[d|link=kept]", Writer.Show(erased, writer.Text));
        Assert.Equal(erased, stale.Merge(writer.Marks).Merge(erased));
        SharedAssert.Same(erased, erased.EraseHidden(writer.Text).Value);
        Assert.Matches("closed.*deleted.*replaced", Encoding.ASCII.GetString(CodecLaws.Encode(writer.Marks)));
        Assert.DoesNotMatch("closed|deleted|replaced", Encoding.ASCII.GetString(CodecLaws.Encode(erased)));
    }

    [Fact]
    public void The_bytes_never_change()
    {
        var writer = Writer.Of("a", new(0, 1, "link", "u"), new(1, 1, "block", "h1"));
        var source = "5828" + Convert.ToHexString(CodecLaws.Encode(Peers.Dot(0, 1)).AsSpan(3, Source.Size));
        const string Block = "65626C6F636B626831", Link = "646C696E6B6175";

        Assert.Equal($"838084{Block}{Link}8283010200850300040001", Convert.ToHexString(CodecLaws.Encode(writer.Written[0].Marks!)));
        Assert.Equal(
            $"8381{source}84{Block}{Link}82860102010000008A05010006010001000101", Convert.ToHexString(CodecLaws.Encode(writer.Marks)));
        Assert.Equal(
            $"8381{source}82{Block}82860102010000008B050100060100010001F61A4EA18E80",
            Convert.ToHexString(CodecLaws.Encode(writer.Marks.EraseHidden(ReplicatedText.Empty).Value)));
    }

    [Theory]
    [InlineData("8380826161F680", "a key without a mark")]
    [InlineData("8380846162F66161F6828300010083000101", "keys out of order")]
    [InlineData("8380826161F68183000101", "an index past the keys")]
    [InlineData("8380826161F681850501000100", "an index past the sources")]
    [InlineData("8380826161F6818400010000", "too many items")]
    public void Malformed_edits_are_refused(string hex, string reason)
    {
        CodecLaws.CheckValue(CodecLaws.Decode<TextMarks.Edit>(Convert.FromHexString("8380826161F68183000100")));
        Assert.True(Record.Exception(() => CodecLaws.Decode<TextMarks.Edit>(Convert.FromHexString(hex))) is WireFormatException, reason);
    }
}
