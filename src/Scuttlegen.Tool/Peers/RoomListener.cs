using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using Scuttlegen.Nats;
using Scuttlegen.Tool.Logs;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Peers;

/// <summary>Finds the peers of a room on NATS by their heartbeats. Sends nothing.</summary>
internal sealed class RoomListener : ITransportReceiver
{
    private readonly ConcurrentDictionary<Source, HeartbeatMessage> _heard = new();
    private readonly HeartbeatPace _pace = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private volatile bool _isConnected;
    private volatile string? _failure, _lastAttempt;

    /// <summary>Ends early only if <paramref name="wanted"/> is the full source of a peer, because names need not be unique.</summary>
    /// <exception cref="IOException">The server cannot be reached, or refuses the user.</exception>
    public static async Task<List<NatsPeer>> ListenAsync(
        NatsTransportOptions options, StoreSettings settings, string? wanted, CancellationToken cancellationToken)
    {
        if (settings.NatsWait < 1 || settings.NatsTimeout < 1)
            throw new UsageException("--nats-wait and --nats-timeout take a number of seconds from 1 on.");
        var (room, self) = (new RoomListener(), new Source(RandomNumberGenerator.GetBytes(Source.Size)));
        var transport = new NatsTransport(options);
        await using var _ = transport.ConfigureAwait(false);
        var link = await transport.JoinAsync(settings.RequireStoreId(), self, room, cancellationToken).ConfigureAwait(false);
        await using var __ = link.ConfigureAwait(false);
        await WaitAsync(seconds => room._isConnected || seconds > settings.NatsTimeout).ConfigureAwait(false);
        if (!room._isConnected) throw new IOException(room._lastAttempt ?? $"NATS at {NatsPeer.Describe(options)} does not answer.");
        await WaitAsync(seconds => seconds > (settings.NatsWait ?? room._pace.SecondsToListen)
            || (Source.TryParse(wanted, null, out var source) && room._heard.ContainsKey(source))).ConfigureAwait(false);
        return
        [
            .. room._heard.Select(peer => new NatsPeer(options, peer.Key, peer.Value, TimeSpan.FromSeconds(settings.NatsTimeout)))
                .OrderBy(static peer => peer.Address, StringComparer.Ordinal),
        ];

        async Task WaitAsync(Func<double, bool> isDone)
        {
            for (var waited = Stopwatch.StartNew(); room._failure is null && !isDone(waited.Elapsed.TotalSeconds);)
                await Task.Delay(20, cancellationToken).ConfigureAwait(false);
            if (room._failure is { } failure) throw new IOException(failure);
        }
    }

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        if (FrameHead.TryRead(frame) is not { Type: MessageType.Heartbeat } head) return;
        try
        {
            var reader = new CborReader(frame[head.Length..]);
            var heartbeat = HeartbeatMessage.Read(ref reader);
            _heard[head.Sender] = heartbeat;
            _pace.Note(head.Sender, heartbeat.Intervals, _clock.Elapsed.TotalSeconds);
        }
        catch (WireFormatException)
        {
            // Peers ignore such a heartbeat, too.
        }
    }

    public void OnConnected() => _isConnected = true;

    public void OnDisconnected(string reason)
    {
        // The transport promises further attempts, but the command has ended when it prints this.
        _lastAttempt = reason.Split(" It is tried again")[0]
            .Replace("it is tried again and again", "see 'scuttlegen permissions --tool'", StringComparison.Ordinal);

        // Another attempt may reach a slow or starting server. But it mends neither a refusal nor the loss of heartbeats.
        var isRefused = reason.Contains(" refuses ", StringComparison.Ordinal) || reason.Contains(" certificate", StringComparison.Ordinal);
        if (isRefused || _isConnected) _failure = _lastAttempt;
    }

    public void OnFramesLost(string reason) => _failure = reason;
}
