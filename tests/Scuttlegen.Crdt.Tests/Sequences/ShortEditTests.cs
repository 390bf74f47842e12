using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

public sealed class ShortEditTests
{
    private static readonly Source Author = Peers.Source(0);

    private readonly ReplicatedText _text = ReplicatedText.Empty
        .Insert(0, "hello world", Peers.Dot(0, 70_000)).Value
        .Insert(5, " whole", Peers.Dot(1, 3));

    [Theory]
    [InlineData(0, 0, "x")]
    [InlineData(5, 0, "x")]
    [InlineData(8, 6, "")]
    [InlineData(3, 9, "words")]
    [InlineData(17, 0, "!")]
    public void Short_edits_do_what_the_edits_do(int index, int length, string text)
    {
        var edit = _text.PrepareReplace(index, length, text);
        var shorter = CodecLaws.Decode<ReplicatedText.ShortEdit>(CodecLaws.Encode(edit.ShortFor(Author)));
        Assert.Equal(edit.ShortFor(Author), shorter);
        Assert.Equal(edit, shorter.By(Author));
        Assert.Equal((text, length), (shorter.Text, shorter.DeletedCount));
        Assert.Equal(_text.Apply(edit, Peers.Dot(0, 70_001)).Value, _text.Apply(shorter.By(Author), Peers.Dot(0, 70_001)).Value);
        CodecLaws.CheckValue(shorter);
    }

    [Fact]
    public void One_patch_beside_own_text_takes_at_most_40_bytes()
    {
        ReplicatedText own = ReplicatedText.Empty.Insert(0, "hello world", Peers.Dot(0, 70_000));
        var author = Source.NewIncarnation(Author.Peer);
        own = own.Insert(11, "!", new Dot(author, 70_000, 0)).Value.Insert(12, "?", new Dot(author, 70_001, 0));
        ReplicatedText.Edit[] edits =
            [own.PrepareInsert(12, "x"), own.PrepareDelete(12, 1), own.PrepareReplace(12, 1, "x"), own.PrepareInsert(13, "x")];
        Assert.All(edits, edit => Assert.InRange(CodecLaws.Encode(edit.ShortFor(Author)).Length, 1, 40));
    }

    [Fact]
    public void A_short_edit_is_valid_under_a_later_incarnation_of_its_author()
    {
        var later = Peers.NextIncarnation(0);
        var edit = _text.PrepareReplace(2, 2, "x").ShortFor(Author);
        Assert.Equal("hexo whole world", _text.Apply(edit.By(later), new Dot(later, 1, 0)).Value.ToString());
    }

    [Fact]
    public void Second_forms_are_refused()
    {
        var bytes = CodecLaws.Encode(_text.PrepareDelete(7, 1).ShortFor(Author));
        Assert.Equal([0x84, 0x80, 0x81, 0x58, 40], bytes[..5]);
        bytes.AsSpan(5, PeerId.Size).Clear();
        Assert.Throws<WireFormatException>(() => CodecLaws.Decode<ReplicatedText.ShortEdit>(bytes));
    }

    [Fact]
    public void An_edit_that_names_its_author_in_full_has_bytes()
    {
        // The author's own characters have no peer id in a short edit. No peer writes an edit that names them in both ways.
        IdRun[] deleted = [.. new[] { new Source(default(PeerId), Author.Incarnation), Author }.Select(static source =>
            new IdRun(new Id(new Causality.Author(source), 70_000, 1), 2))];
        var crafted = CodecLaws.Encode(new ReplicatedText.ShortEdit(new ReplicatedText.Edit("", default, deleted)));
        var edit = CodecLaws.Decode<ReplicatedText.ShortEdit>(crafted).By(Author);
        CodecLaws.CheckValue(edit);
        Assert.Equal(crafted, CodecLaws.Encode(edit.ShortFor(Author)));
        Assert.Equal("hlo whole world", _text.Apply(edit, Peers.Dot(0, 70_001)).Value.ToString());
    }

    [Fact]
    public void Characters_of_the_peer_whose_id_is_all_zeros_can_be_edited()
    {
        var zeros = new Source(default(PeerId), Author.Incarnation);
        var text = _text.Insert(5, "0000", new Dot(zeros, 1, 0)).Value;
        var edit = text.PrepareReplace(3, 4, "x");
        foreach (var author in new[] { Author, Peers.Source(1), zeros })
        {
            var shorter = CodecLaws.Decode<ReplicatedText.ShortEdit>(CodecLaws.Encode(edit.ShortFor(author)));
            Assert.Equal(edit, shorter.By(author));
        }
    }

    /// <summary>Logs hold these bytes, so no release may read or write them otherwise.</summary>
    [Fact]
    public void The_bytes_of_a_short_edit_are_fixed()
    {
        var edit = _text.PrepareReplace(3, 9, "words");
        var bytes = string.Concat(
            "85" + "8100", // Five items. First the author's incarnation 0, without its peer id.
            "81" + "5828f3000000000000000000000000000000000000000000000000000000000000000000000000000001", // The other source.
            "90", // Four runs to delete: source, sequence, number and count of each.
            "001a000111700302", // "lo"
            "01030001", // " "
            "01030105", // "whole"
            "001a000111700501", // " "
            "65776f726473", // "words"
            "83001a0001117004"); // The character before which to insert it.
        Assert.Equal(bytes, Convert.ToHexStringLower(CodecLaws.Encode(edit.ShortFor(Author))));
        Assert.Equal(edit, CodecLaws.Decode<ReplicatedText.ShortEdit>(Convert.FromHexString(bytes)).By(Author));
    }
}
