using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Scuttlegen.Extensions;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>The recipe under "Several instances" in docs/how-to/web-api.md.</summary>
public sealed class ReadYourWriteTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_answered_write_can_be_read_at_another_instance_after_an_outage(bool isWriterOffline)
    {
        var network = new InMemoryNetwork();
        var (ofWriter, ofReader) = (network.Connect(), network.Connect());
        await using var keeper = await NotesStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        await using var writer = await StartAsync(ofWriter);
        await using var reader = await StartAsync(ofReader);
        using var http = new HttpClient { Timeout = Eventually.Patience };
        (isWriterOffline ? ofWriter : ofReader).Disconnect();

        var put = http.PutAsync(new Uri(writer.Address, "/notes/milk"), content: null, Cancel);
        await Eventually.Holds(() => writer.Store.State.Texts.Count == 1);
        if (isWriterOffline)
        {
            Assert.Equal(HttpStatusCode.NotFound, await GetAsync());
            Assert.False(put.IsCompleted);
            ofWriter.Reconnect();
        }

        using var written = await put;
        Assert.Equal(HttpStatusCode.OK, written.StatusCode);

        ofReader.Reconnect();
        Assert.Equal(HttpStatusCode.OK, await GetAsync());

        async Task<HttpStatusCode> GetAsync()
        {
            using var response = await http.GetAsync(new Uri(reader.Address, "/notes/milk"), Cancel);
            return response.StatusCode;
        }
    }

    private static Task<NotesServer> StartAsync(ITransport transport) => NotesServer.StartAsync(
        Map, configure: builder => builder.Services.RemoveAll<NotesStore>()
            .AddNotesStore(o => o.AllowUnsigned().UseMemory().UseTransport(transport)));

    private static void Map(WebApplication app)
    {
        app.MapPut("/notes/{text}", async (string text, NotesStore store, CancellationToken aborted) =>
        {
            await store.DispatchAsync(new NoteWritten(text), aborted);
            await store.Sync.WhenUpToDateAsync(aborted);    // until the note has left this instance
        });
        app.MapGet("/notes/{text}", async (string text, NotesStore store, CancellationToken aborted) =>
        {
            await store.Sync.WhenUpToDateAsync(aborted);
            return store.State.Texts.Contains(text) ? Results.Ok() : Results.NotFound();
        });
    }
}
