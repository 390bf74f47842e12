using System.Net;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.Desktop.Tests;

/// <summary>What an application does when the system suspends and resumes it.</summary>
public sealed class ResumeTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_resumed_application_connects_again_at_once()
    {
        await using var server = new StreamTransport(new StreamTransportOptions { Listen = new IPEndPoint(IPAddress.Loopback, 0) });
        await using var home = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseMemory().UseTcp(server), Cancel);
        await using var tcp = new StreamTransport(new StreamTransportOptions { Dial = [server.ListensOn!] });
        await using var phone = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseMemory().UseTcp(tcp), Cancel);

        // The system is about to suspend the application.
        await Eventually.Holds(() => phone.Peers.Length == 1);
        phone.Dispatch(new CardAdded("written in a hurry"));
        await phone.FlushAsync(Cancel);
        await Eventually.Holds(() => home.State.Cards.Count == 1);

        // The application is resumed. It cannot know whether the connection is still alive.
        var before = Assert.Single(tcp.Connections);
        foreach (var connection in tcp.Connections) await connection.DisposeAsync();
        home.Dispatch(new CardAdded("missed"));
        await Eventually.Holds(() => phone.State.Cards.Count == 2);
        Assert.NotSame(before, Assert.Single(tcp.Connections));
    }
}
