using Microsoft.AspNetCore.Http;

namespace Scuttlegen.Browser.Tests;

/// <summary>The service workers of the samples, in front of a page with one line.</summary>
public sealed class ServiceWorkerTests(Chromium chromium)
{
    private const string Board = "samples/Board/Board.Client/wwwroot/service-worker.js";
    private const string Chat = "samples/Chat/Chat.Browser/wwwroot/service-worker.js";

    [Theory]
    [InlineData(Board, "bad gateway")]
    [InlineData(Chat, "bad gateway")]
    [InlineData(Board, "silence")]
    [InlineData(Chat, "silence")]
    public async Task The_last_page_is_shown_if_the_server_fails(string worker, string failure)
    {
        var answer = "first";
        await using var server = await StubServer.StartAsync(context =>
        {
            if (context.Request.Path == "/worker.js")
                return Results.File(Chromium.InRepository(worker), "text/javascript").ExecuteAsync(context);
            return answer == "silence"
                ? StubServer.StaySilentAsync(context)
                : Results.Text(answer, "text/html", statusCode: answer == "bad gateway" ? 502 : 200).ExecuteAsync(context);
        });
        await using var user = await chromium.NewUserAsync();
        var page = await user.NewPageAsync();
        await page.GotoAsync(server.Address.ToString());
        await page.EvaluateAsync("() => navigator.serviceWorker.register('worker.js').then(() => navigator.serviceWorker.ready)");
        await page.ReloadAsync();

        answer = "second";
        await page.ReloadAsync();
        Assert.Equal("second", await page.TextContentAsync("body"));

        answer = failure;
        await page.ReloadAsync();
        Assert.Equal("second", await page.TextContentAsync("body"));
    }
}
