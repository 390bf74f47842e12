using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>An update that the owner cannot read prevents compaction only if it could take effect.</summary>
public sealed class UnreadStrangerTests : IDisposable
{
    private static readonly PeerId Owner = PeerId.NewRandom(), Guest = PeerId.NewRandom();

    private readonly Genesis _genesis = Genesis.Create(Owner, "club");
    private readonly InMemoryNetwork _network = new();
    private readonly LogRecorder _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Theory]
    [InlineData("write", true)]
    [InlineData("write grant", true)]
    [InlineData("grant revoke write", true)]
    [InlineData("write grant revoke write", true)]
    [InlineData("grant write revoke", false)]
    [InlineData("write grant write revoke write", false)]
    public async Task The_role_at_the_place_of_the_update_decides(string steps, bool isCut)
    {
        await using var owner = await ClubStore.OpenAsync(As(Owner), Cancel);
        await using var guest = await WavingClubStore.OpenAsync(As(Guest), Cancel);
        foreach (var step in steps.Split(' '))
        {
            if (step == "write") guest.DispatchUnchecked(new Waved());
            if (step == "grant") owner.Dispatch(new AccessGranted(Guest, AccessRole.Writer));
            if (step == "revoke") owner.Dispatch(new AccessRevoked(Guest));
            await Eventually.Holds(() => owner.History.Count == guest.History.Count);
        }

        if (isCut) Assert.NotNull(await owner.CutAsync(Pads.Everything, Cancel));
        else await AssertRefusedAsync(owner);
        Assert.Equal(isCut ? 1 : 0, _log.Count(LogLevel.Warning, $"passes over unreadable updates of peer {Guest}"));
    }

    [Fact]
    public async Task A_build_with_an_open_action_refuses()
    {
        await using var owner = await OpenClubStore.OpenAsync(As(Owner), Cancel);
        await using var guest = await WavingClubStore.OpenAsync(As(Guest), Cancel);
        guest.DispatchUnchecked(new Waved());
        await Eventually.Holds(() => owner.History.Count == 1);
        await AssertRefusedAsync(owner);
    }

    private static async Task AssertRefusedAsync<TState>(Store<TState> owner)
    {
        var refused = await Assert.ThrowsAsync<CutRefusedException>(() => owner.CutAsync(Pads.Everything, Cancel).AsTask());
        Assert.Matches($"cannot read 1 of the updates.*of peer {Guest}", refused.Message);
    }

    private Func<StoreOptions, StoreOptions> As(PeerId peer) =>
        o => o.UseSigner(_ => new TestSigner(peer)).UseTransport(_network.Connect()) with { Genesis = _genesis, LoggerFactory = _log };
}

[GossipAction("club.waved")]
public sealed partial record Waved;

[GossipAction("club.knocked")]
public sealed partial record Knocked : IOpenAction;

public sealed record WavingClub(AccessControl Access, bool HasWaved)
{
    public static WavingClub Initial { get; } = new(AccessControl.Initial, false);
}

public sealed record OpenClub(AccessControl Access, bool HasKnocked)
{
    public static OpenClub Initial { get; } = new(AccessControl.Initial, false);
}

[GossipStore(typeof(WavingClub), Name = nameof(ClubStore), StateVersion = 1)]
public sealed partial class WavingClubStore
{
    [Reducer]
    public static WavingClub Wave(WavingClub state, Waved action) => state with { HasWaved = true };
}

[GossipStore(typeof(OpenClub), Name = nameof(ClubStore), StateVersion = 1)]
public sealed partial class OpenClubStore
{
    [Reducer]
    public static OpenClub Knock(OpenClub state, Knocked action) => state with { HasKnocked = true };
}
