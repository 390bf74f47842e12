using System.Globalization;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// Carries frames between peers over NATS: one connection for any number of stores and rooms, made when the first store joins and made
/// again whenever it is lost, for ever. Broadcasts go to the subject <c>&lt;prefix&gt;.&lt;store id&gt;.all</c>, frames for one peer to
/// <c>&lt;prefix&gt;.&lt;store id&gt;.to.&lt;peer&gt;.&lt;incarnation&gt;</c>, ids as lower-case hexadecimal digits. The server keeps
/// nothing (no JetStream): peers that were away catch up by gossip. All members may be called from any thread.
/// </summary>
public sealed class NatsTransport : ITransport, IArchiveTransport
{
    private static readonly TimeSpan DisposeTimeout = TimeSpan.FromSeconds(10);

    private readonly NatsTransportOptions _options;
    private readonly NatsOpts _client;
    private readonly ServerList _servers;
    private readonly ILogger _logger;
    private readonly string _addresses;
    private readonly string _retry;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private readonly List<NatsLink> _links = [];
    private readonly HashSet<string> _reasonsLogged = [];
    private readonly FirstAttempt.Group _firstAttempts = new();
    private readonly CallbackLimit _callbackLimit;

    // All fields below are guarded by _gate.
    private Task? _run;
    private Task? _disposing;
    private NatsSession? _session;
    private TaskCompletionSource<NatsSession> _nextSession = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private string? _downReason;
    private long _errorsRepeated;

    // Set before the first connection, if the transport has an inbox for its one store.
    private string? _inboxPrefix;

    /// <summary>Creates a transport that connects when the first store joins.</summary>
    /// <param name="options">Where and how to connect. Default: a server on this machine.</param>
    /// <exception cref="ArgumentException">
    /// An option is invalid; <see cref="ArgumentException.ParamName"/> and the message name it.
    /// </exception>
    public NatsTransport(NatsTransportOptions? options = null)
        : this(options ?? new NatsTransportOptions(), TimeProvider.System)
    {
    }

    /// <summary>Creates a transport that measures its wait for credentials with another clock.</summary>
    internal NatsTransport(NatsTransportOptions options, TimeProvider callbackTime)
    {
        _options = options;
        _callbackLimit = new CallbackLimit(callbackTime, ReportSlowCallback);
        var client = _options.ToClientOptions();
        _client = client with { LoggerFactory = new RareLog(client.LoggerFactory) };
        _servers = new ServerList(_client);
        _logger = _options.LoggerFactory.CreateLogger<NatsTransport>();
        _addresses = NatsAddress.Describe(_client.Url);
        _retry = string.Create(
            CultureInfo.InvariantCulture,
            $"It is tried again and again, at first after {_options.ReconnectDelayMin.TotalSeconds:0.###} s, at last every "
                + $"{_options.ReconnectDelayMax.TotalSeconds:0.###} s.");
    }

    /// <summary>
    /// Whether only one store will join. The answers of JetStream then go to an inbox of that store, so that permissions can keep them
    /// from the peers of other rooms.
    /// </summary>
    internal bool ServesOneStore { get; init; }

    /// <summary>Whether the only store writes to the same log. It logs each disconnection there itself.</summary>
    internal bool SharesLogWithStore { get; init; }

    internal string SubjectPrefix => _options.SubjectPrefix;

    internal Backoff Backoff => new(_options.ReconnectDelayMin, _options.ReconnectDelayMax);

    /// <summary>The message while there is no connection and no reason is known.</summary>
    internal string NoConnection => $"There is no connection to NATS at {_addresses} at the moment. {_retry}";

