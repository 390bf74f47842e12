using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Scuttlegen.Encryption;
using Scuttlegen.Rooms.Tests.Consumers;

namespace Scuttlegen.Rooms.Tests.Supervision;

/// <summary>Failures while rooms open and close.</summary>
public sealed class RoomLifeTests : HostWithClock
{
    private readonly ConcurrentQueue<string> _sent = [];

    [Fact]
    public async Task A_slow_opening_holds_up_neither_due_rooms_nor_the_closing_of_idle_ones_and_is_reported()
    {
        using var slow = new ManualResetEventSlim();
        await DeployAsync(static rooms => rooms.Limit(maxOpen: 4));
        await Host.CreateAsync("a-slow", Soon);
        Company.ConfigureRooms = options =>
        {
            if (options.Room == "a-slow") slow.Wait(Soon);
            return options;
        };
        try
        {
            foreach (var room in (string[])["a-slow", Room]) await Host.Parts.DutyList.MarkDueAsync(room);
            await Waiting.UntilAsync(async () =>
            {
                Time.Advance(TimeSpan.FromSeconds(1));
                return await Host.Parts.Rooms.FindDueAsync("", count: 2) is [{ Name: "a-slow" }] && Host.Rooms.Names() is ["a-slow"];
            });
            Time.Advance(TimeSpan.FromMinutes(5));
            await Company.HealthSaysAsync("a-slow: It is being opened.");
        }
        finally
        {
            slow.Set();
        }
    }

    [Fact]
    public async Task A_refused_resume_is_logged_and_does_not_count_for_a_later_opening()
    {
        var key = RoomKey.Import(new byte[32]);
        var hasKey = true;
        Company.ConfigureRooms = options => hasKey ? options.UseRoomKey(key) : options;
        await DeployAsync();
        await AcceptAsync(new Found("rust"));
        await Host.Rooms.CloseAsync(Room);
        await Host.Parts.Database.UseAsync(static sql => RestoreList.NoteRestoredAsync(sql));
        hasKey = false;
        await Host.ResumeAsync(Soon);

        await OpenStoreAsync();
        Assert.Equal(1, Company.Log.Count(LogLevel.Error, "'harbour' was not resumed"));
        await Host.Rooms.CloseAsync(Room);
        hasKey = true;
        await OpenStoreAsync();
        await Company.HealthSaysAsync("it was restored");
        await Host.ResumeAsync(Soon);
        await AcceptAsync(new Found("leak"));
    }

    [Fact]
    public async Task Cursors_that_cannot_be_stored_at_the_closing_are_logged()
    {
        await DeployAsync(rooms => Mail(rooms, "mail"));
        await AcceptAsync(new Found("rust"));
        await Host.Rooms.CloseAsync(Room);
        await using (var file = new SqliteConnection($"Data Source={Company.PathOf(Room)};Pooling=false"))
        {
            await file.OpenAsync(Soon);
            await file.ExecuteAsync("""
                CREATE TRIGGER full_disk BEFORE INSERT ON key_value WHEN new.key = 'effect/mail' BEGIN SELECT RAISE(FAIL, 'full'); END
                """);
        }

        await AcceptAsync(new Found("leak"));
        await WhenDoneAsync();
        await Host.Rooms.CloseAsync(Room);
        Assert.Equal(1, Company.Log.Count(LogLevel.Warning, "'harbour' has failed while it closed"));
        Assert.Single(await Host.Parts.Rooms.FindDueAsync("", count: 1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_renamed_effect_with_unfinished_work_is_reported_until_it_is_back_or_skipped(bool hasCrashed)
    {
        await DeployAsync(rooms => Mail(Mail(rooms, "done"), "mail", isBroken: true));
        await AcceptAsync(new Found("rust"));
        await WhenStuckAsync();
        await Waiting.UntilAsync(() => _sent.Count == 1 && Host.Progress.FindKnown().Count(static each => each.Room == Room) == 1);
        await Host.Rooms.CloseAsync(Room);
        if (hasCrashed)
        {
            await Host.Parts.Database.ExecuteAsync("DELETE FROM backlog");
            await Host.Parts.Rooms.BeginOpeningAsync(Room);
        }

        var stuck = await RenameAsync();
        Assert.Equal("mail", stuck.Effect);
        await AcceptAsync(new Found("leak"));
        await Host.Rooms.CloseAsync(Room);
        await OpenStoreAsync();
        Assert.Equal([stuck], await Host.ListStuckAsync(Soon));

        await DeployAsync(rooms => Mail(rooms, "mail", isBroken: true));
        await WhenStuckAsync("No server.");
        await AssertHealthAsync("Degraded: Rooms with a problem: 1. harbour: The effect 'mail' fails");
        var again = await RenameAsync();
        Assert.True(await Host.SkipAsync(Room, again.Key!, Soon));
        await Host.Rooms.CloseAsync(Room);
        await OpenStoreAsync();
        await AssertHealthAsync("Healthy");

        async Task<StuckWork> RenameAsync()
        {
            await DeployAsync(static rooms => rooms.OnConfirmed<Closed>("post", static _ => Task.CompletedTask));
            await OpenStoreAsync();
            await WhenDoneAsync();
            var only = Assert.Single(await Host.ListStuckAsync(Soon));
            Assert.Contains("was removed or renamed", only.Problem, StringComparison.Ordinal);
            return only;
        }
    }

    [Fact]
    public async Task A_key_whose_check_fails_holds_up_no_other()
    {
        await DeployAsync();
        var (ann, bob) = (await EnterAsync("ann"), await EnterAsync("bob"));
        await Host.Rooms.CloseAsync(Room);
        Company.Access[("ann", Room)] = static () => throw new IOException();
        using var use = await Host.Rooms.UseAsync(Room, isVisit: true, Soon);
        var gate = use.Room.Members.Gate;

        Assert.False(gate.MayConfirm(ann));
        await Waiting.UntilAsync(() => gate.MayConfirm(bob));

        // The next check fails only after the operator has asked for a retry.
        using var retried = new ManualResetEventSlim();
        var running = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Company.Access[("ann", Room)] = () =>
        {
            running.TrySetResult();
            retried.Wait(Soon);
            throw new IOException();
        };
        Time.Advance(TimeSpan.FromMinutes(5));
        await running.Task.WaitAsync(Soon);
        await Company.HealthSaysAsync("Authorize fails");
        Company.Access.Clear();
        await Host.RetryAsync(Room, Soon);
        retried.Set();
        await Waiting.UntilAsync(() => gate.MayConfirm(ann));
        await Company.HealthSaysAsync("Healthy");

        async Task<PeerId> EnterAsync(string user)
        {
            await using var device = Company.Device(user + "-phone");
            return (await device.OpenAsync(Room, Soon)).Store.Source.Peer;
        }
    }

    private RoomsBuilder<Site> Mail(RoomsBuilder<Site> rooms, string name, bool isBroken = false) =>
        rooms.OnConfirmed<Found>(name, found => isBroken ? throw new IOException("No server.") : Task.Run(() => _sent.Enqueue(found.Key)));
}
