using Scuttlegen.Sync;

namespace Scuttlegen.Rooms.Tests.Deleting;

public sealed class ForgettingTests : DeletionRig
{
    [Fact]
    public async Task Lost_access_deletes_a_room_only_on_request_and_a_failing_check_never()
    {
        await StartAsync();
        await using var laptop = Company.Device("ann-laptop");
        await using var phone = Phone("ann");
        phone.ForgetsLostRooms = true;
        await VisitAsync(phone, "mill", "SECRET");
        await VisitAsync(phone, "harbour");
        var kept = await laptop.OpenAsync("mill", Soon);
        Company.Access[("ann", "harbour")] = static () => throw new TimeoutException();
        Company.Access[("ann", "mill")] = static () => null;

        await Assert.ThrowsAsync<TimeoutException>(() => Host.RecheckUserAsync("ann", Soon));

        await IsGoneAsync("SECRET", "ann-phone");
        await HoldsAsync(phone, "harbour");
        await kept.Store.ShowsAsync(SyncPhase.LockedOut);
        Assert.False(kept.Ended.IsCompleted);

        Company.Access.Clear();
        await VisitAsync(phone, "mill", "back");
        await Host.RemoveDeviceAsync((await phone.OpenAsync("mill", Soon)).Store.Source.Peer, Soon);
        await HoldsAsync(phone);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_connected_device_hears_of_its_removal_although_its_sign_in_has_ended(bool deletesUser)
    {
        await StartAsync();
        var hasAccount = true;
        await using var ann = Company.Device("ann-laptop", token: () => hasAccount ? Company.Token("ann") : null);
        ann.ForgetsLostRooms = true;
        await VisitAsync(ann, "harbour");
        var key = (await ann.OpenAsync("mill", Soon)).Store.Source.Peer;

        hasAccount = false;
        if (deletesUser) await Host.DeleteUserAsync("ann", Soon);
        else await Host.RemoveDeviceAsync(key, Soon);

        await HoldsAsync(ann);
    }

    [Fact]
    public async Task A_room_that_stays_for_its_work_is_still_followed()
    {
        await StartAsync();
        await LeaveUnsentAsync("mill");
        var isOnline = false;
        await using var ann = Company.Device("ann-laptop", token: () => isOnline ? Company.Token("ann") : null);
        await ann.FollowAsync(["mill"], Soon);
        Assert.False(await ann.ForgetAsync("mill", UnsentWork.Keep, Soon));
        isOnline = true;
        await VisitAsync(ann, "mill");

        // Only a follower fetches the new room. The old one may still be open for its upload.
        await Host.DeleteAsync("mill", Soon);
        await Host.CreateAsync("mill", Soon);
        await Host.DispatchAsync("mill", new Found("NEWS"), Soon);

        await Waiting.UntilAsync(() => FilesWith("NEWS", "ann-laptop") is not []);
    }

    [Theory]
    [InlineData(UnsentWork.Keep, false, "UNSENT by ann")]
    [InlineData(UnsentWork.Send, true, "UNSENT by ann")]
    [InlineData(UnsentWork.Discard, true, "")]
    public async Task Signing_out_deletes_the_rooms_and_treats_unsent_work_as_chosen(UnsentWork unsent, bool isEmpty, string hosted)
    {
        await StartAsync();
        await using (var earlier = Company.Device("ann-laptop")) await VisitAsync(earlier, "harbour", "SECRET");
        await LeaveUnsentAsync("mill");
        await using var ann = Company.Device("ann-laptop");
        var told = 0;
        ann.SignedOut += (_, _) => told++;

        Assert.Equal(isEmpty, await ann.SignOutAsync(unsent, Soon));

        Assert.Equal((1, isEmpty), (told, FilesWith("UNSENT", "ann-laptop") is []));
        Assert.Empty(FilesWith("SECRET", "ann-laptop").Concat(FilesWith("harbour", "ann-laptop")));
        await Assert.ThrowsAsync<ObjectDisposedException>(() => ann.OpenAsync("mill", Soon));
        await using var again = Company.Device("ann-laptop");
        await VisitAsync(again, "mill");
        Assert.Equal(hosted, $"{await Host.ReadAsync("mill", Soon)}");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_room_stays_if_the_host_refuses_or_rejects_its_work(bool isRejected)
    {
        Company.Access[("bob", "mill")] = static () => new RoomAccess(AccessRole.Writer, "bob", "Inspector");
        await StartAsync();
        await LeaveUnsentAsync("mill");
        await using var bob = Phone("bob");
        if (isRejected) await (await bob.OpenAsync("mill", Soon)).Store.DecideAsync(new Closed());
        else Company.Access[("ann", "mill")] = static () => null;
        await using var ann = Company.Device("ann-laptop");
        var lease = await ann.OpenAsync("mill", Soon);

        Assert.False(await ann.ForgetAsync("mill", UnsentWork.Send, Soon));
        Assert.False(lease.Ended.IsCompleted);
        Assert.True(await ann.ForgetAsync("mill", UnsentWork.Discard, Soon));
        Assert.Throws<ObjectDisposedException>(() => lease.Store.Dispatch(new Dropped("")));
        Assert.Empty(FilesWith("UNSENT", "ann-laptop"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_dismissed_rejection_does_not_return_with_a_forgotten_room(bool isFollowed)
    {
        Company.Access[("bob", "mill")] = static () => new RoomAccess(AccessRole.Writer, "bob", "Inspector");
        await StartAsync();
        await using (var online = Company.Device("ann-laptop")) await VisitAsync(online, "mill");
        await using (var offline = Company.Device("ann-laptop", token: static () => null))
            await (await offline.OpenAsync("mill", Soon)).Store.DispatchAsync(new Found("late"), Soon);
        await using (var bob = Phone("bob")) await (await bob.OpenAsync("mill", Soon)).Store.DecideAsync(new Closed());
        var ann = Company.Device("ann-laptop");
        await ann.OpenAsync("mill", Soon);
        await Assert.Single(await ListRejectedAsync(ann)).DismissAsync(Soon);
        Assert.True(await ann.SignOutAsync(UnsentWork.Keep, Soon));

        await using (var back = Company.Device("ann-laptop"))
        {
            if (isFollowed) await back.FollowAsync(["mill"], Soon);
            await Waiting.UntilAsync(async () => !isFollowed || (await back.ListAsync(Soon)).Length == 1);
            Assert.Empty(await ListRejectedAsync(back));
        }

        await using var later = Company.Device("ann-laptop");
        Assert.Empty(await ListRejectedAsync(later));

        static async Task<IReadOnlyList<Sync.RejectedUpdate>> ListRejectedAsync(RoomSet<SiteStore> rooms)
        {
            await using var lease = await rooms.OpenAsync("mill", Soon);
            await lease.Store.Sync.WhenUpToDateAsync(Soon);
            return lease.Store.Sync.Status.Rejected;
        }
    }

    [Fact]
    public async Task A_user_who_stops_waiting_for_the_host_is_still_signed_in()
    {
        await StartAsync();
        await LeaveUnsentAsync("mill");
        await Company.StopAsync();
        await using var ann = Company.Device("ann-laptop");
        using var impatient = new CancellationTokenSource(TimeSpan.FromMilliseconds(300));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => ann.SignOutAsync(UnsentWork.Send, impatient.Token));
        Assert.Equal("UNSENT by ann", $"{(await ann.OpenAsync("mill", Soon)).Store.State}");
    }

    [Fact]
    public async Task A_room_that_fails_holds_up_neither_the_sign_out_nor_other_rooms()
    {
        await StartAsync();
        await using (var earlier = Company.Device("ann-laptop")) await VisitAsync(earlier, "mill", "SECRET");
        await LeaveUnsentAsync("harbour");
        var ann = Company.Device("ann-laptop");
        ann.SaveUnsentWork = static (_, _, _) => throw new TimeoutException();
        await Assert.ThrowsAsync<IOException>(() => ann.SignOutAsync(UnsentWork.Discard, Soon));
        Assert.Empty(FilesWith("SECRET", "ann-laptop"));
        Assert.NotEmpty(FilesWith("UNSENT", "ann-laptop"));
    }
}
