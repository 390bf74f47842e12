namespace Scuttlegen.Crdt.Tests;

/// <summary>Code without an editor replaces formatted text, and names no formats.</summary>
public sealed class ReplacementTests
{
    private static readonly Dot Next = new(default, 1000, 0);

    [Theory]
    [InlineData("ten", "bold", "true")]
    [InlineData("I", "bold", "true")]
    [InlineData("🦊", "italic", "true")]
    [InlineData("2", "script", "super")]
    [InlineData("ten", "link", "https://example.org/")]
    [InlineData("🦊🦊", "comment:1", "open")]
    public void The_new_word_has_the_format_of_the_old(string word, string key, string value)
    {
        var writer = Writer.Of($"pay {word} now", new TextFormat(4, word.Length, key, value));
        var text = writer.Text;
        var replaced = text.Apply(text.PrepareReplace(4, word.Length, "six"), Next);
        Assert.Equal(["pay ", "six", " now"], writer.Marks.Spans(replaced).Select(static span => span.Text));
    }

    /// <summary>Reducers may have called these methods, and their logs must replay as before.</summary>
    [Theory]
    [InlineData("I", 4)]
    [InlineData("🦊", 4)]
    [InlineData("ten", 5)]
    public void Diffs_and_changes_insert_where_the_last_release_did(string word, int place)
    {
        var text = Writer.Of($"pay {word} now").Text;
        ReplicatedText.Edit[] edits =
        [
            text.PrepareChangeTo("pay six now"),
            Assert.Single(text.PrepareEditsTo("pay six now")),
            Assert.Single(text.PrepareEdits([new TextChange(4, word.Length, "six")])),
        ];
        Assert.All(edits, edit => Assert.Equal(text.PrepareInsert(place, "six").Insertion, edit.Insertion));
    }

    [Fact]
    public void In_a_reducer_the_new_text_goes_where_it_did_in_all_releases()
    {
        var text = Writer.Of("pay ten now").Text;
        using (Runtime.RejectedEdits.Offer(new ReplayContext(default, new SourceTable())))
            Assert.Equal(text.PrepareInsert(4, "six").Insertion, text.PrepareReplace(4, 3, "six").Insertion);
        Assert.Equal(text.PrepareInsert(5, "six").Insertion, text.PrepareReplace(4, 3, "six").Insertion);
    }

    [Fact]
    public void Plain_text_after_a_bold_word_stays_plain()
    {
        var writer = Writer.Of("pay.", new TextFormat(0, 3, "bold", "true"));
        Assert.Equal("<p><strong>pay</strong>!</p>", writer.Marks.ToHtml(writer.Text.Apply(writer.Text.PrepareReplace(3, 1, "!"), Next)));
    }

    [Fact]
    public void Replace_inserts_before_the_old_text_as_all_releases_did()
    {
        var text = Writer.Of("pay ten now").Text;
        Assert.Equal(text.Insert(4, "six", Next).Value.Delete(7, 3).Value, text.Replace(4, 3, "six", Next).Value);
    }
}
