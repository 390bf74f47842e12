using Microsoft.Extensions.Logging;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// One store's membership in a <see cref="NatsTransport"/>. Members that are written under the transport's lock say so. Sending takes no
/// lock.
/// </summary>
internal sealed class NatsLink : ITransportLink
{
    private static readonly TimeSpan LongestWaitForRoom = 2 * Silence.Longest;

    private readonly NatsTransport _transport;
    private readonly NatsSubjects _subjects;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _leaving = new();
    private readonly Lock _disposal = new();

    private volatile NatsSession? _session;
    private volatile NatsLink[] _siblings = [];
    private volatile string? _downReason;

    // Each refusal is a new object, so that a check notices those that came after it began.
    private volatile Refusal? _mute;
    private volatile Task _checkingMute = Task.CompletedTask;
    private volatile bool _disposed;
    private OutageReasons _reasons = new();
    private bool _tooLongTold;
    private Task? _disposing;

    public NatsLink(NatsTransport transport, string prefix, StoreId store, Source self, LinkInbox inbox, ILogger logger)
    {
        _transport = transport;
        _subjects = new NatsSubjects(prefix, store);
        _logger = logger;
        Store = store;
        Self = self;
        Inbox = inbox;
        Leaving = _leaving.Token;
    }

    public StoreId Store { get; }

    public Source Self { get; }

    public LinkInbox Inbox { get; }

    /// <summary>Cancelled when the link is disposed.</summary>
    public CancellationToken Leaving { get; }

    /// <summary>The subjects this link listens to.</summary>
    public IEnumerable<string> ListensTo => [_subjects.All, _subjects.To(Self)];

    public NatsSubjects Subjects => _subjects;

    /// <summary>Whether the server refuses broadcasts, so that this link only listens.</summary>
    public bool IsMute => _mute is not null;

    /// <summary>Written under the transport's lock: subscribes on the last connection.</summary>
    public LinkAccess? Access { get; set; }

    /// <summary>Written under the transport's lock: runs <see cref="Access"/>, and never throws.</summary>
    public Task Attaching { get; set; } = Task.CompletedTask;

    /// <summary>Written under the transport's lock: other links of the same store on the same connection.</summary>
    public NatsLink[] Siblings
    {
        set => _siblings = value;
    }

    public bool ReachesEveryPeer => true;

    public int MaxFrameBytes => _session?.MaxFrameBytes ?? NatsSession.DefaultMaxFrameBytes;

    public bool IsConnecting => Inbox.FirstAttempt.IsRunning;

