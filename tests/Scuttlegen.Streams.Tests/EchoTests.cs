using System.Text;
using Scuttlegen.Wire;

namespace Scuttlegen.Streams.Tests;

/// <summary>New batches are relayed, but not over the connection that has brought them.</summary>
public class EchoTests
{
    [Fact]
    public async Task Only_the_same_live_batches_are_left_out_and_only_for_their_sender()
    {
        await using var middle = await Peer.CreateAsync();
        await using var author = await Peer.CreateAsync();
        await using var reader = await Peer.CreateAsync();
        await Peer.ConnectAsync(middle, author);
        await Peer.ConnectAsync(middle, reader);
        await BroadcastAsync(author, MessageType.Live, "new");
        await BroadcastAsync(author, MessageType.Heartbeat, "digest");
        await middle.Probe.UntilAsync(static probe => probe.Frames.Count == 2);

        string[] sent =
        [
            await BroadcastAsync(middle, MessageType.Live, "new"),
            await BroadcastAsync(middle, MessageType.Heartbeat, "digest"),
            await BroadcastAsync(middle, MessageType.Live, "other"),
        ];

        await reader.HearsAsync(sent);
        await author.Probe.UntilAsync(probe => probe.Frames.Contains(sent[^1]));
        Assert.Equal(sent[1..], author.Probe.Frames);
    }

    [Fact]
    public async Task A_store_does_not_send_updates_back()
    {
        const int updates = 40;
        await using var author = await Node.OpenAsync(gossip: Node.Quiet);
        await using var reader = await Node.OpenAsync(gossip: Node.Quiet);
        var (_, ofReader) = Peer.Connect(author.Transport, reader.Transport);
        await author.HasPeersAsync(1);
        for (var i = 1; i <= updates; i++)
        {
            author.Store.Dispatch(new Added(i));
            await Node.AgreeAsync([author, reader], i);
        }

        // The reader has sent only some heartbeats, greetings and pulls.
        Assert.InRange(ofReader.GetStatistics().FramesSent, 1, updates / 2);
    }

    /// <returns>The frame, as a probe shows it.</returns>
    private static async Task<string> BroadcastAsync(Peer sender, uint type, string message)
    {
        var writer = new CborWriter(new byte[256]);
        Frame.WriteHead(ref writer, Peer.Store, sender.Self, type);
        writer.WriteString(message);
        var frame = writer.Written.ToArray();
        await sender.Link.BroadcastAsync(frame, TestContext.Current.CancellationToken);
        return Encoding.UTF8.GetString(frame);
    }
}
