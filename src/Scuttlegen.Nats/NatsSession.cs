using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Security.Authentication;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats;

/// <summary>
/// One connection to NATS, until it first fails. The client could reconnect by itself. But then it would send frames and pings that were
/// written before the failure, make callers wait until it is connected, and hide why an attempt failed. So each session is used only once.
/// </summary>
internal sealed class NatsSession : IAsyncDisposable
{
    /// <summary>What NATS servers carry unless they are told otherwise.</summary>
    public const int DefaultMaxFrameBytes = 1024 * 1024;

    private static readonly TimeSpan DisposeTimeout = TimeSpan.FromSeconds(5);

    // A server that answers within this time is not asked on other connections.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    // All connected sessions of this process.
    private static readonly ConcurrentDictionary<NatsSession, ServerAddress> Connected = [];

    private readonly NatsConnection _connection;
    private readonly ClientLog _log;
    private readonly ILogger _logger;
    private readonly TaskCompletionSource<string> _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _closing = new();
    private readonly Silence _silence = new();
    private readonly Lock _gate = new();
    private readonly SemaphoreSlim _turn = new(1);

    // They must be held here, because the client only has weak references to them.
    private readonly List<Subscription> _subscriptions = [];
    private long _errors, _limitErrors;
    private Task _connecting = Task.CompletedTask;
    private volatile ServerError? _serverError;

    // The server's permission errors, each with the ErrorCount of its last occurrence.
    private readonly ConcurrentDictionary<ServerError, long> _refusals = [];
    private volatile bool _disposing;

    /// <summary>Creates a session, which <see cref="ConnectAsync"/> connects.</summary>
    /// <param name="client">The client's options, for <paramref name="server"/> alone.</param>
    /// <param name="server">Where to connect to.</param>
    /// <param name="logger">Where to log.</param>
    /// <param name="limit">Limits the wait for credentials.</param>
    public NatsSession(NatsOpts client, ServerAddress server, ILogger logger, CallbackLimit limit)
    {
        Server = server;
        _logger = logger;
        ClosedToken = _closing.Token;
        _log = new ClientLog(client.LoggerFactory, NoteError, ClosedToken);
        _connection = new NatsConnection(client with { LoggerFactory = _log, AuthOpts = limit.Apply(client, ClosedToken) })
        {
            OnConnectingAsync = AllowFirstConnection,
            OnSocketAvailableAsync = RefuseSocketWhenDisposedAsync,
        };
        _connection.ConnectionDisconnected += OnDisconnectedAsync;
        _connection.ServerError += OnServerErrorAsync;
    }

    /// <summary>Raised with each error that the server reports. A handler must not wait: the client reads nothing meanwhile.</summary>
    public event Action<ServerError>? ErrorReported;

    /// <summary>Completes when the connection is lost, with what ended it.</summary>
    public Task<string> Closed => _closed.Task;

    /// <summary>Cancelled when the connection is lost or given up.</summary>
    public CancellationToken ClosedToken { get; }

    /// <summary>Whether a frame would be sent now, and not over a later connection.</summary>
    public bool IsOpen => _connection.ConnectionState == NatsConnectionState.Open && !ClosedToken.IsCancellationRequested;

    /// <summary>
    /// Whether the server has taken and answered nothing for long, although the connection is open. Whoever reads this makes the session
    /// ask the server again.
    /// </summary>
    public bool IsSilent
    {
        get
        {
            if (!_silence.IsLong) return false;
            if (_silence.IsUnheard) _ = ListenAsync(since: null);
            return true;
        }
    }

    /// <summary>The longest frame that the server takes together with what the client adds to it.</summary>
    public int MaxFrameBytes =>
        Math.Min(_connection.ServerInfo?.MaxPayload ?? DefaultMaxFrameBytes, _connection.Opts.MaxPayloadHardCap) - FrameSerializer.Overhead;

