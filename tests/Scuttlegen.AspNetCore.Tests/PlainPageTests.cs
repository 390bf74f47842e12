using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>The example "Server-sent events" of docs/how-to/web-api.md.</summary>
public sealed class PlainPageTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_page_gets_each_new_state_until_the_server_stops()
    {
        var server = await NotesServer.StartAsync(Map);
        using var http = new HttpClient { BaseAddress = server.Address };
        await using var stream = await http.GetStreamAsync(new Uri("/notes", UriKind.Relative), Cancel);
        await using var events = SseParser.Create(stream).EnumerateAsync(Cancel).GetAsyncEnumerator(Cancel);
        Assert.True(await events.MoveNextAsync());
        Assert.Equal("""{"texts":[]}""", events.Current.Data);

        using var answer = await http.PostAsJsonAsync(new Uri("/notes", UriKind.Relative), new NoteWritten("hello"), Cancel);
        answer.EnsureSuccessStatusCode();
        Assert.True(await events.MoveNextAsync());
        Assert.Equal("""{"texts":["hello"]}""", events.Current.Data);

        await server.DisposeAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(20), Cancel);
        Assert.False(await events.MoveNextAsync());
    }

    private static void Map(WebApplication app)
    {
        app.MapGet("/notes", (NotesStore store) => TypedResults.ServerSentEvents(WatchAsync(store, app.Lifetime)));
        app.MapPost("/notes", async (NoteWritten action, NotesStore store) => { await store.DispatchAsync(action); });
    }

    private static async IAsyncEnumerable<Notes> WatchAsync(
        NotesStore store, IHostApplicationLifetime lifetime, [EnumeratorCancellation] CancellationToken cancel = default)
    {
        // Holds at most one signal, so a slow page skips states instead of falling behind.
        var changes = Channel.CreateBounded<bool>(1);
        using var subscription = store.Subscribe(_ => changes.Writer.TryWrite(true));
        using var stopping = lifetime.ApplicationStopping.Register(() => changes.Writer.TryComplete());
        do yield return store.State;
        while (await changes.Reader.WaitToReadAsync(cancel) && changes.Reader.TryRead(out _));
    }
}
