namespace Scuttlegen.Browser.Tests;

/// <summary>A connection that ignores <c>versionchange</c> stands for a frozen tab.</summary>
public sealed class BlockedOpeningTests(Chromium chromium)
{
    // The cases run side by side, because each blocked opening takes five seconds.
    private const string Script = """
        const { attach, completed, detach } = await import(new URL('database.js', location));
        const { close, open } = await import(new URL('indexedDb.js', location));
        const tryOpen = (database, name, movedFrom) => open(database, name, movedFrom, '01', '02'.repeat(40), () => {})
          .then(close).then(() => 'open', error => error.name);

        async function behindOldFormat() {
          const frozen = await completed(indexedDB.open('old', 1));
          const first = await tryOpen('old', 'a');

          // Another room that is still opening keeps the page's connection alive.
          const other = {}, connection = attach('old', other);
          const later = await Promise.all(['b', 'c', 'd'].map(name => tryOpen('old', name)));
          frozen.close();
          const last = await tryOpen('old', 'a');
          detach(connection, other);
          return [first, ...later, last];
        }

        async function behindMovedDatabase() {
          await tryOpen('own', '');
          const frozen = await completed(indexedDB.open('own'));
          const results = [await tryOpen('rooms', 'a', 'own'), await tryOpen('rooms', 'a', 'own')];
          frozen.close();
          return [...results, await tryOpen('rooms', 'a', 'own')];
        }

        return (await Promise.all([behindOldFormat(), behindMovedDatabase()])).join('; ');
        """;

    private const string Expected = "BlockedError,BlockedError,BlockedError,BlockedError,open; BlockedError,BlockedError,open";

    [Fact]
    public async Task In_WebKit_each_opening_fails_until_the_frozen_tab_is_gone()
    {
        await using var tab = await WebKit.StartAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        await tab.OpenAsync($"{server.PlainFile}");
        Assert.Equal(Expected, await tab.RunAsync(Script));
    }

    [Fact]
    public async Task In_Chromium_each_opening_fails_until_the_frozen_tab_is_gone()
    {
        await using var user = await chromium.NewUserAsync();
        await using var server = await PageServer.StartAsync(chromium.Page);
        var page = await user.NewPageAsync();
        await page.GotoAsync($"{server.PlainFile}");
        var results = page.EvaluateAsync<string>($"async () => {{ {Script} }}");
        Assert.Equal(Expected, await results.WaitAsync(Eventually.Patience, TestContext.Current.CancellationToken));
    }
}
