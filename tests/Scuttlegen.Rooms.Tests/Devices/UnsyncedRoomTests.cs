using Bunit;
using Microsoft.AspNetCore.Components;
using Scuttlegen.Blazor;
using Scuttlegen.Rooms.Tests.Deleting;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A window does not show a room as empty whose first sync was interrupted.</summary>
public sealed class UnsyncedRoomTests : DeletionRig
{
    [Fact]
    public async Task The_room_appears_only_with_its_content()
    {
        await using var device = await InterruptAsync();
        await using var lease = await device.OpenAsync("mill", Soon);
        using var window = Show(device);
        await using var browser = new BunitContext();
        browser.SetRendererInfo(new RendererInfo("WebAssembly", isInteractive: true));
        var page = browser.Render<WithRoom<SiteStore>>(parameters => parameters
            .Add(room => room.Rooms, device).Add(room => room.Name, "mill").Add(room => room.ChildContent, store => "open"));
        await WaitsAsync(window);
        await PageShowsAsync("Waiting for the server");

        await Company.StartAsync();
        Assert.Equal("1 found", await ValueOfAsync(window));
        await PageShowsAsync("open");

        Task PageShowsAsync(string text) =>
            Waiting.UntilAsync(() => page.InvokeAsync(() => page.Markup.Contains(text, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Own_work_is_shown()
    {
        await using var device = await InterruptAsync();
        await using var lease = await device.OpenAsync("mill", Soon);
        using var window = Show(device);
        await WaitsAsync(window);

        lease.Store.Dispatch(new Found("moss"));
        await ValueOfAsync(window);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_wait_ends_if_the_room_is_left_or_forgotten(bool forgets)
    {
        await using var device = await InterruptAsync();
        var lease = await device.OpenAsync("mill", Soon);
        using var window = Show(device);
        await WaitsAsync(window);
        await lease.DisposeAsync();

        if (forgets) await device.ForgetAsync("mill", UnsentWork.Discard, Soon);
        else window.Name = null;
        await lease.Ended.WaitAsync(Soon);
        await Eventually.Holds(() => window.Placeholder is null or { IsGone: true });
        Assert.Null(window.Value);
    }

    [Fact]
    public async Task A_storage_with_updates_but_without_a_sync_status_is_shown()
    {
        await StartAsync();
        await Host.DispatchAsync("mill", new Found("rust"), Soon);
        StoreId id;
        await using (var online = Company.Device("ann-laptop")) id = (await online.OpenAsync("mill", Soon)).Store.StoreId;
        await Company.StopAsync();
        var options = Company.OptionsOf("ann-laptop", "mill", new());
        await using (var storage = options.StorageFactory!(options))
        {
            await storage.OpenAsync(id, Soon);
            var values = (Scuttlegen.Storage.IKeyValueStorage)storage;
            await values.DeleteValueAsync(Assert.Single(await values.ListKeysAsync("sync/log/", Soon)), Soon);
        }

        await using var device = Company.Device("ann-laptop");
        using var window = Show(device);
        Assert.Equal("1 found", await ValueOfAsync(window));
    }

    private static BoundRoom<string> Show(RoomSet<SiteStore> device)
    {
        var window = device.Bind(static store => $"{store.State.Findings.Count} found");
        window.Name = "mill";
        return window;
    }

    private static async Task WaitsAsync(BoundRoom<string> window)
    {
        await Eventually.Holds(() => window is { Value: not null } or { Placeholder.Delay: (SyncCause.None, _) });
        Assert.Null(window.Value);
    }

    private static async Task<string?> ValueOfAsync(BoundRoom<string> window)
    {
        await Eventually.Holds(() => window.Value is not null);
        return window.Value;
    }

    /// <summary>Kills a device during its first opening, and starts it again while the host is away.</summary>
    private async Task<RoomSet<SiteStore>> InterruptAsync()
    {
        await StartAsync();
        await Host.DispatchAsync("mill", new Found("rust"), Soon);
        await using (var killed = Company.Device<SiteStore>(static (_, _) => throw new IOException("Killed."), "ann-laptop"))
            await Assert.ThrowsAsync<IOException>(() => killed.OpenAsync("mill", Soon));
        await Company.StopAsync();
        return Company.Device("ann-laptop");
    }
}
