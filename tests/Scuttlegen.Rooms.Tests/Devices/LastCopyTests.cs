using System.Collections.Concurrent;
using Scuttlegen.Rooms.Tests.Deleting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A device neither strands its work nor deletes the last copy of it.</summary>
public sealed class LastCopyTests : DeletionRig
{
    [Theory]
    [InlineData(UnsentWork.Keep)]
    [InlineData(UnsentWork.Send)]
    public async Task A_sign_out_asks_a_restored_host_before_it_deletes_accepted_work(UnsentWork unsent)
    {
        await LoseAcceptedWorkAsync();

        Assert.Equal(unsent == UnsentWork.Send, await Company.Device("ann-laptop").SignOutAsync(unsent, Soon));

        Assert.True((await ReturnAsync("ann-laptop")).HasReturned);
        await Host.ResumeAsync(Soon);
        Assert.Equal("rust by ann", (await Host.ReadAsync("mill", Soon)).ToString());
        Assert.True(await Company.Device("ann-laptop").SignOutAsync(UnsentWork.Keep, Soon));
    }

    [Fact]
    public async Task A_room_that_the_backup_lacks_stays_at_a_sign_out()
    {
        await StartAsync();
        await BackUpAsync();
        await Host.CreateAsync("new", Soon);
        await using (var ann = Company.Device("ann-laptop")) await Task.WhenAll(VisitAsync(ann, "new", "rust"), VisitAsync(ann, "mill"));
        await RestoreAsync();

        Assert.False(await Company.Device("ann-laptop").SignOutAsync(UnsentWork.Send, Soon));

        await using var again = Company.Device("ann-laptop");
        await HoldsAsync(again, "new");
        Assert.True(await again.ForgetAsync("new", UnsentWork.Discard, Soon));
    }

    [Fact]
    public async Task The_application_can_keep_the_rooms_while_the_host_is_away()
    {
        await LoseAcceptedWorkAsync();
        await Company.StopAsync();
        var device = Company.Device("ann-laptop");
        device.KeepsRoomsOffline = true;

        Assert.False(await device.SignOutAsync(UnsentWork.Keep, Soon));
        Assert.True(await Company.Device("ann-laptop").SignOutAsync(UnsentWork.Keep, Soon));
    }

    [Fact]
    public async Task The_host_lists_a_deleted_room_as_lost_until_another_device_brings_it()
    {
        await LoseAcceptedWorkAsync();
        Assert.True(await Company.Device("ann-laptop").SignOutAsync(UnsentWork.Discard, Soon));

        var ann = await ReturnAsync("ann-laptop");
        Assert.False(ann.HasReturned);
        Assert.Equal(["mill"], ann.LostRooms);

        await ReturnAsync("bob-phone");
        Assert.All(await Host.ListReturnsAsync(Soon), static device => Assert.True(device.HasReturned));
        await Host.ResumeAsync(Soon);
        Assert.All(await Host.ListReturnsAsync(Soon), static device => Assert.True(device.HasReturned));
    }

    [Fact]
    public async Task New_updates_after_a_resume_do_not_hide_a_lost_room()
    {
        await LoseAcceptedWorkAsync();
        Assert.True(await Company.Device("ann-laptop").SignOutAsync(UnsentWork.Discard, Soon));
        await Host.ResumeAsync(Soon);
        for (var i = 0; i < 5; i++) await Host.DispatchAsync("mill", new Found($"new {i}"), Soon);
        await Company.StopAsync();
        await Company.StartAsync();

        Assert.Equal(["mill"], (await ReturnAsync("ann-laptop")).LostRooms);
    }

    [Fact]
    public async Task A_former_member_hands_in_unsent_work_and_the_room_does_not_apply_it()
    {
        var (attempts, taken) = (0, new ConcurrentQueue<string>());
        await LeaveWorkInLostRoomAsync(work =>
        {
            if (Interlocked.Increment(ref attempts) == 1) throw new IOException("The disk is full.");
            foreach (var update in work.Updates) taken.Enqueue($"{work.Room} {work.UserId} {update.Action}");
            return Task.CompletedTask;
        });

        await using (var first = ForgettingDevice())
        {
            await first.ListAsync(Soon);
            await Waiting.UntilAsync(() => Volatile.Read(ref attempts) == 1);
            Assert.Equal([("mill", 1, 0)], await first.ListAsync(Soon));
        }

        await using var second = ForgettingDevice();
        await HoldsAsync(second);
        Assert.Equal(["mill ann Found { Text = unsent }"], taken);
        Assert.Empty((await Host.ReadAsync("mill", Soon)).Findings);
    }

    [Fact]
    public async Task A_removed_device_hands_in_nothing()
    {
        var isCalled = false;
        await LeaveWorkInLostRoomAsync(_ => Task.FromResult(isCalled = true));
        await Host.DeleteUserAsync("ann", Soon);
        await using var device = ForgettingDevice();
        device.SaveUnsentWork = static (_, _, _) => Task.CompletedTask;

        await HoldsAsync(device);

        Assert.False(isCalled);
    }

