using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Each reason for which a log is not cut, and what the application is told.</summary>
public sealed class RefusalTests
{
    private static readonly PeerId Alice = Id(1), Bob = Id(2);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static PeerId Id(byte number) => new([number, .. new byte[PeerId.Size - 1]]);

    private static async Task<string> RefusedAsync<TState>(Store<TState> store, CutOptions? options = null) =>
        (await Assert.ThrowsAsync<CutRefusedException>(() => store.CutAsync(options ?? Pads.Everything, Cancel).AsTask())).Message;

    private static Func<StoreOptions, StoreOptions> Signed(PeerId peer, Genesis? genesis, InMemoryNetwork network) =>
        o => o.UseSigner(_ => new TestSigner(peer)).UseTransport(network.Connect()) with { Genesis = genesis };

    [Fact]
    public async Task A_signed_store_without_a_genesis()
    {
        await using var pad = await PadStore.OpenAsync(Signed(Alice, null, new InMemoryNetwork()), Cancel);
        pad.Dispatch(new LineAdded("a"));
        Assert.Contains("opened without a genesis", await RefusedAsync(pad), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_owner_cuts_until_the_store_is_handed_over()
    {
        var network = new InMemoryNetwork();
        var genesis = Genesis.Create(Alice, "club", AccessRole.Writer);
        await using var alice = await ClubStore.OpenAsync(Signed(Alice, genesis, network), Cancel);
        await using var bob = await ClubStore.OpenAsync(Signed(Bob, genesis, network), Cancel);
        bob.Dispatch(new Joined("bob"));
        await Eventually.Holds(() => alice.State.Names.Count == 1);
        Assert.Contains($"only {Alice} may cut it", await RefusedAsync(bob), StringComparison.Ordinal);

        alice.Dispatch(new OwnershipTransferred(Bob));
        await Eventually.Holds(() => bob.State.Access.IsOwner(Bob));

        // The first owner makes one more cut. It names the next one.
        Assert.Contains($"only {Alice} may cut it", await RefusedAsync(bob), StringComparison.Ordinal);
        Assert.Equal(2, (await alice.CutAsync(Pads.Everything, Cancel))!.Updates);
        await Eventually.Holds(() => bob.Statistics.UpdatesCut == 2);
        alice.Dispatch(new Joined("alice"));
        await Eventually.Holds(() => bob.State.Names.Count == 2);
        Assert.Contains($"only {Bob} may cut it", await RefusedAsync(alice), StringComparison.Ordinal);
        Assert.Equal(3, (await bob.CutAsync(Pads.Everything, Cancel))!.Updates);
        await Eventually.Holds(() => alice.Statistics.UpdatesCut == 3);

        await using var guest = await ClubStore.OpenAsync(Signed(Id(3), genesis, network), Cancel);
        await Eventually.Holds(() => guest.State.Names.Count == 2);
        Assert.Equal(Bob, guest.State.Access.RootOwner);
    }

    [Fact]
    public async Task A_state_without_a_version()
    {
        await using var store = await PlainStore.OpenAsync(cancellationToken: Cancel);
        Assert.Contains("StateVersion = 1", await RefusedAsync(store), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Updates_that_this_version_cannot_read(bool isDamaged)
    {
        var network = new InMemoryNetwork();
        await using var later = await Later.PadStore.OpenAsync(o => o.UseTransport(network.Connect()).AllowUnsigned(), Cancel);
        await using var pad = await Pads.OpenAsync(network);
        pad.Dispatch(new LineAdded("a"));
        if (isDamaged) later.Dispatch(new Later.PageNamed("one"));
        else later.Dispatch(new Later.StickerPut("cat"));
        await Eventually.Holds(() => pad.History.Count == 2);
        var refusal = await RefusedAsync(pad);
        Assert.Contains("cannot read 1 of the updates", refusal, StringComparison.Ordinal);
        Assert.Contains(isDamaged ? "pad.page" : "pad.sticker", refusal, StringComparison.Ordinal);
        Assert.Contains("GiveUpUnreadable", refusal, StringComparison.Ordinal);
        Assert.Equal(2, (await pad.CutAsync(Pads.Everything with { GiveUpUnreadable = true }, Cancel))!.Updates);
        Assert.Equal(["a"], pad.State.Lines);
    }

    [Fact]
    public async Task Updates_whose_rules_this_version_may_lack()
    {
        var network = new InMemoryNetwork();
        await using var later = await Later.PadStore.OpenAsync(o => o.UseTransport(network.Connect()).AllowUnsigned(), Cancel);
        await using var pad = await Pads.OpenAsync(network);
        later.Dispatch(new Later.LineWritten("a"));
        await Eventually.Holds(() => pad.State.Lines.Count == 1);
        Assert.Contains("the rules of version 2", await RefusedAsync(pad), StringComparison.Ordinal);
        Assert.Equal(1, (await later.CutAsync(Pads.Everything, Cancel))!.Updates);
    }

    [Fact]
    public async Task A_blocked_author()
    {
        await using var pad = await Pads.OpenAsync(null);
        pad.Dispatch(new LineAdded("a"));
        pad.Block(Bob, "spam");
        Assert.Contains("blocked an author", await RefusedAsync(pad), StringComparison.Ordinal);
        pad.Unblock(Bob);
        Assert.NotNull(await pad.CutAsync(Pads.Everything, Cancel));
    }

    [Fact]
    public async Task A_verifier_that_reads_earlier_updates()
    {
        await using var store = await PrefixStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new JoinedOnce("a"));
        Assert.Contains("a verifier reads earlier updates", await RefusedAsync(store), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Updates_that_wait_for_an_admission()
    {
        var network = new InMemoryNetwork();
        await using var one = await HallStore.OpenAsync(o => o.UseTransport(network.Connect()).AllowUnsigned(), Cancel);
        await using var two = await HallStore.OpenAsync(o => o.UseTransport(network.Connect()).AllowUnsigned(), Cancel);
        one.Dispatch(new Knocking("one"));
        two.Dispatch(new Knocking("two"));
        await Eventually.Holds(() => one.Statistics.BatchesWaiting > 0);
        Assert.Contains("wait for an admission", await RefusedAsync(one), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_state_whose_comparer_would_be_lost()
    {
        await using var store = await CaseStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Joined("Bob"));
        Assert.Contains("comparer", await RefusedAsync(store), StringComparison.Ordinal);
        Assert.Single(store.History);
    }
}
