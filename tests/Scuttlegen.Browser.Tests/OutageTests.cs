using Microsoft.AspNetCore.Http;
using Scuttlegen.Ed25519;

namespace Scuttlegen.Browser.Tests;

/// <summary>The server fails for a while.</summary>
public sealed class OutageTests(Chromium chromium)
{
    [Fact]
    public async Task A_websocket_that_times_out_is_closed_before_and_after_it_has_opened()
    {
        var (requests, closed) = (0, new bool[2]);
        await using var silent = await StubServer.StartAsync(async context =>
        {
            var number = Interlocked.Increment(ref requests);
            if (number == 1)
            {
                await StubServer.StaySilentAsync(context);
                Volatile.Write(ref closed[0], true);
                return;
            }

            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            while (socket.CloseStatus is null) await socket.ReceiveAsync(new byte[1024], context.RequestAborted);
            Volatile.Write(ref closed[1], true);
        });
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await BoardTab.OpenAsync(user, server, $"?impatient&dial=ws://{silent.Address.Authority}/");
        await Eventually.Holds(() => Volatile.Read(ref closed[0]) && Volatile.Read(ref closed[1]), () => string.Join(' ', closed));
    }

    /// <summary>Each WebSocket that fails makes Firefox hold back the next one for longer.</summary>
    [Fact]
    public async Task Firefox_signs_and_stores_and_opens_few_websockets_during_an_outage()
    {
        using var key = Ed25519Key.Create();
        await using var firefox = await Firefox.StartAsync();
        await using var server = await PageServer.StartAsync(chromium.Page, key: key);
        await firefox.OpenAsync($"{server.Address}?signed&dial={server.Gossip}&web-rtc={server.Signalling}");
        await AddAsync(firefox, "milk");
        await Eventually.Holds(() => server.Store.State.Cards.Count == 1);
        var port = server.Address.Port;
        await server.DisposeAsync();

        var (probes, webSockets) = (0, 0);
        await using (await StubServer.StartAsync(AnswerAsProxy, port))
        {
            await AddAsync(firefox, "bread");
            await Eventually.Holds(() => Volatile.Read(ref probes) >= 5, () => $"There were {webSockets} WebSockets.");
        }

        // One for gossip, and one for signalling.
        Assert.InRange(webSockets, 0, 2);
        await using var again = await PageServer.StartAsync(chromium.Page, port, key);
        await Eventually.Holds(() => again.Store.State.Cards.Count == 2);

        await firefox.OpenAsync($"{again.Address}?signed");
        await firefox.WaitUntilAsync("document.querySelector('#count')?.textContent === '2'");

        Task AnswerAsProxy(HttpContext context)
        {
            Interlocked.Increment(ref context.WebSockets.IsWebSocketRequest ? ref webSockets : ref probes);
            context.Response.StatusCode = StatusCodes.Status502BadGateway;
            return Task.CompletedTask;
        }
    }

    private static async Task AddAsync(Firefox firefox, string card)
    {
        await firefox.WaitUntilAsync("document.querySelector('#text')");
        await firefox.RunAsync($$"""
            document.querySelector('#text').value = '{{card}}';
            document.querySelector('#text').dispatchEvent(new Event('input', { bubbles: true }));
            document.querySelector('#add').click();
            """);
        await firefox.WaitUntilAsync($"document.querySelector('#saved').textContent === '{card}'");
    }
}
