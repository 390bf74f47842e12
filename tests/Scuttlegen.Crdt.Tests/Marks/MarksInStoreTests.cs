using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Marks in the state and the actions of stores.</summary>
public sealed class MarksInStoreTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Of_actions_that_are_dispatched_as_one_the_later_wins()
    {
        await using var store = await PageStore.OpenAsync();
        store.Dispatch(store.State.Edit([new(0, 0, "abc")])[0]);
        var page = store.State;
        store.Dispatch(
            page.Edit([], new TextFormat(0, 2, "link", "z"))[0], page.Edit([], new TextFormat(1, 2, "link", "a"))[0],
            page.Edit([new(3, 0, "de")], new TextFormat(4, 1, "bold", "true"))[0]);
        Assert.Equal("[a|link=z][bc|link=a]d[e|bold]", store.State.Show());
    }

    [Fact]
    public async Task An_editor_loses_what_the_authority_rejects_and_keeps_the_rest()
    {
        var (network, genesis) = (new InMemoryNetwork(), Genesis.Create(Peers.Source(1).Peer, "page", AccessRole.Writer));
        var link = network.Connect();
        await using var server = await ConfirmedPageStore.OpenAsync(
            o => (o with { Genesis = genesis, IsAuthority = true }).UseTransport(network.Connect()).AllowUnsigned(), Cancel);
        await using var bob = await ConfirmedPageStore.OpenAsync(
            o => (o with { Genesis = genesis }).UseTransport(link).AllowUnsigned(), Cancel);
        server.Dispatch(server.State.Edit([new(0, 0, "abcd")])[0]);
        await ConfirmedAsync(1);

        link.Disconnect();
        await server.Sync.WhenConfirmedAsync(server.Dispatch(new PageLocked(true)), Cancel);
        bob.Dispatch(bob.State.Edit([new(2, 0, "x")], new TextFormat(2, 3, "italic", "true"))[0]);
        var predicted = bob.State;
        Assert.Equal("ab[xcd|italic]", predicted.Show());
        link.Reconnect();
        await ConfirmedAsync(3);
        server.Dispatch(new PageLocked(false));
        await ConfirmedAsync(4);

        // This mark ends before the rejected character.
        bob.Dispatch(predicted.Edit([], new TextFormat(0, 2, "bold", "true"))[0]);
        await ConfirmedAsync(5);
        Assert.Equal("[ab|bold]cd", server.State.Show());
        Assert.Equal(server.ComputeStateHash(), bob.ComputeStateHash());
        Assert.Equal(
            [new(0, 2, "bold", "true"), new TextFormat(2, 2, "italic", null)],
            bob.State.Marks!.FormatsSince(bob.State.Text, predicted.Marks!, predicted.Text));

        Task ConfirmedAsync(int count) => Eventually.Holds(
            () => new[] { server.History, bob.History }.All(history => (history.ConfirmedCount, history.Count) == (count, count)),
            () => $"{server.History.ConfirmedCount} and {bob.History.ConfirmedCount} of {count}");
    }

    /// <summary><see cref="MemoEdited"/> is the same action without the appended member.</summary>
    [Fact]
    public void Old_and_new_applications_read_each_others_actions()
    {
        var formatted = Page.Initial.Edit([new(0, 0, "ab")], new TextFormat(0, 1, "bold", "true"))[0];
        Assert.NotNull(formatted.Marks);
        Assert.Equal(new MemoEdited(formatted.Edit), Convert<PageEdited, MemoEdited>(formatted));
        Assert.Equal(new PageEdited(formatted.Edit), Convert<MemoEdited, PageEdited>(new MemoEdited(formatted.Edit)));
    }

    private static TRead Convert<TWritten, TRead>(TWritten action)
        where TWritten : IGossipAction<TWritten>
        where TRead : IGossipAction<TRead>
    {
        var writer = new CborWriter(new byte[TWritten.GetMaxSize(action)]);
        TWritten.Write(ref writer, action);
        var reader = new CborReader(writer.Written);
        var read = TRead.Read(ref reader);
        reader.EnsureEnd();
        return read;
    }
}
