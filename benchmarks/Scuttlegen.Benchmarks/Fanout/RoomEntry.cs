using System.Threading.Channels;
using Scuttlegen.Rooms;
using Scuttlegen.Streams;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>Connects a <see cref="LightDevice"/> to a host, proves its key, and asks for a room.</summary>
internal sealed class RoomEntry : ITransportReceiver
{
    private readonly Channel<RoomMessage> _messages = Channel.CreateUnbounded<RoomMessage>();

    public static async Task<(StreamTransport Transport, Genesis Genesis)> EnterAsync(Uri host, string room, ISigner signer)
    {
        var user = Guid.NewGuid().ToString();
        var address = new WebSocketEndPoint(host) { AccessTokenProvider = _ => Task.FromResult<string?>(user) };
        var transport = new StreamTransport(new StreamTransportOptions { Dial = [address], Referrals = false });
        var entry = new RoomEntry();
        var link = await transport.JoinAsync(RoomMessage.Store, Source.NewIncarnation(signer.Peer), entry);
        var proof = new byte[PeerId.Size + signer.SignatureSize];
        signer.Peer.CopyTo(proof);
        signer.Sign(RoomMessage.ToSign((await entry.ReadAsync(RoomMessageType.Challenge)).Span, host.IdnHost), proof.AsSpan(PeerId.Size));
        new RoomMessage(RoomMessageType.Proof, Content: proof).SendOver(link);
        new RoomMessage(RoomMessageType.Open, room).SendOver(link);
        return (transport, Genesis.FromBytes((await entry.ReadAsync(RoomMessageType.Opened)).Span));
    }

    public void OnFrame(ReadOnlySpan<byte> frame) => _messages.Writer.TryWrite(RoomMessage.TryRead(frame).GetValueOrDefault());

    public void OnConnected()
    {
    }

    public void OnDisconnected(string reason) => _messages.Writer.TryComplete(new IOException(reason));

    public void OnFramesLost(string reason) => OnDisconnected(reason);

    private async Task<ReadOnlyMemory<byte>> ReadAsync(RoomMessageType expected)
    {
        var message = await _messages.Reader.ReadAsync();
        return message.Type == expected ? message.Content : throw new IOException($"The host has sent {message.Type}, not {expected}.");
    }
}
