namespace Scuttlegen.Browser.Tests;

public sealed class StorageTests(Chromium chromium)
{
    [Fact]
    public async Task Updates_survive_a_reload()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var tab = await BoardTab.OpenAsync(user, server);
        await tab.AddAsync("milk");
        await tab.AddAsync("bread");
        await tab.ReloadAsync();
        Assert.Equal(["milk", "bread"], await tab.CardsAsync());
    }

    [Fact]
    public async Task The_next_tab_has_what_a_crashed_tab_saved()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var crashing = await BoardTab.OpenAsync(user, server);
        await crashing.AddAsync("milk");
        await crashing.CrashAsync();
        var next = await BoardTab.OpenAsync(user, server);
        Assert.Equal(["milk"], await next.CardsAsync());
    }

    [Fact]
    public async Task The_storage_keeps_all_rules()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        Assert.Equal("passed", await BoardTab.CheckAsync(user, server, "storage"));
    }

    [Fact]
    public async Task Tabs_share_values_until_the_database_is_deleted()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        Assert.Equal("[] [x] []", await BoardTab.CheckAsync(user, server, "values"));
        Assert.Equal("[x] [x,xx] []", await BoardTab.CheckAsync(user, server, "values"));
        await DeleteAsync("check");
        Assert.Equal("[] [x] []", await BoardTab.CheckAsync(user, server, "values"));

        Task DeleteAsync(params string[] databases) => user.Pages[0].EvaluateAsync(
            "names => Promise.all(names.map(name => new Promise(resolve => indexedDB.deleteDatabase(name).onsuccess = () => resolve())))",
            databases);
    }

    [Fact]
    public async Task Calls_share_a_transaction_and_one_that_fails_spares_the_others()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var page = await user.NewPageAsync();
        await page.GotoAsync(server.PlainFile.ToString());
        Assert.Equal("2 transactions; a,b,c,d,e,g", await page.EvaluateAsync<string>("""
            async () => {
              const { attach, completed, enqueue } = await import(new URL('database.js', location));
              const connection = attach('check', {});
              const put = key => enqueue(connection, key, 'strict', data => {
                data.put('', key);
                if (key === 'f') throw new Error();
                return data.transaction;
              });
              const transactions = new Set(await Promise.all([...'abc'].map(put)));
              await Promise.allSettled([...'defg'].map(put));
              return `${transactions.size} transactions; ${await enqueue(connection, null, 'read', data => completed(data.getAllKeys()))}`;
            }
            """));
    }

    [Fact]
    public async Task A_full_storage_is_reported_and_keeps_what_it_has()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var page = await user.NewPageAsync();
        await page.GotoAsync(server.PlainFile.ToString());
        var browser = await user.NewCDPSessionAsync(page);
        var origin = new Dictionary<string, object> { ["origin"] = server.Address.GetLeftPart(UriPartial.Authority) };
        await browser.SendAsync("Storage.overrideQuotaForOrigin", new Dictionary<string, object>(origin) { ["quotaSize"] = 200_000 });
        var tab = await BoardTab.OpenAsync(user, server);
        var saved = await tab.FillStorageAsync();
        Assert.Contains(
            "IndexedDbException: The database 'board' cannot be used: the browser has no room left", await tab.ProblemAsync(), StringComparison.Ordinal);

        await browser.SendAsync("Storage.overrideQuotaForOrigin", origin);
        await tab.ReloadAsync();
        Assert.Equal(saved, (await tab.CardsAsync()).Count);
        await tab.AddAsync("bread");
    }

    [Fact]
    public async Task An_old_tab_makes_way_for_a_newer_version_and_an_old_version_does_not_open_what_a_newer_one_wrote()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var old = await BoardTab.OpenAsync(user, server);
        await old.AddAsync("milk");

        // This is what a version with another format does. It would wait for ever if the old tab kept the database open.
        var newer = await user.NewPageAsync();
        await newer.GotoAsync(server.PlainFile.ToString());
        await newer.EvaluateAsync("""
            () => new Promise((resolve, reject) => {
              const request = indexedDB.open('board', 1000);
              request.onsuccess = () => { request.result.close(); resolve(); };
              request.onerror = () => reject(request.error);
            })
            """);

        await old.TryAddAsync("bread");
        Assert.Contains("another tab took it over, because it runs a newer version of this page", await old.ProblemAsync(), StringComparison.Ordinal);
        await old.ReloadAsync();
        Assert.StartsWith(
            "IndexedDbException: The database 'board' cannot be used: a newer version of Scuttlegen.Browser wrote it.", await old.ProblemAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("indexedDB", "this browser has no IndexedDB")]
    [InlineData("isSecureContext", "the page must come over HTTPS or from localhost")]
    public async Task A_browser_that_keeps_no_data_is_reported(string missing, string reason)
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync($"Object.defineProperty(window, '{missing}', {{ value: undefined }})");
        var tab = await BoardTab.OpenAsync(user, server);
        Assert.StartsWith($"IndexedDbException: The database 'board' cannot be used: {reason}.", await tab.ProblemAsync(), StringComparison.Ordinal);
    }

    /// <summary>WebKit closes the connections of a hidden tab, and aborts even transactions that are being committed.</summary>
    [Fact]
    public async Task A_lost_connection_is_opened_again_and_nothing_is_stored_twice()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync("""
            const add = IDBObjectStore.prototype.add;
            IDBObjectStore.prototype.add = function (...values) {
              const request = add.apply(this, values), { transaction } = this, loss = window.loss;
              [window.database, window.loss] = [transaction.db, null];
              if (loss) database.close();
              if (loss === 'before commit') transaction.abort();
              if (loss === 'after commit') transaction.addEventListener('complete', () => transaction.onabort(), { capture: true });
              return request;
            };
            """);
        var tab = await BoardTab.OpenAsync(user, server);
        await tab.AddAsync("milk");
        await tab.Page.EvaluateAsync("() => database.close()");
        await tab.AddAsync("bread");
        await tab.Page.EvaluateAsync("() => { loss = 'before commit'; }");
        await tab.AddAsync("eggs");
        await tab.Page.EvaluateAsync("() => { loss = 'after commit'; }");
        await tab.AddAsync("salt");
        Assert.Equal(4, await tab.Page.EvaluateAsync<int>("""
            () => new Promise(resolve => indexedDB.open('board').onsuccess = ({ target }) =>
              target.result.transaction('data').objectStore('data').getAllKeys().onsuccess = ({ target }) =>
                resolve(target.result.filter(key => key[1] === 'tail').length))
            """));

        await tab.Page.EvaluateAsync("""
            () => {
              loss = 'before commit';
              indexedDB.open = () => { throw new DOMException('The server is lost.', 'UnknownError'); };
            }
            """);
        await tab.TryAddAsync("rice");
        Assert.Contains("lost its connection to it, and cannot open it again", await tab.ProblemAsync(), StringComparison.Ordinal);
        await tab.ReloadAsync();
        Assert.Equal(["milk", "bread", "eggs", "salt"], await tab.CardsAsync());
    }

    [Fact]
    public async Task A_store_stops_if_the_data_of_the_site_is_deleted_and_does_not_write_into_the_next_database()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var evicted = await BoardTab.OpenAsync(user, server, "?signed&log");
        await evicted.LogsAsync("The browser has not granted persistent storage. It may delete the database 'board'");
        await evicted.AddAsync("milk");
        await (await user.NewCDPSessionAsync(evicted.Page)).SendAsync(
            "Storage.clearDataForOrigin",
            new() { ["origin"] = server.Address.GetLeftPart(UriPartial.Authority), ["storageTypes"] = "all" });

        var next = await BoardTab.OpenAsync(user, server, "?signed");
        await evicted.TryAddAsync("bread");
        Assert.Contains("it was deleted while it was open", await evicted.ProblemAsync(), StringComparison.Ordinal);
        Assert.Empty(await next.CardsAsync());
    }

    [Fact]
    public async Task Granted_persistence_is_reported_and_a_key_file_survives_an_editor()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync("navigator.storage.persist = async () => true");
        Assert.Equal("persistent True, same True", await BoardTab.CheckAsync(user, server, "key"));
    }
}
