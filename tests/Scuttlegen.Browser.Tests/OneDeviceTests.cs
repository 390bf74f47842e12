using System.IO.Compression;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using ReleaseProgram;
using Scuttlegen.Rooms;

namespace Scuttlegen.Browser.Tests;

/// <summary>All tabs and rooms of a user share one database.</summary>
public sealed class OneDeviceTests(Chromium chromium) : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-one-device-").FullName;
    private SiteHost _host = null!;
    private IBrowserContext _user = null!;

    public async ValueTask InitializeAsync()
    {
        _host = new SiteHost(_folder, database: null);
        _user = await chromium.NewUserAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_user is not null) await _user.DisposeAsync();
        await _host.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("Describe")]
    [InlineData("List")]
    public async Task Updates_and_files_of_a_closed_tab_are_sent_by_a_tab_with_the_rooms_open_or_closed(string firstCall)
    {
        var earlier = await BeginAsync(await ReleasedRoomsTests.StartAsync(_host, _user));
        await CallAsync<object>(earlier, "Step", "work");
        _host.IsReachable = false;
        var staying = await OpenTabAsync();
        Assert.Equal("Rust, Mould; synced: True", await CallAsync<string>(staying, "Peek", "harbour"));
        await earlier.CloseAsync();
        await CallAsync<object>(staying, firstCall);
        var closing = await OpenTabAsync();
        await CallAsync<object>(closing, "Step", "leave pending");

        await closing.CloseAsync();

        _host.IsReachable = true;
        await Waiting.UntilAsync(() => Site.Rooms.All(room => _host.ReadRows(room).Contains("Pending")), static () => "no rows");
        await WaitForAsync(staying, "(await DotNet.invokeMethodAsync('ReleasePage', 'List')).every(line => line.includes(' 0 pending'))");
        await AssertHostHasAsync(await CallAsync<string[]>(staying, "Describe"));
        Assert.Equal(2, await CountDatabasesAsync(staying));
    }

    [Fact]
    public async Task Tabs_follow_a_cut_and_a_damaged_snapshot_is_fetched_again_without_losing_pending_work()
    {
        IPage[] tabs = [await BeginAsync(await ReleasedRoomsTests.StartAsync(_host, _user)), await OpenTabAsync()];
        await CallAsync<object>(tabs[1], "Step", "sync");
        await CallAsync<object>(tabs[0], "Step", "work");

        // A cut covers only what the effects have handled.
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!await _host.CutAsync("harbour", forgets: false)) await pace.WaitForNextTickAsync(patience.Token);
        foreach (var tab in tabs)
        {
            await WaitForAsync(tab, "(await DotNet.invokeMethodAsync('ReleasePage', 'Describe')).includes('harbour has a cut: True')");
            await tab.CloseAsync();
        }

        _host.IsReachable = false;
        var offline = await OpenTabAsync();
        await CallAsync<object>(offline, "Step", "leave pending");
        await offline.CloseAsync();
        var next = await OpenTabAsync();
        await next.EvaluateAsync("""
            async () => {
              const answer = request => new Promise(resolve => request.onsuccess = () => resolve(request.result));
              const data = (await answer(indexedDB.open('ann'))).transaction('data', 'readwrite').objectStore('data');
              const cut = await answer(data.get(['harbour', 'cut']));
              cut[cut.length - 1] ^= 1;
              await answer(data.put(cut, ['harbour', 'cut']));
            }
            """);

        _host.IsReachable = true;
        await CallAsync<object>(next, "Step", "sync");
        var shown = await CallAsync<string[]>(next, "Describe");
        Assert.Contains("harbour confirmed: Rust, Mould, Pending", shown);
        await AssertHostHasAsync(shown);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Released_databases_move_in_although_the_move_is_interrupted_many_times(bool wereOpenedByThisVersion)
    {
        ZipFile.ExtractToDirectory(Path.Combine(AppContext.BaseDirectory, "Released", "0.3.0", "rooms-indexeddb.zip"), _folder);
        _host.IsReachable = false;
        var tab = await ReleasedRoomsTests.StartAsync(_host, _user);
        await tab.EvaluateAsync(ReleasedDatabaseTests.WriteAll, File.ReadAllText(Path.Combine(_folder, "databases.json"))
            .Replace("\"name\":\"harbour\"", "\"name\":\"harbour#tab-2\"", StringComparison.Ordinal));

        // An old tab has this connection, and makes way as version 0.3.0 does.
        await tab.EvaluateAsync("""
            () => new Promise(resolve => indexedDB.open('mill', 1).onsuccess = ({ target: { result } }) => {
              result.onversionchange = ({ newVersion }) => (window.stoppedBy = newVersion, result.close());
              resolve();
            })
            """);
        if (wereOpenedByThisVersion) await ReleasedRoomsTests.RunAsync(tab, _host, step: null);
        var interruptions = await (await BeginAsync(tab)).EvaluateAsync<int>("""
            async () => {
              const transaction = IDBDatabase.prototype.transaction;
              let left, interruptions = 0;
              IDBDatabase.prototype.transaction = function (stores, mode, options) {
                if (mode === 'readwrite' && left-- === 0) throw new DOMException('', 'QuotaExceededError');
                return transaction.call(this, stores, mode, options);
              };
              for (const name of ['_rooms', 'harbour']) {
                for (let limit = 0; limit < 40 && (await indexedDB.databases()).some(found => found.name.startsWith(name)); limit++) {
                  left = limit;
                  await DotNet.invokeMethodAsync('ReleasePage', 'Peek', 'harbour').catch(() => interruptions++);
                }
              }
              IDBDatabase.prototype.transaction = transaction;
              return interruptions;
            }
            """);
        Assert.InRange(interruptions, 6, 40);
        var offline = await CallAsync<string[]>(tab, "Describe");
        Assert.Equal(File.ReadAllLines(Path.Combine(_folder, "device.txt")), offline);
        Assert.Equal((2, 2), (await CountDatabasesAsync(tab), await tab.EvaluateAsync<int>("() => stoppedBy")));

        await _host.ResumeAsync();
        _host.IsReachable = true;
        await CallAsync<object>(tab, "Step", "sync");
        await AssertHostHasAsync(offline);
    }

    [Fact]
    public async Task Erasing_deleting_forgetting_and_signing_out_reach_all_tabs()
    {
        RoomHost<Site> rooms = null!;
        _host.ConfigureApplication = application => rooms = application.Services.GetRequiredService<RoomHost<Site>>();
        var earlier = await BeginAsync(await ReleasedRoomsTests.StartAsync(_host, _user));
        var cancel = TestContext.Current.CancellationToken;
        string[] names = ["deleted", "forgotten", "left"];
        foreach (var room in names)
        {
            await rooms.CreateAsync(room, cancel);
            await CallAsync<string>(earlier, "Peek", room);
        }

        var file = await CallAsync<string>(earlier, "Upload", "harbour", "PORTRAIT");
        _host.IsReachable = false;
        await earlier.CloseAsync();
        IPage[] tabs = [await OpenTabAsync(), await OpenTabAsync()];
        foreach (var (tab, room) in tabs.SelectMany(tab => names.Select(room => (tab, room))))
            await CallAsync<object>(tab, "Write", room, $"Text of {room}");
        await WaitForAsync(tabs[0], $"{Holds("PORTRAIT")} && {Holds("Text of forgotten")}");

        Assert.False(await CallAsync<bool>(tabs[0], "Forget", "forgotten", "Keep"));
        Assert.Empty(await CallAsync<string[]>(tabs[1], "Events"));
        await tabs[0].EvaluateAsync("""
            () => new Promise(resolve => Object.assign(indexedDB.open('forgotten#tab-2', 1), {
              onupgradeneeded: event => ['log', 'values'].forEach(name => event.target.result.createObjectStore(name).put('old', 1)),
              onsuccess: event => resolve(event.target.result.close()),
            }))
            """);
        Assert.True(await CallAsync<bool>(tabs[0], "Forget", "forgotten", "Discard"));
        Assert.Equal(2, await CountDatabasesAsync(tabs[0]));
        Assert.Equal(["forgotten ended"], await CallAsync<string[]>(tabs[1], "Events"));

        await rooms.DeleteAsync("deleted", cancel);
        await rooms.CreateAsync("deleted", cancel);
        Assert.True(await _host.EraseAsync("harbour", file));
        _host.IsReachable = true;
        await WaitForAsync(tabs[0], $"!{Holds("PORTRAIT")} && !{Holds("Text of deleted")} && !{Holds("Text of forgotten")}");
        foreach (var tab in tabs) await CallAsync<object>(tab, "Write", "deleted", "Text of the new room");

        // The first tab misses a request, as if it were frozen. It must not write into the next log of that name.
        await tabs[1].EvaluateAsync("() => { window.post = BroadcastChannel.prototype.postMessage; }");
        await tabs[1].EvaluateAsync("() => { BroadcastChannel.prototype.postMessage = () => {}; }");
        Assert.True(await CallAsync<bool>(tabs[1], "Forget", "left", "Send"));
        await CallAsync<object>(tabs[1], "Write", "left", "Text of the next log");
        await Assert.ThrowsAsync<PlaywrightException>(() => CallAsync<object>(tabs[0], "Write", "left", "Late"));
        await tabs[1].EvaluateAsync("() => { BroadcastChannel.prototype.postMessage = post; }");

        Assert.True(await CallAsync<bool>(tabs[1], "SignOut", "Send"));
        await WaitForAsync(tabs[0], $"!{Holds("Text of")}");
        await WaitForAsync(tabs[0], "(await DotNet.invokeMethodAsync('ReleasePage', 'Events')).includes('signed out')");
        await Assert.ThrowsAsync<PlaywrightException>(() => CallAsync<object>(tabs[0], "Write", "deleted", "Late"));
        var events = (await Task.WhenAll(tabs.Select(static tab => CallAsync<string[]>(tab, "Events")))).SelectMany(static some => some);
        Assert.Equal(["saved 2 of deleted", "saved 2 of forgotten"], events.Where(static line => line.Contains(" of ")).Order());
        Assert.Equal(["Text of the new room", "Text of the new room"], (await rooms.ReadAsync("deleted", cancel)).Findings);

        static string Holds(string text) => $$"""
            (await new Promise(resolve => indexedDB.open('ann').onsuccess = ({ target: { result } }) => {
              result.transaction('data').objectStore('data').getAll().onsuccess = event => resolve(event.target.result);
              result.close();
            })).some(value => value.buffer && new TextDecoder().decode(value).includes('{{text}}'))
            """;
    }

    internal static Task<T> CallAsync<T>(IPage tab, params object[] call) =>
        tab.EvaluateAsync<T>("call => DotNet.invokeMethodAsync('ReleasePage', ...call)", call);

    private static async Task WaitForAsync(IPage tab, string condition) => await tab
        .EvaluateAsync($"async () => {{ while (!({condition})) await new Promise(resolve => setTimeout(resolve, 100)); }}")
        .WaitAsync(TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken);

    // One of them holds the key.
    private static Task<int> CountDatabasesAsync(IPage tab) => tab.EvaluateAsync<int>("async () => (await indexedDB.databases()).length");

    private async Task AssertHostHasAsync(string[] device)
    {
        var hosted = await _host.DescribeAsync();
        Assert.Empty(hosted.Except(device));
        Assert.Equal(4, hosted.Count(static line => line.Contains(" photo: ", StringComparison.Ordinal)));
    }

    private async Task<IPage> OpenTabAsync() => await BeginAsync(await ReleasedRoomsTests.OpenTabAsync(_host, _user));

    private async Task<IPage> BeginAsync(IPage tab)
    {
        await CallAsync<object>(tab, "Begin", _host.Address, Convert.ToHexString(Identities.SeedOf(101)), true);
        return tab;
    }
}
