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

    [Theory]
    [InlineData(Board)]
    [InlineData(Chat)]
    public async Task An_error_of_the_application_is_shown_and_a_slow_page_is_kept_for_the_next_visit(string worker)
    {
        var (text, status, delay) = ("first", 200, Task.CompletedTask);
        await using var server = await StubServer.StartAsync(async context =>
        {
            await (context.Request.Path == "/" ? delay : Task.CompletedTask);
            var result = context.Request.Path == "/worker.js"
                ? Results.File(Chromium.InRepository(worker), "text/javascript")
                : Results.Text(text, "text/html", statusCode: status);
            await result.ExecuteAsync(context);
        });
        await using var user = await chromium.NewUserAsync();
        var page = await user.NewPageAsync();
        await page.GotoAsync(server.Address.ToString());
        await page.EvaluateAsync("() => navigator.serviceWorker.register('worker.js').then(() => navigator.serviceWorker.ready)");
        await page.ReloadAsync();

        (text, status) = ("broken", 500);
        await page.ReloadAsync();
        Assert.Equal("broken", await page.TextContentAsync("body"));

        var slow = new TaskCompletionSource();
        (text, status, delay) = ("second", 200, slow.Task);
        await page.ReloadAsync();
        Assert.Equal("first", await page.TextContentAsync("body"));
        slow.SetResult();
        await page.EvaluateAsync("async () => { while (await (await caches.match('/')).text() !== 'second'); }")
            .WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
    }
}
