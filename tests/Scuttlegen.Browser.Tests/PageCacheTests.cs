namespace Scuttlegen.Browser.Tests;

/// <summary>Pages in the back/forward cache. Playwright turns Chromium's cache off, so most of these tests use WebKit.</summary>
public sealed class PageCacheTests(Chromium chromium)
{
    // The marker outlives a reload. Without it, a test would also pass if the page had never been cached.
    private const string NoteReturn = "addEventListener('pageshow', event => sessionStorage.wasCached = event.persisted);";

    private const string Database = "const { attach, completed, enqueue, transact, using } = await import('./database.js');";

    [Fact]
    public async Task A_page_that_returns_shows_the_updates_of_the_next_page_and_continues_its_feed()
    {
        await using var tab = await WebKit.StartAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        await tab.OpenAsync($"{server.Address}?tabs&dial={server.Gossip}");
        await AddAsync(tab, "milk");
        await tab.RunAsync(NoteReturn);
        await tab.OpenAsync($"{server.Address}?tabs");
        await AddAsync(tab, "bread");

        await tab.LeaveAsync("history.back()");
        await tab.ShowsAsync("bread");
        Assert.Equal("true", await tab.RunAsync("return sessionStorage.wasCached;"));
        await AddAsync(tab, "eggs");
        await Eventually.Holds(() => server.Store.State.Cards.Count == 3);
        Assert.Equal(["milk", "bread", "eggs"], server.Store.State.Cards);
    }

    [Fact]
    public async Task A_page_that_returns_neither_shows_nor_writes_anything_before_it_is_reloaded()
    {
        await using var tab = await WebKit.StartAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        await tab.OpenAsync($"{server.PlainFile}");
        await tab.RunAsync($$"""
            {{Database}}
            const connection = attach('check', {});
            await enqueue(connection, null, 'strict', data => void data.put('', 'early'));
            const transaction = IDBDatabase.prototype.transaction;
            addEventListener('pageshow', () => {
              sessionStorage.seen = `shows [${document.body.innerText}]`;
              IDBDatabase.prototype.transaction = function (...values) {
                sessionStorage.seen += ', writes';
                return transaction.apply(this, values);
              };
              enqueue(connection, null, 'strict', data => void data.put('', 'late'));
            });
            addEventListener('beforeunload', () => sessionStorage.seen &&= `${sessionStorage.seen}, asks`);
            """);
        await tab.OpenAsync($"{server.PlainFile}?next");

        await tab.LeaveAsync("history.back()");
        await tab.WaitUntilAsync("performance.getEntriesByType('navigation')[0].type === 'reload'");
        Assert.Equal("shows []", await tab.RunAsync("return sessionStorage.seen;"));
    }

    [Fact]
    public async Task A_cached_page_does_not_block_the_next_one_with_a_transaction_and_repeats_it_if_it_has_no_log()
    {
        await using var tab = await WebKit.StartAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        await tab.OpenAsync($"{server.PlainFile}");
        await tab.RunAsync($$"""
            {{Database}}
            {{NoteReturn}}
            await new Promise(begun => window.writing = using('key', undefined, connection =>
              transact(connection, 'values', 'readwrite', 'strict', async transaction => {
                begun();
                do await completed(transaction.objectStore('values').put('first', 'text')); while (!sessionStorage.wasCached);
                return 'written';
              })));
            """);
        await tab.OpenAsync($"{server.PlainFile}?next");
        Assert.Equal("second", await tab.RunAsync("return (await import('./indexedDb.js')).getOrAddText('key', 'text', 'second');"));

        await tab.LeaveAsync("history.back()");
        Assert.Equal("written", await tab.RunAsync("return writing;"));
    }

    [Fact]
    public async Task In_Chromium_a_page_that_is_being_cached_no_longer_counts_as_an_open_tab()
    {
        await using var user = await chromium.NewUserAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        var leaving = await BoardTab.OpenAsync(user, server);
        await leaving.Page.EvaluateAsync("() => dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }))");
        var freed = leaving.Page.EvaluateAsync("async () => { while ((await navigator.locks.query()).held.length > 0); }");
        await freed.WaitAsync(Eventually.Patience, TestContext.Current.CancellationToken);
    }

    private static async Task AddAsync(WebKit tab, string card)
    {
        await tab.WaitUntilAsync("document.querySelector('#add')");
        await tab.RunAsync($$"""
            Object.assign(document.querySelector('#text'), { value: '{{card}}' }).dispatchEvent(new Event('input', { bubbles: true }));
            document.querySelector('#add').click();
            """);
        await tab.WaitUntilAsync($"document.querySelector('#saved').textContent === '{card}'");
    }
}
