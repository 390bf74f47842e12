using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Ed25519;

namespace Board.Tests;

/// <summary>The page renders only single cards if nothing but typing has happened.</summary>
public sealed class TypingTests
{
    [Fact]
    public async Task Typing_is_told_from_other_changes()
    {
        using var owner = Ed25519Key.Create();
        await using var store = await BoardStore.OpenAsync(
            o => o.UseEd25519(owner) with { Genesis = Genesis.Create(owner.Peer) }, TestContext.Current.CancellationToken);
        var (milk, bread) = (Guid.NewGuid(), Guid.NewGuid());
        var key = ReplicatedText.Empty.PrepareInsert(0, "x");
        store.Dispatch(new VoteGiven(milk));
        var afterVote = store.History;
        store.Dispatch(new DescriptionEdited(milk, key));
        store.Dispatch(new DescriptionEdited(bread, key));
        Assert.Equivalent(new[] { milk, bread }, store.History.FindTypingSince(afterVote), strict: true);

        store.Dispatch(new VoteGiven(bread));
        store.Dispatch(new DescriptionEdited(milk, key));
        Assert.Null(store.History.FindTypingSince(afterVote));
    }
}
