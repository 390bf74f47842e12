using System.Collections.Concurrent;

namespace Scuttlegen.Rooms.Tests.Consumers;

public sealed class StuckWorkTests : HostWithClock
{
    private readonly ConcurrentQueue<string> _sent = [];
    private readonly ConcurrentQueue<CancellationToken> _hanging = [];

    [Fact]
    public async Task A_failure_is_listed_while_its_room_is_closed_and_after_a_restart()
    {
        await DeployAsync(Mail);
        await AcceptAsync(new Found("bad"), new Found("good"));
        var stuck = await WhenStuckAsync("No such address: bad");
        Assert.Equal((Room, "mail"), (stuck.Room, stuck.Effect));
        await Host.Rooms.CloseAsync(Room);
        Assert.Equal([stuck], await Host.ListStuckAsync(Soon));
        await DeployAsync(Mail);
        await AssertHealthAsync("Degraded: Rooms with a problem: 1. harbour: The effect 'mail' fails with IOException");
        Assert.DoesNotContain("address", await Company.CheckHealthAsync(), StringComparison.Ordinal);

        Assert.False(await Host.SkipAsync(Room, new string('0', 32), Soon));
        await Host.Rooms.CloseAsync(Room);
        Assert.True(await Host.SkipAsync(Room, stuck.Key!, Soon));
        await WhenDoneAsync();
        Assert.False(await Host.SkipAsync(Room, stuck.Key!, Soon));
        await Host.Rooms.CloseAsync(Room);
        await AssertHealthAsync("Healthy");
        Assert.Equal(["good"], _sent);
    }

