using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Rooms.Tests.Deleting;

namespace Scuttlegen.Rooms.Tests.Devices;

public sealed class FollowingTests : DeletionRig
{
    private static readonly string[] Many = [.. Enumerable.Range(0, 10_000).Select(static i => $"r{i}"), "mill"];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_device_follows_ten_thousand_names_as_rooms_come_change_and_go(bool isListed)
    {
        await StartAsync(static rooms => rooms.ListRooms(static (_, _) => Task.FromResult(Many.AsEnumerable())));
        await using var ann = Phone("ann");
        await (isListed ? ann.FollowListedAsync(Soon) : ann.FollowAsync(Many, Soon));
        await HoldsAsync(ann, "mill");

        await Host.CreateAsync("r9999", Soon);
        await Host.DeleteAsync("mill", Soon);
        await Host.CreateAsync("mill", Soon);
        await Host.DispatchAsync("mill", new Found("NEWS"), Soon);

        await Waiting.UntilAsync(() => FilesWith("NEWS", "ann-phone") is not []);
        await HoldsAsync(ann, "mill", "r9999");
    }

    [Fact]
    public async Task A_changed_list_arrives_and_gives_no_access_by_itself()
    {
        IEnumerable<string> list = ["mill", "../invalid", "closed"];
        Company.Access[("ann", "closed")] = static () => null;
        await StartAsync(rooms => rooms.ListRooms((_, _) => Task.FromResult(list)));
        await Host.CreateAsync("closed", Soon);
        await using var ann = Phone("ann");
        ann.ForgetsLostRooms = true;
        await ann.FollowListedAsync(Soon);
        await HoldsAsync(ann, "mill");

        list = ["harbour", "closed"];
        Company.Access[("ann", "mill")] = static () => null;
        await Host.RecheckUserAsync("ann", Soon);

        await HoldsAsync(ann, "harbour");
    }

    [Fact]
    public async Task Two_kinds_of_rooms_share_a_socket_and_a_sign_out()
    {
        Company.Configure = (_, services) => services
            .AddRooms<LaterSiteStore, LaterSite>(LaterSiteStore.OpenAsync, o => o.UseEd25519($"{Company.Folder}/server.key"))
            .UseSqliteFolder($"{Company.Folder}/later")
            .UseAttachmentFolder($"{Company.Folder}/later-files")
            .Authorize(static (_, room, _) => Task.FromResult(room == "mill" ? new RoomAccess(AccessRole.Writer, "ann") : null))
            .ServeWith<Site>("later");
        await Company.StartAsync("mill");
        var host = Company.Services.GetRequiredService<RoomHost<LaterSite>>();
        foreach (var room in (string[])["harbour", "mill"]) await host.CreateAsync(room, Soon);
        var sockets = 0;
        await using var sites = Company.Device("ann-laptop", configure: o => o with { ConfigureWebSocket = _ => sockets++ });
        var others = sites.AddKind("later", LaterSiteStore.OpenAsync);
        var other = await others.OpenAsync("mill", Soon);
        var site = await sites.OpenAsync("mill", Soon);
        Assert.Null(await site.Store.DecideAsync(new Found("SECRET")));
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => others.OpenAsync("harbour", Soon));
        var unknown = sites.AddKind("unknown", SiteStore.OpenAsync).OpenAsync("mill", Soon);
        Assert.Contains("ServeWith", (await Assert.ThrowsAsync<UnauthorizedAccessException>(() => unknown)).Message);
        Assert.Equal((1, 0), (sockets, other.Store.State.Changes));

        await host.RecheckUserAsync("ann", Soon);
        other.Store.Dispatch(new Found("SECRET"));
        await other.Store.AddAsync("SECRET"u8.ToArray());
        Assert.True(await others.SignOutAsync(UnsentWork.Send, Soon));

        Assert.True(site.Ended.IsCompleted);
        Assert.Equal(1, (await host.ReadAsync("mill", Soon)).Changes);
        Assert.NotEmpty(FilesWith("SECRET", "later-files"));
        Assert.Empty(FilesWith("SECRET", "ann-laptop"));
        await Waiting.UntilAsync(() => host.Sessions.Count + Host.Sessions.Count == 0);
    }
}
