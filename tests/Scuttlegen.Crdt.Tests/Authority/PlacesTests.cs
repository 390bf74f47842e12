using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Testing;

namespace Scuttlegen.Crdt.Tests;

/// <summary>The places that a rejected action leaves: their bytes, and what texts make of them.</summary>
public sealed class PlacesTests
{
    private static readonly Dot First = Peers.Dot(0, 1);
    private static readonly Dot Rejected = Peers.Dot(0, 2);
    private static readonly Dot Later = Peers.Dot(1, 1);
    private static readonly ReplicatedText Text = ReplicatedText.Empty.Insert(0, "ab", First);
    private static readonly ReplicatedText.Edit Secret = Text.PrepareInsert(2, "secret 🎼");

    // What somebody types behind the rejected insertion.
    private static readonly ReplicatedText.Edit Beside = Text.Apply(Secret, Rejected).Value.PrepareInsert(11, "!");

    private readonly Rejections _rejections = new();

    /// <summary>Confirmations and snapshots hold these bytes.</summary>
    [Fact]
    public void The_bytes_never_change()
    {
        var source = "5828" + Convert.ToHexString(CodecLaws.Encode(First).AsSpan(3, Source.Size));
        var list = ReplicatedList<string>.Empty.Insert(0, "a", First).Value.Insert(0, "b", Rejected).Value;

        Assert.Equal($"85F681{source}0883000101F6", Hex(new MemoEdited(Secret)));
        Assert.Equal($"84F681{source}0183000101", Hex(new MemoEdited(Text.PrepareEdits([new TextChange(1, 1, "x")])[0])));
        Assert.Equal("85F68002F6F6", Hex(new MemoEdited(ReplicatedText.Empty.PrepareInsert(0, "ab"))));
        Assert.Equal("858100800883000101F6", Hex(new MemoTyped(Secret.ShortFor(First.Source))));
        Assert.Equal($"85F681{source}0283000100F6", Hex(new MemoRearranged(list.PrepareInsert(2, "c", "d"))));
        Assert.Equal($"85F681{source}0183000100F6", Hex(new MemoRearranged(list.PrepareMove(0, 1))));

        static string Hex(object action) => Convert.ToHexString(MemoStore.PlacesOf(action)!);
    }

    [Fact]
    public void An_action_that_inserts_nothing_leaves_no_places()
    {
        Assert.Null(MemoStore.PlacesOf(new MemoLocked(true)));
        Assert.Null(MemoStore.PlacesOf(new MemoEdited(Text.PrepareDelete(0, 2))));
        Assert.Null(MemoStore.PlacesOf(new MemoRevised([(1, null)])));
    }

    [Fact]
    public void One_edit_is_found_at_any_depth_and_several_leave_no_places()
    {
        var places = MemoStore.PlacesOf(new MemoEdited(Secret));
        var (nested, opaque) = (new Revision.Nested(new(Secret)), new Revision.Opaque(new(Secret)));
        Assert.Equal(places, MemoStore.PlacesOf(new MemoRevised([(1, null), (2, nested)])));
        Assert.Equal(places, MemoStore.PlacesOf(new MemoRevised([(1, opaque)])));
        Assert.Null(MemoStore.PlacesOf(new MemoRevised([(1, opaque), (2, new Revision.Nested(new(Beside)))])));
    }

    [Fact]
    public void An_old_action_leaves_the_places_of_its_upcast_and_none_if_that_throws()
    {
        Assert.Equal("85F68002F6F6", Convert.ToHexString(MemoStore.PlacesOf(new MemoBegun("ab"))!));
        Assert.Null(MemoStore.PlacesOf(new MemoBegun("")));
        Assert.False(Runtime.RejectedEdits.IsCollecting);
    }

    [Fact]
    public void Only_reducers_of_later_updates_see_a_place()
    {
        _rejections.Add(Rejected, MemoStore.PlacesOf(new MemoEdited(Secret)));
        Assert.Equal("ab!", _rejections.Reduce(() => Text.Apply(Beside, Later), position: 1).Value.ToString());
        Assert.Equal("ab", _rejections.Reduce(() => Text.Apply(Beside, Later), position: 0).Value.ToString());
        Assert.Equal("ab", Text.Apply(Beside, Later).Value.ToString());
    }

    [Fact]
    public void A_long_chain_of_places_needs_no_deep_stack()
    {
        var seen = Text;
        for (var sequence = 2UL; sequence < 30_000; sequence++)
        {
            var edit = seen.PrepareInsert(seen.Length, "x");
            seen = seen.Apply(edit, Peers.Dot(0, sequence));
            _rejections.Add(Peers.Dot(0, sequence), MemoStore.PlacesOf(new MemoEdited(edit)));
        }

        string? shown = null;
        var thread = new Thread(() => shown = Apply(Text, seen.PrepareInsert(seen.Length, "!")).ToString(), maxStackSize: 256 * 1024);
        thread.Start();
        thread.Join();
        Assert.Equal("ab!", shown);
    }

