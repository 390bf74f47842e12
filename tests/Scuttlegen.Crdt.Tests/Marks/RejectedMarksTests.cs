using Scuttlegen.Testing;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Marks whose author saw characters that an authority then rejects.</summary>
public sealed class RejectedMarksTests
{
    private readonly Rejections _rejections = new();
    private readonly Writer _ann = Writer.Of("abcd");
    private readonly Writer _server;

    public RejectedMarksTests() => _server = _ann.Fork(1);

    [Theory]
    [InlineData(0, 0, 4, "[ab|bold]cd")]
    [InlineData(2, 0, 2, "[ab|bold]cd")]
    [InlineData(2, 3, 2, "ab[c|bold]d")]
    [InlineData(2, 2, 1, "abcd")]
    [InlineData(4, 2, 3, "ab[cd|bold]")]
    public void A_mark_at_a_rejected_character_covers_the_others(int typedAt, int index, int length, string expected)
    {
        Reject(_ann.Type(typedAt, "x"), _ann.Type(typedAt + 1, "y"));
        Accept(_ann.Format(index, length, "bold"));
        Assert.Equal(expected, _server.Shown);
        CodecLaws.CheckValue(_server.Marks);
        CodecLaws.CheckDamaged(_server.Marks, rounds: 300, seed: 1);
    }

    [Fact]
    public void A_tombstone_that_comes_later_takes_the_anchor_back()
    {
        Reject(_ann.Type(2, "x"));
        Accept(_ann.Format(0, 2, "bold"));
        Assert.Equal("[ab|bold]cd", _server.Shown);
        Accept(_ann.Type(3, "plain"));
        Assert.Equal("[ab|bold]plaincd", _server.Shown);
    }

    [Fact]
    public void Forged_places_that_form_a_circle_end()
    {
        var typed = _ann.Type(2, "x");
        Reject(typed with { Edit = _ann.Text.PrepareInsert(3, "x") });
        Accept(_ann.Format(0, 2, "bold"));
        Assert.Equal("abcd", _server.Shown);
    }

    private void Reject(params RichUpdate[] updates)
    {
        foreach (var update in updates) _rejections.Add(update.Dot, MemoStore.PlacesOf(new MemoEdited(update.Edit)));
    }

    private void Accept(RichUpdate update) => _rejections.Reduce(() =>
    {
        _server.Apply(update);
        return 0;
    });
}
