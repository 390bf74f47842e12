using System.Net.WebSockets;
using BrowserPage;
using Microsoft.AspNetCore.Http;
using Scuttlegen.Encryption;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Browser.Tests;

/// <summary>The page shows its sync status.</summary>
public sealed class SyncStatusTests(Chromium chromium)
{
    private volatile int _answer = StatusCodes.Status502BadGateway;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_page_goes_through_all_phases_with_a_server_on_another_site()
    {
        await using var transport = new StreamTransport();
        await using var muted = new MutedTransport(transport);

        // The page has to ask for the card, because it is from an earlier session.
        var storage = new InMemoryFeedStorage();
        await using (var earlier = await BoardStore.OpenAsync(o => o with { StorageFactory = _ => storage }, Cancel))
            earlier.Dispatch(new CardAdded("milk"));
        await using var host = await BoardStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(muted) with { StorageFactory = _ => storage }, Cancel);
        await using var site = await StubServer.StartAsync(context => AnswerAsync(context, transport));
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var tab = await BoardTab.OpenAsync(user, server, $"?eager&tokens=any&dial=ws://{site.Address.Authority}/");
        await tab.AddAsync("bread");
        await ShowsAsync(tab, SyncPhase.Offline, "Offline, 1 pending");

        _answer = StatusCodes.Status401Unauthorized;
        await ShowsAsync(tab, SyncPhase.SignedOut, "Signed out, 1 pending");
        _answer = StatusCodes.Status403Forbidden;
        await ShowsAsync(tab, SyncPhase.LockedOut, "No access, 1 pending");
        _answer = StatusCodes.Status426UpgradeRequired;
        await ShowsAsync(tab, SyncPhase.CatchingUp, "Catching up");
        muted.Unmute();
        await ShowsAsync(tab, SyncPhase.UpToDate, "Up to date");
        await tab.ShowsAsync("milk", "bread");

        using var key = RoomKey.Import(new byte[32]);
        await using var member = await BoardStore.OpenAsync(
            o => o.AllowUnsigned().UseMemory().UseRoomKey(key).UseTransport(transport), Cancel);
        member.Dispatch(new CardAdded("secret"));
        await ShowsAsync(tab, SyncPhase.Stalled, "Sync has stalled");

        await using var later = await LaterBoardStore.OpenAsync(
            o => o.AllowUnsigned().UseMemory().UseTransport(transport), Cancel);
        later.Dispatch(new CardPinned());
        await ShowsAsync(tab, SyncPhase.UpgradeRequired, "Update the application");
    }

    [Fact]
    public async Task A_page_that_its_own_site_refuses_is_signed_out_and_its_tabs_do_not_confirm_each_other()
    {
        await using var server = await PageServer.StartAsync(chromium.Page, tokens: new TokenIssuer());
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, $"?tabs&dial={server.Gossip}");
        await ShowsAsync(first, SyncPhase.SignedOut, "Signed out");
        await first.AddAsync("milk");

        // After it has pulled the first card, the second tab sends a heartbeat which shows that it holds the card.
        var second = await BoardTab.OpenAsync(user, server, $"?tabs&dial={server.Gossip}");
        await second.ShowsAsync("milk");
        await first.AddAsync("bread");
        await second.ShowsAsync("milk", "bread");
        await ShowsAsync(first, SyncPhase.SignedOut, "Signed out, 2 pending");
    }

    private static async Task ShowsAsync(BoardTab tab, SyncPhase phase, string text) => await tab.Page.WaitForFunctionAsync(
        "([phase, text]) => document.querySelector(`.sync-indicator[data-phase=${phase}]`)?.textContent.startsWith(text)",
        new[] { phase.ToString(), text });

    private async Task AnswerAsync(HttpContext context, StreamTransport transport)
    {
        var answer = _answer;
        if (answer != StatusCodes.Status426UpgradeRequired || !context.WebSockets.IsWebSocketRequest)
        {
            (context.Response.StatusCode, context.Response.Headers.AccessControlAllowOrigin) = (answer, "*");
            return;
        }

        using var socket = await context.WebSockets.AcceptWebSocketAsync();
        await transport.AddConnection(WebSocketStream.Create(socket, WebSocketMessageType.Binary)).Closed;
    }
}

[GossipAction("card.pinned")]
public sealed partial record CardPinned;

/// <summary>The state of a later version of the page.</summary>
public sealed record LaterBoard(int Pinned)
{
    public static LaterBoard Initial { get; } = new(0);

    [Reducer]
    public static LaterBoard Pin(LaterBoard state, CardPinned action) => new(state.Pinned + 1);
}

[GossipStore(typeof(LaterBoard), Name = nameof(BoardStore))]
public sealed partial class LaterBoardStore;
