using System.Diagnostics;
using Scuttlegen.Crdt;
using Scuttlegen.Ed25519;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>
/// A device without a store, which leaves the processors to the host. It signs its keys, and reads their confirmations. For its heartbeats
/// and routine pulls it repeats those of the host, so it always seems to hold the same updates. It fetches no checkpoints.
/// </summary>
internal sealed class LightDevice(StoreId store, ISigner signer) : ITransportReceiver
{
    private const string Kind = nameof(KeyTyped);

    private static readonly KindCodec Codec = KindCodec.Of<KeyTyped>();

    private readonly Source _self = Source.NewIncarnation(signer.Peer);
    private readonly Signatures _signatures = new(store, signer);
    private readonly BatchBuilder _builder = new();
    private readonly TaskCompletionSource _heard = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ulong _session = (ulong)Random.Shared.NextInt64();
    private volatile ITransportLink? _link;
    private volatile string? _failure;
    private volatile uint _typed, _ownConfirmed;
    private volatile int _confirmed;
    private ReplicatedText _text = ReplicatedText.Empty;
    private Action<long>? _observers;
    private byte[]? _sessionSignature;
    private ChainHash _chain;
    private ulong _time, _hostTime, _hostToken;
    private int _silentIntervals;

    public static async Task<Client> ConnectAsync(string address, string room)
    {
        var signer = new StoreOptions().UseEd25519(Ed25519Key.Create()).SignerFactory!(new StoreOptions());
        var (transport, genesis) = await RoomEntry.EnterAsync(new Uri(address), room, signer);
        var store = StoreId.Create(nameof(HostedNoteStore), room, genesis);
        var device = new LightDevice(store, signer);
        device._chain = ChainHash.StartOf(store, device._self);
        device._link = await transport.JoinAsync(store, device._self, device);
        await device._heard.Task.WaitAsync(TimeSpan.FromMinutes(1));
        return new(device.Type, device.CountKeys, observer => device._observers += observer, transport.DisposeAsync);
    }

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        try
        {
            if (_link is not null) Read(frame);
        }
        catch (Exception failure)
        {
            // The transport would only log it.
            _failure = failure.ToString();
        }
    }

    public void OnConnected()
    {
    }

    public void OnDisconnected(string reason) => _failure ??= _heard.Task.IsCompleted ? reason : null;

    public void OnFramesLost(string reason) => _failure = reason;

    private void Read(ReadOnlySpan<byte> frame)
    {
        var reader = new CborReader(frame);
        reader.ReadArrayHeader();
        reader.SkipValues(2);
        var host = reader.ReadSource();
        switch (reader.ReadUInt32())
        {
            case MessageType.Live:
                foreach (var section in LiveMessage.Read(ref reader).Where(section => section.Source == host))
                    Array.ForEach(section.Batches, batch => ReadConfirmations(batch, host));
                break;
            case MessageType.Heartbeat:
                Answer(HeartbeatMessage.Read(ref reader));
                break;
            case MessageType.Greeting when GreetingMessage.Read(ref reader) is { Asks: true } greeting:
                Send(new GreetingMessage(_session, _hostToken = greeting.Token, Asks: false).ToFrame(store, _self));
                break;
            case MessageType.Pull:
                var pull = PullMessage.Read(ref reader);
                Send(ReplyMessage.ToFrame(store, _self, pull.Request, more: false, sections: []));
                Send((pull with { Token = _hostToken }).ToFrame(store, _self));
                break;
        }
    }

    private int CountKeys() => _failure is { } failure ? throw new IOException(failure) : _confirmed;

    private void Type(double share)
    {
        var key = new KeyTyped(_text.PrepareInsert((int)(_text.Length * share), "x"), Stopwatch.GetTimestamp());
        _text = _text.Apply(key.Edit, new Dot(_self, ++_typed, 0));
        var writer = new CborWriter(stackalloc byte[256]);
        Codec.Write(ref writer, key);
        _time = Math.Max(_time, Volatile.Read(ref _hostTime)) + 1;
        _builder.TryAdd(Kind, _time, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), writer.Written);
        var (batch, before) = (_builder.Seal(_typed), _chain.Prefix);
        _chain = _chain.Next(batch.HeaderBytes, batch.BodyBytes);
        Send(LiveMessage.ToFrame(store, _self, new BatchSection(_self, before, [_signatures.Sign(_self, batch, _chain)])));
    }

    private void ReadConfirmations(Batch batch, Source host)
    {
        Volatile.Write(ref _hostTime, batch.Header.LastTime);
        for (var updates = batch.Updates(); updates.MoveNext();)
        {
            if (updates.Kinds[updates.Kind] != Confirmation.Kind) continue;
            foreach (var decision in new Confirmation(updates.Payload, host, updates.WallClock).ReadDecisions())
            {
                if (decision.Cause is { } cause) _failure = $"The host has rejected an update: {cause}";
                if (decision.Kind != Kind) continue;
                var reader = new CborReader(decision.Payload.Span);
                _observers?.Invoke(((KeyTyped)Codec.Read(ref reader)).At);
                if (decision.Stamp.Source == _self) _ownConfirmed++;
                _confirmed++;
            }
        }
    }

    /// <summary>Like a store, it sends as few heartbeats as the host asks for, unless a key waits for its verdict.</summary>
    private void Answer(HeartbeatMessage heartbeat)
    {
        if (--_silentIntervals > 0 && _ownConfirmed == _typed) return;
        var asked = heartbeat.AskedIntervals!.Value;
        _silentIntervals = (int)Math.Ceiling(asked * (0.5 + Random.Shared.NextDouble()));
        var own = heartbeat with
        {
            Session = _session,
            Signature = _sessionSignature ??= _signatures.SignSession(_self, _session),
            Intervals = asked,
            AskedIntervals = null,
            Condition = null,
        };
        Send(own.ToFrame(store, _self));
        _heard.TrySetResult();
    }

    // A link of a StreamTransport never waits.
    private void Send(byte[] frame) => _link!.BroadcastAsync(frame).AsTask().GetAwaiter().GetResult();
}
