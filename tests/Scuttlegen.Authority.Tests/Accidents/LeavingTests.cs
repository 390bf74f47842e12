using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class LeavingTests
{
    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Closing_serves_a_member_that_came_late(bool isCut)
    {
        await using var ann = await OpenAsync(1);
        ann.Dispatch(new Moved("x", "y"));
        if (isCut) await ann.CutAsync(Room.Everything, Cancel);
        ann.Dispatch(new Moved("z", "x"));
        await ann.FlushAsync(Cancel);
        await using var bob = await OpenAsync(2);
        await Eventually.Holds(() => ann.Peers.Length == 1);

        await ann.DisposeAsync();

        await Eventually.Holds(() => bob.State.Last == "y/x/z");
    }

    [Theory]
    [InlineData(1, 0, false)]
    [InlineData(1, 1, true)]
    [InlineData(10, 1, false)]
    public async Task Closing_waits_only_in_a_small_room_with_a_member_that_is_behind(byte inStep, byte behind, bool waits)
    {
        var members = new List<PlainDriveStore>();
        await using var ann = await OpenAsync(1);
        await JoinAsync(inStep);
        ann.Dispatch(new Created());
        await ann.FlushAsync(Cancel);
        await JoinAsync(behind);

        // The last member answers no more, so this also shows that the wait ends.
        _room[(byte)(1 + members.Count)].Disconnect();
        await ann.DisposeAsync();

        Assert.Equal(waits, ann.Driver.Access.Read(static replica => replica.Farewell.IsServing));
        await Task.WhenAll(members.Select(static member => member.DisposeAsync().AsTask()));

        async Task JoinAsync(int count)
        {
            for (; count > 0; count--) members.Add(await OpenAsync((byte)(2 + members.Count)));
            await Eventually.Holds(() => ann.Peers.Length == members.Count);
        }
    }

    // The clock stands still, so nobody pulls by itself.
    private ValueTask<PlainDriveStore> OpenAsync(byte number) => PlainDriveStore.OpenAsync(
        options => _room.Join(number, isAuthority: false)(options) with
        {
            TimeProvider = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(),
        },
        Cancel);
}