    [Fact]
    public async Task A_skipped_action_of_a_group_stays_skipped()
    {
        await DeployAsync(Mail);
        (await OpenStoreAsync()).Dispatch([new Found("bad one"), new Found("bad two")]);
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync()).Key!, Soon));
        await WhenStuckAsync("No such address: bad two");
        await DeployAsync(rooms => rooms.OnConfirmed<Found>("mail", found => Task.Run(() => _sent.Enqueue(found.Action.Text))));
        await WhenDoneAsync();
        Assert.Equal(["bad two"], _sent);
    }

    [Fact]
    public async Task A_hanging_call_gets_stuck_by_its_age_and_can_be_retried_and_skipped()
    {
        await DeployAsync(Mail);
        await AcceptAsync(new Found("hangs"), new Found("good"));
        await Waiting.UntilAsync(() => _hanging.Count == 1);
        Time.Advance(TimeSpan.FromMinutes(4));
        await Host.RetryAsync(Room, Soon);
        await AssertHealthAsync("Healthy");
        Time.Advance(TimeSpan.FromMinutes(1));
        await AssertHealthAsync("Degraded: Rooms with a problem: 1. harbour: The effect 'mail' is behind: a call has not returned.");

        await Host.RetryAsync(Room, Soon);
        await Waiting.UntilAsync(() => _hanging.Count == 2);
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync()).Key!, Soon));
        await Waiting.UntilAsync(() => _sent.Contains("good"));
        Assert.Equal([true, true], _hanging.Select(static call => call.IsCancellationRequested));
    }

    [Fact]
    public async Task A_removed_effect_is_listed_as_such_until_it_is_skipped()
    {
        await DeployAsync(Mail);
        await AcceptAsync(new Found("bad"));
        await WhenStuckAsync();
        await DeployAsync();
        await Company.HealthSaysAsync("The effect 'mail' was removed or renamed");
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync()).Key!, Soon));
        await AssertHealthAsync("Healthy");
    }

    [Fact]
    public async Task After_a_restore_a_closed_room_is_listed_until_it_is_resumed()
    {
        await DeployAsync();
        await AcceptAsync(new Found("rust"));
        await Company.StopAsync();
        await File.WriteAllTextAsync(Path.Combine(Company.Folder, "sites", "restored"), "", Soon);
        await DeployAsync();
        await WhenStuckAsync();
        await Host.Rooms.CloseAsync(Room);
        await AssertHealthAsync("Degraded");

        // The sweeper has just opened the room. It must not wait minutes before it does so again.
        await Host.ResumeAsync(Soon);
        var end = Time.GetUtcNow().AddMinutes(4);
        await Waiting.UntilAsync(async () =>
        {
            if (Time.GetUtcNow() < end) Time.Advance(TimeSpan.FromMilliseconds(200));
            return await Host.ListStuckAsync(Soon) is [];
        });
    }

    [Fact]
    public async Task Rooms_for_which_a_full_host_has_no_place_get_stuck()
    {
        await DeployAsync(rooms => Project(rooms.Limit(maxOpen: 1), static _ => new TaskCompletionSource().Task));
        await OpenStoreAsync();
        await Host.CreateAsync("mill", Soon);
        await Waiting.UntilAsync(async () =>
        {
            Time.Advance(TimeSpan.FromMinutes(1));
            return (await Host.ListStuckAsync(Soon)).Select(static work => work.Room).Order().SequenceEqual([Room, "mill"]);
        });

        // A visitor takes the place of the room that hangs.
        await Waiting.UntilAsync(async () =>
        {
            Time.Advance(TimeSpan.FromMinutes(1));
            return await Record.ExceptionAsync(() => Host.ReadAsync("mill", Soon)) is null;
        });
    }

    [Fact]
    public async Task Resuming_ends_the_pause_of_a_projection()
    {
        await DeployAsync(rooms => Project(rooms, static write => write.IsResumed ? Task.CompletedTask : throw new IOException("Lost")));
        await OpenStoreAsync();
        Assert.Null((await WhenStuckAsync("Lost")).Key);
        await Host.ResumeAsync(Soon);
        await WhenDoneAsync();
    }

    [Fact]
    public async Task An_incomplete_projection_gets_newer_states_without_a_pause()
    {
        await DeployAsync(rooms => Project(rooms, static write =>
            write.Site.Findings.IsEmpty ? Task.CompletedTask : throw new IncompleteProjectionException("A row is left.", cause: null)));
        await AcceptAsync(new Found("bad"));
        await Company.HealthSaysAsync("A projection is incomplete. A row is left.");
        await AcceptAsync(new Dropped("bad"));
        await Company.HealthSaysAsync("Healthy");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_projection_stays_behind_through_a_failure_of_its_room_until_it_has_written(bool hangsBefore)
    {
        var database = new TaskCompletionSource();
        var hangs = hangsBefore;
        await DeployAsync(rooms => Project(rooms, _ => hangs ? database.Task : Task.CompletedTask));
        var opened = Time.GetUtcNow();
        using (var use = await Host.Rooms.UseAsync(Room, isVisit: true, Soon))
        {
            await Waiting.UntilAsync(() => hangsBefore ? use.Room.State == WorkState.Busy : use.Room.IsDone);
            Time.Advance(TimeSpan.FromMinutes(1));
            hangs = true;
            await use.Room.Store.DisposeAsync();
            await Waiting.UntilAsync(() => Host.Rooms.CannotServe(Room));
        }

        var failed = Time.GetUtcNow();
        Time.Advance(TimeSpan.FromMinutes(5));
        await OpenStoreAsync();

        var stuck = Assert.Single(await Host.ListStuckAsync(Soon));
        Assert.StartsWith("A projection is behind", stuck.Problem, StringComparison.Ordinal);
        Assert.Equal(hangsBefore ? opened : failed, stuck.Since);
        database.SetResult();
        await Company.HealthSaysAsync("Healthy");
    }

    [Fact]
    public async Task Only_a_few_rooms_write_to_a_projection_at_a_time()
    {
        var database = new TaskCompletionSource();
        await DeployAsync(rooms => Project(rooms.Configure(static o => o with { MaxProjectionWrites = 2 }), _ =>
        {
            _sent.Enqueue("");
            return database.Task;
        }));
        foreach (var room in new[] { Room, "a", "b", "c", "d" })
        {
            await Host.CreateAsync(room, Soon);
            await Host.ReadAsync(room, Soon);
        }

        await Waiting.UntilAsync(() => _sent.Count >= 2 && Host.Rooms.List().TrueForAll(static room => room.State != WorkState.Idle));
        Assert.Equal(2, _sent.Count);
        database.SetResult();
        await Waiting.UntilAsync(() => _sent.Count == 5);
    }

    private static void Project(RoomsBuilder<Site> rooms, Func<(Site Site, bool IsResumed), Task> write) =>
        rooms.AddProjection("test", _ => new Projection(write));

    private void Mail(RoomsBuilder<Site> rooms) => rooms.OnConfirmed<Found>("mail", found =>
    {
        var text = found.Action.Text;
        if (text.StartsWith("bad", StringComparison.Ordinal)) throw new IOException($"No such address: {text}");
        if (text == "hangs") _hanging.Enqueue(found.CancellationToken);
        else _sent.Enqueue(text);
        return text == "hangs" ? new TaskCompletionSource().Task : Task.CompletedTask;
    });

    private sealed class Projection(Func<(Site Site, bool IsResumed), Task> write) : IRoomProjection<Site>
    {
        public Task WriteAsync(Site state, ProjectionPoint point, IServiceProvider services, CancellationToken cancellationToken) =>
            write((state, point.IsResumed));
    }
}