    [Theory]
    [InlineData("F6")]                              // no array
    [InlineData("83F68008")]                        // no anchor
    [InlineData("86F68008F6F6F6")]                  // three anchors
    [InlineData("84F68008F6")]                      // a left child without a parent
    [InlineData("85F68000F6F6")]                    // the length 0
    [InlineData("85F6801A00080001F6F6")]            // more elements than an action has dots
    [InlineData("85F6801BFFFFFFFFFFFFFFFFF6F6")]    // the largest number
    [InlineData("85F6801808F6F6")]                  // a number that is not in its shortest form
    [InlineData("85F6800883000100F6")]              // an anchor whose source is not listed
    [InlineData("8581018008F6F6")]                  // a source that no anchor has
    [InlineData("85F69AFFFFFFFF")]                  // billions of sources
    [InlineData("85F68008F6")]                      // too short
    [InlineData("85F68008F6F600")]                  // too long
    public void Malformed_places_count_as_none(string hex)
    {
        _rejections.Add(Rejected, Convert.FromHexString(hex));
        Assert.Equal(Text.Apply(Beside, Later).Value, Apply(Text, Beside));
    }

    [Fact]
    public void Damaged_places_neither_throw_nor_change_accepted_text()
    {
        var random = new Random(1);
        for (var round = 0; round < 2000; round++)
        {
            var bytes = MemoStore.PlacesOf(round % 2 == 0 ? new MemoEdited(Secret) : new MemoTyped(Secret.ShortFor(Rejected.Source)))!;
            bytes[^random.Next(1, round % 4 < 2 ? 8 : bytes.Length + 1)] = (byte)random.Next(round % 3 == 0 ? 256 : 4);
            var rejections = new Rejections();
            rejections.Add(Rejected, bytes);
            var text = rejections.Reduce(() => Text.Apply(Beside, Later)).Value;
            Assert.Equal("ab", text.ToString().Replace("!", "", StringComparison.Ordinal));
            CompactForm.Check(text);
        }
    }

    [Fact]
    public void The_longest_place_takes_a_few_bytes_in_the_text()
    {
        var last = Rejected with { N = Dot.NumberWithin(8191, 0) };
        _rejections.Add(Rejected, [.. new byte[8191][], Convert.FromHexString("85F6801A00080000F6F6")]);
        var text = Apply(ReplicatedText.Empty, Behind(last with { N = uint.MaxValue }));
        Assert.Equal("!", text.ToString());
        Assert.InRange(CodecLaws.Encode(text).Length, 1, 200);
    }

    [Fact]
    public void Places_that_refer_to_each_other_wait_for_ever()
    {
        var other = Peers.Dot(0, 3);
        _rejections.Add(Rejected, MemoStore.PlacesOf(new MemoEdited(Behind(other))));
        _rejections.Add(other, MemoStore.PlacesOf(new MemoEdited(Behind(Rejected))));
        var text = Apply(Text, Behind(Rejected));
        Assert.Equal(("ab", true), (text.ToString(), text.IsWaiting));
        SharedAssert.Same(text, Apply(text, Behind(Rejected)));
        CodecLaws.CheckValue(text);
    }

    [Fact]
    public void A_place_of_another_text_shows_nothing()
    {
        _rejections.Add(Rejected, MemoStore.PlacesOf(new MemoEdited(Secret)));
        var text = Apply(ReplicatedText.Empty.Insert(0, "other", Peers.Dot(2, 1)), Beside);
        Assert.Equal(("other", true), (text.ToString(), text.IsWaiting));
        CodecLaws.CheckValue(text);
    }

    [Fact]
    public void A_place_with_the_dots_of_accepted_text_deletes_nothing()
    {
        _rejections.Add(First, MemoStore.PlacesOf(new MemoEdited(ReplicatedText.Empty.PrepareInsert(0, "forked"))));
        Assert.Equal("ab", Apply(Text, Behind(First with { N = 5 })).ToString());

        var waiting = ReplicatedText.Empty.Apply(Behind(Peers.Dot(2, 1)), First).Value;
        Assert.Equal("c!", Apply(waiting, Behind(First with { N = 5 })).Insert(0, "c", Peers.Dot(2, 1)).Value.ToString());
    }

    [Fact]
    public void A_deletion_of_a_billion_unknown_characters_ends()
    {
        _rejections.Add(Rejected, MemoStore.PlacesOf(new MemoEdited(Secret)));
        var runs = Enumerable.Range(1, 100).Select(static author => new IdRun(IdOf(Peers.Dot(author, 1)), (1 << 30) - 1));
        Assert.Equal("ab", Apply(Text, new ReplicatedText.Edit("", default, [.. runs])).ToString());
    }

    private static Id IdOf(Dot dot) => new(new Causality.Author(dot.Source), dot.Sequence, dot.N);

    private static ReplicatedText.Edit Behind(Dot dot) => new("!", new Insertion(IsLeftChild: false, IdOf(dot), default), []);

    private ReplicatedText Apply(ReplicatedText text, ReplicatedText.Edit edit) => _rejections.Reduce(() => text.Apply(edit, Later));
}