    /// <summary>Whatever JetStream is asked over this connection.</summary>
    /// <param name="domain">The domain of JetStream; <see langword="null"/> for that of the server.</param>
    /// <param name="timeout">How long to wait for an answer.</param>
    public NatsJSContext GetJetStream(string? domain, TimeSpan timeout) =>
        new(_connection, new NatsJSOpts(_connection.Opts, domain: domain, requestTimeout: timeout));

    /// <summary>The beginning of the subjects at which this connection gets answers.</summary>
    public string InboxPrefix => _connection.Opts.InboxPrefix;

    /// <summary>Whether the server has refused a subscription as one too many. It does not say which.</summary>
    public bool HasReachedLimit => Interlocked.Read(ref _limitErrors) > 0;

    /// <summary>How many errors the server has reported.</summary>
    public long ErrorCount => Interlocked.Read(ref _errors);

    /// <summary>Where it connects to.</summary>
    public ServerAddress Server { get; }

    /// <summary>The server's own name for itself.</summary>
    public string ServerName => _connection.ServerInfo is { } info ? $"{info.Name} (NATS {info.Version})" : "unknown";

    /// <summary>Servers of the same cluster, as <c>host:port</c>: the server tells whenever one comes or goes.</summary>
    public IReadOnlyList<string> ClusterAddresses => _connection.ServerInfo?.ClientConnectUrls ?? [];

    /// <summary>Connects and authenticates.</summary>
    /// <exception cref="IOException">It failed; the message says why, without a final period.</exception>
    public async Task ConnectAsync(CancellationToken cancellationToken)
    {
        _connecting = _connection.ConnectAsync().AsTask();
        try
        {
            await _connecting.WaitAsync(cancellationToken).ConfigureAwait(false);
            Connected[this] = Server;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException(DescribeFailure(exception), exception);
        }
    }

    /// <summary>Subscribes, in place of earlier subscriptions of this inbox to these subjects, and waits for the server.</summary>
    /// <returns><see langword="false"/> if the server has reported its limit meanwhile. The subscriptions are then ended.</returns>
    public async Task<bool> TrySubscribeAsync(string[] subjects, ISubscriber inbox, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(_connection.Opts.CommandTimeout);
        await UnsubscribeAsync(IsOfThese).ConfigureAwait(false);
        var before = Interlocked.Read(ref _limitErrors);
        foreach (var subject in subjects)
        {
            var subscription = inbox.Subscribe(_connection, subject);
            lock (_gate) _subscriptions.Add(new Subscription(inbox, subscription));
            await _connection.AddSubAsync(subscription, limit.Token).ConfigureAwait(false);
        }

        await PingAsync(limit.Token).ConfigureAwait(false);
        if (Interlocked.Read(ref _limitErrors) == before) return true;
        await UnsubscribeAsync(IsOfThese).ConfigureAwait(false);
        return false;

        bool IsOfThese(Subscription subscription) => subscription.Inbox == inbox && subjects.Contains(subscription.OfClient.Subject);
    }

