using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>A server whose rooms have transports of their own.</summary>
public sealed class FindTransportTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_connection_reaches_only_the_room_that_its_address_names()
    {
        await using var kitchen = new StreamTransport();
        await using var garden = new StreamTransport();
        await using var kitchenStore = await OpenAsync("kitchen", o => o.UseTcp(kitchen));
        await using var gardenStore = await OpenAsync("garden", o => o.UseTcp(garden));
        var rooms = new GossipEndpointOptions
        {
            FindTransport = context => ValueTask.FromResult(context.GetRouteValue("room") is "kitchen" ? kitchen : (StreamTransport?)garden),
        };
        await using var server = await NotesServer.StartAsync(app => app.MapGossip("/gossip/{room}", rooms).AllowAnonymous());

        await using var peer = await OpenAsync("kitchen", o => o.UseTcp(dial: [$"{server.Gossip}/kitchen"]));
        peer.Dispatch(new NoteWritten("soup"));
        await Eventually.Holds(() => kitchenStore.State.Texts is ["soup"]);
        Assert.Single(kitchen.Connections);
        Assert.Empty(garden.Connections);
        Assert.Empty(server.Transport.Connections);
    }

    [Fact]
    public async Task An_address_without_a_transport_is_not_found()
    {
        await using var server = await NotesServer.StartAsync(static application => application.MapGossip(
            options: new GossipEndpointOptions { FindTransport = static _ => ValueTask.FromResult<StreamTransport?>(null) }).AllowAnonymous());
        using var socket = new ClientWebSocket();
        var refused = await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(server.Gossip, Cancel));
        Assert.Contains("404", refused.Message, StringComparison.Ordinal);
    }

    private static ValueTask<NotesStore> OpenAsync(string room, Func<StoreOptions, StoreOptions> connect) =>
        NotesStore.OpenAsync(o => connect(o with { Room = room }).AllowUnsigned().UseMemory(), Cancel);
}
