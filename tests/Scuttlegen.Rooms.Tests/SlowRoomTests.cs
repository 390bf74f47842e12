using Scuttlegen.Rooms.Tests.Consumers;

namespace Scuttlegen.Rooms.Tests;

public sealed class SlowRoomTests : HostWithClock
{
    [Fact]
    public async Task A_caller_that_blocks_after_it_has_opened_a_room_keeps_nobody_out()
    {
        await DeployAsync();
        await Host.Rooms.CloseAsync(Room);
        var mayOpen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var hasEntered = new ManualResetEventSlim();

        // A console program has no synchronization context.
        await Task.Run(
            async () =>
            {
                var first = OpenAndBlockAsync();
                var second = Host.Rooms.UseAsync(Room, isVisit: true, Soon);
                mayOpen.SetResult();
                using (await second) hasEntered.Set();
                await first;
            },
            Soon);

        async Task OpenAndBlockAsync()
        {
            using var use = await Host.Rooms.UseAsync(Room, isVisit: true, _ => mayOpen.Task, CancellationToken.None);
            Assert.True(hasEntered.Wait(TimeSpan.FromSeconds(30), Soon));
        }
    }

    [Fact]
    public async Task A_room_whose_code_does_not_return_holds_up_no_other_and_is_named()
    {
        await DeployAsync();
        var store = await OpenStoreAsync();
        var began = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var mayEnd = new ManualResetEventSlim();
        var slow = Task.Factory.StartNew(() => store.Dispatch(Prepare), Soon, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await began.Task;
        await AssertHealthAsync("Healthy");
        Time.Advance(Host.Parts.Options.IdleTimeout);
        Host.Rooms.CloseIdle();
        await Host.CreateAsync("mill", Soon);
        Assert.Null(await Host.DispatchAsync("mill", new Found("dust"), Soon));
        Time.Advance(Host.Parts.Options.StuckAfter);
        await Company.HealthSaysAsync("harbour: A reducer or guard does not return.");
        mayEnd.Set();
        await slow;
        await Company.HealthSaysAsync("Healthy");

        // It runs under the store's lock, as a reducer does.
        IGossipAction[] Prepare(Site site)
        {
            began.SetResult();
            mayEnd.Wait(Soon);
            return [new Found("rust")];
        }
    }
}