    [Fact]
    public async Task A_deleted_user_who_signs_up_again_gets_a_new_key_on_the_old_device()
    {
        await StartAsync();
        var old = await WriteAsync("before", DateTimeOffset.UtcNow.AddHours(-1));
        await Host.DeleteUserAsync("ann", Soon);
        await using (var stale = Company.Device("ann-laptop", () => Company.Token("ann", signedIn: DateTimeOffset.UtcNow.AddHours(-1))))
            Assert.Equal(SyncPhase.LockedOut, (await (await stale.OpenAsync("mill", Soon)).Store.Sync.TryCatchUpAsync(Soon))?.Phase);

        var signedUp = DateTimeOffset.UtcNow.AddMinutes(1);
        await using (var device = Company.Device("ann-laptop", () => Company.Token("ann", signedIn: signedUp))) await HoldsAsync(device);
        var renewed = await WriteAsync("after", signedUp);

        Assert.Equal(renewed, await WriteAsync("again", signedUp));
        var site = await Host.ReadAsync("mill", Soon);
        Assert.Equal((3, true, false), (site.Findings.Count, site.Access.IsRemoved(old), site.Access.IsRemoved(renewed)));

        async Task<PeerId> WriteAsync(string text, DateTimeOffset signedIn)
        {
            await using var device = Company.Device("ann-laptop", () => Company.Token("ann", signedIn: signedIn));
            var store = (await device.OpenAsync("mill", Soon)).Store;
            Assert.Null(await store.Sync.WhenConfirmedAsync(store.Dispatch(new Found(text)), Soon));
            return store.Source.Peer;
        }
    }

    [Fact]
    public async Task Unsent_work_of_a_reader_says_why_it_waits()
    {
        await StartAsync();
        await LeaveUnsentAsync("mill");
        Company.Access[("ann", "mill")] = static () => new RoomAccess(AccessRole.Reader, "ann");
        await using var device = Company.Device("ann-laptop");

        var status = await (await device.OpenAsync("mill", Soon)).Store.Sync.TryCatchUpAsync(Soon);

        Assert.Equal((SyncPhase.Stalled, SyncCause.ReadOnly), (status?.Phase, status?.Cause));
    }

    [Fact]
    public async Task An_opening_after_an_interrupted_one_waits_for_the_first_sync_unless_the_host_is_away()
    {
        await StartAsync();
        await Host.DispatchAsync("mill", new Found("rust"), Soon);
        await using (var killed = Company.Device<SiteStore>(static (_, _) => throw new IOException("Killed."), "ann-laptop"))
            await Assert.ThrowsAsync<IOException>(() => killed.OpenAsync("mill", Soon));
        await Company.StopAsync();
        await using (var offline = Company.Device("ann-laptop"))
            Assert.False((await offline.OpenAsync("mill", Soon)).Store.Sync.Status.HasSynced);

        await Company.StartAsync();
        await using var device = Company.Device("ann-laptop");
        Assert.Single((await device.OpenAsync("mill", Soon)).Store.State.Findings);
    }

    private RoomSet<SiteStore> ForgettingDevice()
    {
        var device = Company.Device("ann-laptop");
        device.ForgetsLostRooms = true;
        return device;
    }

    private async Task LeaveWorkInLostRoomAsync(Func<HandedInWork, Task> take)
    {
        await StartAsync(rooms => rooms.OnHandedIn(take));
        await using (var online = Company.Device("ann-laptop")) await VisitAsync(online, "mill");
        await using (var offline = Company.Device("ann-laptop", token: static () => null))
            await (await offline.OpenAsync("mill", Soon)).Store.DispatchAsync(new Found("unsent"), Soon);
        Company.Access[("ann", "mill")] = static () => null;
    }

    /// <summary>Restores the host to a backup that has all of the harbour, and lacks an update in the mill.</summary>
    private async Task LoseAcceptedWorkAsync()
    {
        await StartAsync();
        await using (var bob = Company.Device("bob-phone")) await VisitAsync(bob, "mill");
        await using (var ann = Company.Device("ann-laptop")) await Task.WhenAll(VisitAsync(ann, "mill"), VisitAsync(ann, "harbour"));
        await BackUpAsync();
        await using (var ann = Company.Device("ann-laptop"))
        {
            var store = (await ann.OpenAsync("mill", Soon)).Store;
            await store.Sync.WhenConfirmedAsync(store.Dispatch(new Found("rust")), Soon);
        }

        await using (var bob = Company.Device("bob-phone")) await VisitAsync(bob, "mill");
        await RestoreAsync();
    }

    private async Task<DeviceReturn> ReturnAsync(string name)
    {
        await using var device = Company.Device(name);
        await device.ListAsync(Soon);
        DeviceReturn? found = null;
        await Waiting.UntilAsync(async () =>
            (found = (await Host.ListReturnsAsync(Soon)).Single(each => name.StartsWith(each.User, StringComparison.Ordinal)))
                is { HasReturned: true } or { LostRooms.IsEmpty: false });
        return found!;
    }
}