    /// <inheritdoc/>
    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(receiver);
        if (cancellationToken.IsCancellationRequested) return ValueTask.FromCanceled<ITransportLink>(cancellationToken);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposing is not null, this);
            using var clean = CleanContext.ForNewWork();
            var inbox = new LinkInbox(receiver, _options.ReceiveBufferBytes, new FirstAttempt(_firstAttempts), _logger);
            var link = new NatsLink(this, _options.SubjectPrefix, store, self, inbox, _logger);
            _links.Add(link);
            IntroduceSiblings(store);
            if (_session is { } session) link.Attaching = AttachAsync(link, session);
            else if (_downReason is { } reason) link.GoDown(reason);
            if (ServesOneStore && _client.InboxPrefix == NatsOpts.Default.InboxPrefix)
                _inboxPrefix ??= new ArchiveSubjects(_options.SubjectPrefix, store).Inbox;
            _run ??= Task.Run(RunAsync, CancellationToken.None);
            return ValueTask.FromResult<ITransportLink>(link);
        }
    }

    /// <summary>
    /// Leaves all stores and closes the connection, within seconds whatever the server does. Frames on their way out may be lost:
    /// call <see cref="ITransportLink.FlushAsync"/> before, if they matter.
    /// </summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate) return new ValueTask(_disposing ??= Task.Run(CloseAsync));
    }

    /// <inheritdoc/>
    public IArchive? OpenArchive(StoreId store) =>
        _options.Archive?.Open(this, _options.SubjectPrefix, store, _addresses);

    /// <summary>Waits for a connection.</summary>
    /// <exception cref="IOException">There was none within the given time. The message says why.</exception>
    internal async ValueTask<NatsSession> GetSessionAsync(TimeSpan longest, CancellationToken cancellationToken)
    {
        Task<NatsSession> next;
        lock (_gate) next = _nextSession.Task;
        try
        {
            return await next.WaitAsync(longest, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            lock (_gate) throw new IOException(_downReason ?? NoConnection);
        }
    }

    /// <summary>Renews the connection as soon as the server accepts a subscription to its inbox.</summary>
    internal void RetryInbox(NatsSession session)
    {
        lock (_gate)
        {
            if (_session == session) _links.FirstOrDefault()?.Access?.RefuseInbox();
        }
    }

    internal async Task LeaveAsync(NatsLink link)
    {
        Task attaching;
        NatsSession? session;
        lock (_gate)
        {
            if (!_links.Remove(link)) return;
            IntroduceSiblings(link.Store);
            attaching = link.Attaching;
            session = _session;
        }

        await attaching.ConfigureAwait(false);
        if (session is not null) await session.UnsubscribeAsync(link.Inbox).ConfigureAwait(false);
    }

    private async Task CloseAsync()
    {
        Task run;
        NatsLink[] links;
        lock (_gate)
        {
            run = _run ?? Task.CompletedTask;
            links = [.. _links];

            // The whole connection is closed, so links need not unsubscribe.
            _session = null;
        }

        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(links.Select(link => link.DisposeAsync().AsTask())).ConfigureAwait(false);
        try
        {
            await run.WaitAsync(DisposeTimeout).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _logger.ClosingTimedOut(_addresses, DisposeTimeout);
        }
    }

    private async Task RunAsync()
    {
        var retry = new RetryTimer(Backoff);
        while (!_stop.IsCancellationRequested)
        {
            var started = TimeProvider.System.GetTimestamp();
            await UseOneSessionAsync().ConfigureAwait(false);
            if (TimeProvider.System.GetElapsedTime(started) >= _options.ReconnectDelayMax) retry.Reset();
            retry.NoteFailure();
            await retry.WhenDueAsync(_stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Connects, serves until the connection is lost, and tells every link. Never throws.</summary>
    private async Task UseOneSessionAsync()
    {
        NatsSession? session = null;
        try
        {
            session = await ConnectAsync().ConfigureAwait(false);
            Begin(session);
            var cause = await session.Closed.WaitAsync(_stop.Token).ConfigureAwait(false);

            // Read only now, because servers may have joined the cluster meanwhile.
            _servers.Learn(session.Server, session.ClusterAddresses);
            End($"The connection to NATS at {_addresses} was lost: {cause}. {_retry}");
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
        }
        catch (Exception exception)
        {
            if (exception is not IOException) _logger.ConnectionFailed(exception, _addresses);
            End($"NATS at {_addresses} cannot be reached: {exception.Message.TrimEnd('.')}. {_retry}");
        }
        finally
        {
            if (session is not null)
            {
                // Before the socket closes, so that nobody publishes into it.
                lock (_gate) _session = null;
                await session.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Tries each server once, until one lets this peer in.</summary>
    /// <exception cref="IOException">No server let this peer in. The message says why, without a final period.</exception>
    private async Task<NatsSession> ConnectAsync()
    {
        // Sorted: the same reasons make the same message, whichever server was tried first.
        var reasons = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var server in _servers.NextRound())
        {
            var client = _servers.OptionsFor(server) with { InboxPrefix = _inboxPrefix ?? _client.InboxPrefix };
            var session = new NatsSession(client, server, _logger, _callbackLimit);
            session.ErrorReported += OnServerError;
            try
            {
                await session.ConnectAsync(_stop.Token).ConfigureAwait(false);
                return session;
            }
            catch (Exception exception)
            {
                await session.DisposeAsync().ConfigureAwait(false);
                if (exception is not IOException) throw;
                reasons.Add(exception.Message);
            }
        }

        throw new IOException(string.Join("; ", reasons));
    }

    private void Begin(NatsSession session)
    {
        lock (_gate)
        {
            _session = session;
            _nextSession.TrySetResult(session);
            _downReason = null;
            _reasonsLogged.Clear();
            _errorsRepeated = 0;
            foreach (var link in _links) link.Attaching = AttachAsync(link, session);
        }

        _logger.Connected(_addresses, session.ServerName);
    }

    private void ReportSlowCallback() => End(
        $"There is no connection to NATS at {_addresses} yet: {CallbackLimit.TooSlow}. The transport waits at least five more minutes "
        + "before it calls it again. To retry sooner, let the callback throw.");

    private void End(string reason)
    {
        lock (_gate)
        {
            if (_errorsRepeated > 0) _logger.ErrorsRepeated(_addresses, _errorsRepeated);
            _errorsRepeated = 0;
            foreach (var link in _session is null ? [] : _links) link.Inbox.AddDirectRefusal(null);
            _session = null;
            if (_nextSession.Task.IsCompleted) _nextSession = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _downReason = reason;
            foreach (var link in _links) link.GoDown(reason);
            if (!_reasonsLogged.Add(reason)) return;
        }

        if (!SharesLogWithStore) _logger.Disconnected(reason);
    }

    /// <summary>Keeps a link subscribed until it leaves or the connection ends. Never throws.</summary>
    private async Task AttachAsync(NatsLink link, NatsSession session)
    {
        var access = link.Access = new LinkAccess(link, session, new RetryTimer(Backoff), _gate, _addresses);

        // Yields first, because the caller holds the lock.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(session.ClosedToken, link.Leaving);
        try
        {
            await access.RunAsync(stop.Token).ConfigureAwait(false);
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
        }
        catch (Exception exception)
        {
            // A server that accepts a connection but does not answer counts as lost.
            _logger.SubscribingFailed(exception, link.Store);
            session.Close("it did not take a subscription");
        }
    }

    private void OnServerError(ServerError error)
    {
        lock (_gate)
        {
            foreach (var link in _links) link.Access?.NoteError(error);

            // The server repeats the error for each refused frame. Errors that differ only in the addressed peer count as one.
            var reason = error.IsRefusal ? $"{error.Kind} {NatsSubjects.WithoutPeer(error.Subject)}" : error.Text;
            if (_reasonsLogged.Count >= 100 || !_reasonsLogged.Add(reason))
            {
                _errorsRepeated++;
                return;
            }
        }

        _logger.ServerReportsError(_addresses, error.Text);
    }

    /// <summary>Under the lock: tells the links of one store which others they reach without the server.</summary>
    private void IntroduceSiblings(StoreId store)
    {
        var members = _links.FindAll(link => link.Store == store);
        foreach (var member in members) member.Siblings = [.. members.Where(other => other != member)];
    }
}