    /// <summary>Lets one subscriber at a time subscribe, because the server does not say whose subscription exceeds its limit.</summary>
    public async Task InTurnAsync(Func<Task> subscribe, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await subscribe().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Finds an error about a missing permission.</summary>
    /// <remarks>Only errors since that <see cref="ErrorCount"/> count, because a permission may be back.</remarks>
    public ServerError? FindRefusal(long since, Func<ServerError, bool> fits) =>
        _refusals.Where(refusal => refusal.Value >= since).Select(static refusal => refusal.Key).FirstOrDefault(fits);

    /// <summary>Whether an error refuses the subscription to this connection's answers.</summary>
    public bool RefusesInbox(ServerError error) =>
        error.Kind == ServerErrorKind.SubscriptionRefused && error.Subject.StartsWith($"{InboxPrefix}.", StringComparison.Ordinal);

    /// <summary>Ends every subscription that fills <paramref name="inbox"/>.</summary>
    public Task UnsubscribeAsync(ISubscriber inbox) => UnsubscribeAsync(subscription => subscription.Inbox == inbox);

    private async Task UnsubscribeAsync(Func<Subscription, bool> which)
    {
        Subscription[] subscriptions;
        lock (_gate)
        {
            subscriptions = [.. _subscriptions.Where(which)];
            _subscriptions.RemoveAll(subscriptions.Contains);
        }

        await Task.WhenAll(subscriptions.Select(UnsubscribeAsync)).ConfigureAwait(false);
    }

    private async Task UnsubscribeAsync(Subscription subscription)
    {
        try
        {
            await subscription.OfClient.DisposeAsync().ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            // The connection is gone, and the server has forgotten the subscription with it.
            _logger.UnsubscribingFailed(exception, subscription.OfClient.Subject);
        }
    }

    /// <summary>Publishes, or waits for room in the client's bounded buffer. The frame is copied before it returns.</summary>
    public ValueTask PublishAsync(string subject, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
    {
        var publishing = _connection.PublishAsync(
            subject, frame, serializer: FrameSerializer.Instance, cancellationToken: cancellationToken);
        return publishing.IsCompleted ? publishing : _silence.WaitAsync(publishing);
    }

    /// <summary>Publishes a message that may have headers.</summary>
    public ValueTask PublishAsync(string subject, byte[] body, NatsHeaders? headers, CancellationToken cancellationToken) =>
        _connection.PublishAsync(
            subject, body, headers, serializer: NatsRawSerializer<byte[]>.Default, cancellationToken: cancellationToken);

    /// <summary>
    /// Completes when the server has taken everything that was written before, and its errors about that have been reported. If the server
    /// does not answer soon, it is asked on all other connections of this process, too. So these learn at the same time that it hangs.
    /// Otherwise stores that are closed one after the other would each wait for it.
    /// </summary>
    public async Task PingAsync(CancellationToken cancellationToken)
    {
        var answer = AskAsync(since: null, cancellationToken);
        await answer.WaitAsync(Patience, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted)
        {
            foreach (var (session, server) in Connected)
            {
                if (server.Uri.Authority == Server.Uri.Authority && session._silence.IsUnheard) _ = session.ListenAsync(_silence.Since);
            }
        }

        await answer.ConfigureAwait(false);
    }

    /// <summary>Declares the connection lost.</summary>
    public void Close(string reason)
    {
        if (!_closed.TrySetResult(reason)) return;
        _closing.Cancel();
    }

    /// <summary>Closes the socket; completes within seconds, whatever the server does.</summary>
    public async ValueTask DisposeAsync()
    {
        _disposing = true;
        Connected.TryRemove(this, out _);
        Close("it was closed here");

        // A client that is disposed first writes an UNSUB for each subscription. If a hung server leaves no room for that, it fails before
        // it has stopped its own tasks. So the subscriptions are ended here, without waiting for them: each ends within the client's
        // CommandTimeout, and none throws.
        _ = UnsubscribeAsync(static _ => true);

        try
        {
            await _connection.DisposeAsync().AsTask().WaitAsync(DisposeTimeout).ConfigureAwait(false);
            await _connecting.WaitAsync(DisposeTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        catch (Exception exception)
        {
            _logger.ClosingFailed(exception);
        }
    }

    private async Task AskAsync(long? since, CancellationToken cancellationToken) =>
        await _silence.WaitAsync(new ValueTask(_connection.PingAsync(cancellationToken).AsTask()), since).ConfigureAwait(false);

    /// <summary>Asks the server, so that it is known when it answers again.</summary>
    /// <param name="since">Since when it has been silent on another connection, if that is known.</param>
    private async Task ListenAsync(long? since)
    {
        try
        {
            await AskAsync(since, ClosedToken).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            _logger.ServerSilent(exception, Server);
        }
    }

    private string DescribeFailure(Exception exception)
    {
        // The client's own exception names the addresses only; the causes are in its log.
        IEnumerable<Exception> causes = exception.InnerException is null && _log.Failures is { Count: > 0 } failures
            ? failures
            : [exception];
        var described = string.Join("; ", causes.Select(DescribeCause).Distinct());

        // When the server refuses a certificate, it sends an alert or closes the socket, depending on platform and timing. But it is known
        // that it asked for one.
        var isPeerRefused = _connection.ServerInfo is { TlsVerify: true }
            && !causes.Any(IsOwnRefusal)
            && !causes.Any(static cause => cause.GetBaseException() is NatsServerException);
        return isPeerRefused
            ? $"{described}. The server asks for a certificate, and was shown "
                + NatsCredentials.DescribeCertificate(_connection.Opts.TlsOpts)
            : described;
    }

    /// <summary>Whether this peer refused the server's certificate. Then the server has not refused this peer's.</summary>
    private static bool IsOwnRefusal(Exception exception) => exception.GetBaseException() is AuthenticationException;

    private string DescribeCause(Exception exception)
    {
        var cause = exception.GetBaseException();
        return cause switch
        {
            NatsServerException { IsAuthError: true } server =>
                $"the server refuses {NatsCredentials.Describe(_connection.Opts)}: {ServerError.Parse(server.Error)}",
            NatsServerException server => $"the server says {ServerError.Parse(server.Error)}",
            AuthenticationException =>
                "the server's certificate is not trusted, "
                    + $"{NatsCredentials.DescribeTrust(_connection.Opts.TlsOpts, Server.CertificateName)}: "
                    + $"{cause.Message.Trim().TrimEnd('.')}",
            TimeoutException => $"no answer within {_connection.Opts.ConnectTimeout.TotalSeconds:0.###} seconds",
            SocketException { SocketErrorCode: SocketError.TimedOut } =>
                $"no answer within {_connection.Opts.ConnectTimeout.TotalSeconds:0.###} seconds",
            SocketException { SocketErrorCode: SocketError.ConnectionRefused } =>
                $"{cause.Message.Trim().TrimEnd('.')}. Start nats-server, or correct the address",
            _ => cause.Message.Trim().TrimEnd('.'),
        };
    }

    private ValueTask<(string Host, int Port)> AllowFirstConnection((string Host, int Port) target) =>
        _connection.ConnectionState == NatsConnectionState.Connecting && !_disposing
            ? ValueTask.FromResult(target)
            : ValueTask.FromException<(string, int)>(
                new OperationCanceledException("This session is over; the transport makes the next one."));

    private async ValueTask<INatsSocketConnection> RefuseSocketWhenDisposedAsync(INatsSocketConnection socket)
    {
        // The client would go on to use a socket that opened while it was being disposed.
        if (!_disposing) return socket;
        await socket.DisposeAsync().ConfigureAwait(false);
        throw new OperationCanceledException("This session is over.");
    }

    private ValueTask OnDisconnectedAsync(object? sender, NatsEventArgs args)
    {
        Close(_serverError is { } error ? $"the server says {error}" : "the connection was closed");
        return default;
    }

    private ValueTask OnServerErrorAsync(object? sender, NatsServerErrorEventArgs args)
    {
        // An application may use a newer client, which logs in other words. Its errors then arrive late, but are not lost.
        if (!_log.HasServerErrors) NoteError(ServerError.Parse(args.Error));
        return default;
    }

    private void NoteError(ServerError error)
    {
        if (error.Kind == ServerErrorKind.TooManySubscriptions) Interlocked.Increment(ref _limitErrors);
        if (!error.IsRefusal) _serverError = error;
        else if (_refusals.Count < 100 || _refusals.ContainsKey(error)) _refusals[error] = ErrorCount;
        Interlocked.Increment(ref _errors);
        ErrorReported?.Invoke(error);
    }

    private sealed record Subscription(ISubscriber Inbox, NatsSubBase OfClient);
}
