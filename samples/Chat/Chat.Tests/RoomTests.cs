using Scuttlegen;
using Scuttlegen.Testing;

namespace Chat.Tests;

/// <summary>What people can do in a room, and what they cannot.</summary>
public sealed class RoomTests
{
    private static readonly PeerId Alice = PeerId.NewRandom();
    private static readonly PeerId Bob = PeerId.NewRandom();

    [Fact]
    public void Messages_stand_in_the_order_of_their_stamps_whoever_is_heard_first()
    {
        var room = RoomReducers.Say(Room.Initial, new Said("second"), By(Bob, 2));
        room = RoomReducers.Say(room, new Said("first"), By(Alice, 1));
        Assert.Equal(["first", "second"], room.Messages.Values.Select(message => message.Text));
    }

    [Fact]
    public void An_edited_message_keeps_its_place_and_says_that_it_was_edited()
    {
        var room = RoomReducers.Say(Room.Initial, new Said("helo"), By(Alice, 1));
        room = RoomReducers.Say(room, new Said("hi"), By(Bob, 2));
        room = RoomReducers.Edit(room, new Edited(room.LastMessageOf(Alice)!.Value, "hello"));
        Assert.Equal([("hello", true), ("hi", false)], room.Messages.Values.Select(message => (message.Text, message.IsEdited)));
    }

    [Fact]
    public void A_deleted_message_is_gone_and_an_edit_does_not_bring_it_back()
    {
        var room = RoomReducers.Say(Room.Initial, new Said("oops"), By(Alice, 1));
        var message = room.LastMessageOf(Alice)!.Value;
        room = RoomReducers.Delete(room, new Deleted(message));
        Assert.Equal(Room.Initial, RoomReducers.Edit(room, new Edited(message, "oops!")));
    }

    [Fact]
    public void People_with_the_same_name_can_be_told_apart()
    {
        var room = RoomReducers.Introduce(Room.Initial, new Introduced("alice"), By(Alice, 1));
        Assert.Equal("alice", room.NameOf(Alice));
        room = RoomReducers.Introduce(room, new Introduced("alice"), By(Bob, 2));
        Assert.Equal($"alice {Alice:S}", room.NameOf(Alice));
        Assert.Equal($"alice {Bob:S}", room.NameOf(Bob));
    }

    [Fact]
    public async Task Nobody_changes_the_messages_of_others()
    {
        await using var store = await ChatStore.OpenAsync(o => o.AllowUnsigned(), TestContext.Current.CancellationToken);
        var own = store.Dispatch(new Said("mine"));
        var foreign = own with { Source = new Source(Alice, 1) };
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Edited(foreign, "changed")));
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Deleted(foreign)));
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Restored(foreign, store.State.Messages[own])));
        store.Dispatch(new Deleted(own));
        Assert.Empty(store.State.Messages);
    }

    [Fact]
    public async Task Undo_and_redo_bring_back_each_earlier_form_of_a_message_in_its_place()
    {
        await using var store = await ChatStore.OpenAsync(o => o.AllowUnsigned(), TestContext.Current.CancellationToken);
        var undo = MessageUndo.For(store);
        var message = undo.Dispatch(new Said("helo"));
        store.Dispatch(new Said("later"));
        undo.Dispatch(new Edited(message, "hello"));
        undo.Dispatch(new Deleted(message));

        Assert.Equal(["hello* later", "helo later", "later"], Repeat(undo.Undo));
        Assert.Equal(["helo later", "hello* later", "later"], Repeat(undo.Redo));

        List<string> Repeat(Func<UnappliedCause?> step) => [.. Enumerable.Range(0, 3).Select(_ => step()?.Message ?? Describe())];

        string Describe() => string.Join(' ', store.State.Messages.Values.Select(said => said.Text + (said.IsEdited ? "*" : "")));
    }

    [Theory]
    [InlineData("")]
    [InlineData(" \n")]
    [InlineData("a\nb")]
    [InlineData("a name that is much longer than any name should be")]
    public async Task A_name_is_one_short_line(string name)
    {
        await using var store = await ChatStore.OpenAsync(o => o.AllowUnsigned(), TestContext.Current.CancellationToken);
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Introduced(name)));
    }

    private static ReplayContext By(PeerId author, ulong time) =>
        ReplayContextFactory.Create(new TestUpdate { Source = new Source(author, 1), LogicalTime = time });
}