    public Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default) =>
        Inbox.FirstAttempt.WaitAsync(isClosing, cancellationToken);

    /// <summary>Called under the transport's lock.</summary>
    public void GoUp(NatsSession session)
    {
        if (_disposed || _session == session) return;
        _session = session;
        _downReason = null;
        _mute = null;
        _tooLongTold = false;
        _reasons = new OutageReasons();
        Inbox.AddConnected();
    }

    /// <summary>
    /// Called under the transport's lock when the server refuses what this link broadcasts. The link goes on listening, and
    /// <see cref="FlushAsync"/> throws until the server accepts a broadcast.
    /// </summary>
    public void GoMute(string reason) => _mute = new Refusal(reason);

    /// <summary>Called under the transport's lock.</summary>
    public void GoDown(string reason)
    {
        _session = null;
        _downReason = reason;
        if (!_disposed && _reasons.Add(reason)) Inbox.AddDisconnected(reason);
    }

    public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (cancellationToken.IsCancellationRequested) return ValueTask.FromCanceled(cancellationToken);
        if (_session is not { IsOpen: true, IsSilent: false } session || IsTooLong(frame, session)) return default;

        // The server does not return a connection's own frames, so other links on the same connection get them here.
        foreach (var sibling in _siblings) sibling.Take(frame.Span);
        if (_mute is { } mute && _checkingMute.IsCompleted) return BroadcastWhileMuteAsync(session, mute, frame, cancellationToken);
        return PublishAsync(session, _subjects.All, frame, cancellationToken);
    }

    public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (cancellationToken.IsCancellationRequested) return ValueTask.FromCanceled(cancellationToken);
        if (_session is not { IsOpen: true, IsSilent: false } session || IsTooLong(frame, session)) return default;

        foreach (var sibling in _siblings)
        {
            if (sibling.Self != peer) continue;
            sibling.Take(frame.Span);
            return default;
        }

        return PublishAsync(session, _subjects.To(peer), frame, cancellationToken);
    }

    public async ValueTask FlushAsync(CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        cancellationToken.ThrowIfCancellationRequested();
        if (_session is not { IsOpen: true } session) throw Unavailable(null);
        if (session.IsSilent)
        {
            throw new TransportUnavailableException(
                $"The NATS server at {session.Server.Uri.Host}:{session.Server.Uri.Port} has answered nothing for "
                    + $"{Silence.Longest.TotalSeconds} seconds. Frames are dropped until it does.");
        }
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, session.ClosedToken);
        try
        {
            await session.PingAsync(either.Token).ConfigureAwait(false);
            await _checkingMute.WaitAsync(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            throw new OperationCanceledException(cancellationToken);
        }
        catch (Exception exception)
        {
            throw Unavailable(exception);
        }

        if (_mute is { } mute) throw new TransportUnavailableException(mute.Reason);
    }

    public ValueTask DisposeAsync()
    {
        lock (_disposal)
        {
            _disposed = true;
            return new ValueTask(_disposing ??= LeaveAsync());
        }
    }

    private async Task LeaveAsync()
    {
        // Before anything is awaited, so that a receiver that disposes its own link is recognised by its thread.
        var inbox = Inbox.DisposeAsync().ConfigureAwait(false);
        await _leaving.CancelAsync().ConfigureAwait(false);
        await inbox;
        await _transport.LeaveAsync(this).ConfigureAwait(false);
        _session = null;
    }

    private async ValueTask BroadcastWhileMuteAsync(
        NatsSession session, Refusal mute, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        await PublishAsync(session, _subjects.All, frame, cancellationToken).ConfigureAwait(false);
        _checkingMute = CheckAsync();

        async Task CheckAsync()
        {
            var ping = session.PingAsync(session.ClosedToken);
            await ping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (ping.IsCompletedSuccessfully) Interlocked.CompareExchange(ref _mute, null, mute);
        }
    }

    private TransportUnavailableException Unavailable(Exception? cause) => new(_downReason ?? _transport.NoConnection, cause);

    private void Take(ReadOnlySpan<byte> frame)
    {
        if (_session is not null) Inbox.AddFrame(frame);
    }

    private bool IsTooLong(ReadOnlyMemory<byte> frame, NatsSession session)
    {
        if (frame.Length <= session.MaxFrameBytes) return false;

        // The limit may be lower since a reconnect that the caller has not noticed. The frame is lost, as any frame may be.
        TellTooLong(
            $"A frame of {frame.Length} bytes was dropped: the NATS server carries at most {session.MaxFrameBytes} (its max_payload)");
        return true;
    }

    /// <summary>Logs the error once for each connection, because gossip sends such frames again and again.</summary>
    private void TellTooLong(string reason)
    {
        if (!Interlocked.Exchange(ref _tooLongTold, true)) _logger.FrameTooLong(reason);
    }

    private ValueTask PublishAsync(NatsSession session, string subject, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        if (cancellationToken.CanBeCanceled) return PublishCancelableAsync(session, subject, frame, cancellationToken);
        ValueTask publishing;
        try
        {
            // Cancelled with the session: if the connection broke right now, the client would otherwise wait for the next one.
            publishing = session.PublishAsync(subject, frame, session.ClosedToken);
            if (publishing.IsCompletedSuccessfully)
            {
                publishing.GetAwaiter().GetResult();
                return default;
            }
        }
        catch (Exception exception) when (IsLoss(exception))
        {
            return Lose(exception);
        }

        return AwaitAsync(publishing);
    }

    private async ValueTask AwaitAsync(ValueTask publishing)
    {
        try
        {
            await publishing.ConfigureAwait(false);
        }
        catch (Exception exception) when (IsLoss(exception))
        {
            await Lose(exception).ConfigureAwait(false);
        }
    }

    private async ValueTask PublishCancelableAsync(
        NatsSession session, string subject, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, session.ClosedToken);
        try
        {
            var publishing = session.PublishAsync(subject, frame, either.Token);
            if (!publishing.IsCompleted) either.CancelAfter(LongestWaitForRoom);
            await publishing.ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            throw new OperationCanceledException(cancellationToken);
        }
        catch (Exception exception) when (IsLoss(exception))
        {
            await Lose(exception).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Whether the client threw because the connection broke, was closed or takes nothing any more. The frame is lost then, and gossip
    /// repairs that.
    /// </summary>
    public static bool IsLoss(Exception exception) =>
        exception is NatsException or OperationCanceledException or ObjectDisposedException or InvalidOperationException or IOException;

    private ValueTask Lose(Exception exception)
    {
        if (exception is NatsPayloadTooLargeException) TellTooLong($"A frame was dropped: {exception.Message}");
        else _logger.FrameDropped(exception);
        return default;
    }

    private sealed record Refusal(string Reason);
}
