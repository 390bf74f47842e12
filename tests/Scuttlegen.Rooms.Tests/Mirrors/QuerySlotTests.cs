namespace Scuttlegen.Rooms.Tests.Mirrors;

public sealed class QuerySlotTests
{
    [Fact]
    public async Task An_urgent_room_passes_all_that_wait_but_the_first()
    {
        var slots = new QuerySlots(1);
        await slots.TakeAsync(Company.Soon);
        var first = slots.TakeAsync(Company.Soon);
        var others = Enumerable.Range(0, 100).Select(_ => slots.TakeAsync(Company.Soon)).ToList();
        var urgent = slots.TakeAsync(static _ => Task.CompletedTask, Company.Soon);

        foreach (var next in (Task[])[first, urgent, .. others])
        {
            Assert.False(next.IsCompleted);
            slots.Release();
            await next;
        }
    }
}
