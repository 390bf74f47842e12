using System.Numerics;
using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;

namespace Scuttlegen.Nats.Bridge;

/// <summary>A running bridge: follows the transport's connections, and passes each request to its endpoint.</summary>
internal sealed class NatsBridge<TState> : IAsyncDisposable
{
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(3);

    private readonly BridgedStore<TState> _store;
    private readonly NatsTransport _transport;
    private readonly BridgeSubjects _subjects;
    private readonly BridgeInbox _inbox;
    private readonly Dictionary<string, Endpoint> _endpoints;
    private readonly ServiceDiscovery _discovery;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly int _maxRequestBytes;
    private readonly Task _run;
    private volatile NatsSession? _session;
    private string? _problem;
    private long _failures;

    public NatsBridge(NatsBridgeOptions<TState> options, BridgedStore<TState> store)
    {
        if (store.Options.RoomCipherFactory is not null && !options.AllowsPlainText)
        {
            throw new ArgumentException(
                $"The room is encrypted, but its bridge sends plain text. Set {nameof(options.AllowsPlainText)} to accept that.");
        }

        _transport = store.Transports.OfType<NatsTransport>().ToList() is [var only]
            ? only
            : throw new ArgumentException("A store with a bridge needs exactly one NATS transport. Call UseNats once.");
        (_store, _maxRequestBytes) = (store, options.MaxRequestBytes);
        _subjects = new BridgeSubjects(options.Subject, options.InboxPrefixes);
        _subjects.CheckApartFrom(_transport.SubjectPrefix);
        _logger = store.Options.LoggerFactory.CreateLogger("Scuttlegen.Nats.Bridge");
        _inbox = new BridgeInbox(_subjects, options.MaxRequestBytes, _logger);
        Endpoint[] endpoints =
        [
            .. options.Values.Select(value => new ValueEndpoint<TState>(store, _subjects, value.Key, value.Value)),
            .. options.Commands.Select(command => new CommandEndpoint<TState>(store, _subjects, command.Key, command.Value, _logger)),
        ];
        foreach (var command in endpoints.OfType<CommandEndpoint<TState>>()) command.CheckType();
        _endpoints = endpoints.ToDictionary(static endpoint => endpoint.Subject);
        _discovery = new ServiceDiscovery(options.Subject, store.Peer, store.Options.TimeProvider.GetUtcNow(), endpoints);
        _run = Task.Run(RunAsync);
        _ = Task.Run(AnswerAllAsync);
    }

    public async ValueTask DisposeAsync()
    {
        if (_session is { IsOpen: true, IsSilent: false } session) await DrainAsync(session).ConfigureAwait(false);

        // A sender that gets no reply repeats its command.
        await _inbox.CloseAsync().WaitAsync(CloseTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _stop.CancelAsync().ConfigureAwait(false);
        await _run.ConfigureAwait(false);
        _stop.Dispose();
    }

    /// <summary>Answers all requests that the server has passed on, and waits until the server has the replies.</summary>
    private async Task DrainAsync(NatsSession session)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(session.ClosedToken);
        limit.CancelAfter(DrainTimeout);
        try
        {
            await _inbox.DrainAsync(limit.Token).WaitAsync(limit.Token).ConfigureAwait(false);
            await _inbox.CloseAsync().WaitAsync(limit.Token).ConfigureAwait(false);
            await session.PingAsync(limit.Token).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            _logger.ReplyLost(exception, _subjects.Root);
        }
    }

    private async Task RunAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                _session = await _transport.GetSessionAsync(Timeout.InfiniteTimeSpan, _stop.Token).ConfigureAwait(false);
                await ServeAsync(_session).ConfigureAwait(false);
            }
            catch (Exception exception)
            {
                // The transport reports a lost connection.
                if (!_stop.IsCancellationRequested && _session is { IsOpen: true }) Report($"It starts again. {exception.Message}");
                await Task.Delay(_transport.Backoff.First, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task ServeAsync(NatsSession session)
    {
        var values = _endpoints.Values.OfType<ValueEndpoint<TState>>()
            .ToDictionary(static value => value.ChangedSubject, value => (Func<BridgeReply>)(() => Read(value)));
        string[] subscriptions = [$"{_subjects.Get}>", $"{_subjects.Do}>", .. _discovery.Subjects];
        var serving = new BridgeSession(session, new RetryTimer(_transport.Backoff), _inbox, subscriptions, values);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token, session.ClosedToken);
        using var changes = _store.Subscribe(_ => serving.Wake());
        session.ErrorReported += serving.NoteError;
        try
        {
            await serving.RunAsync(Report, stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested && session.IsOpen)
        {
            using var timeout = new CancellationTokenSource(CloseTimeout);
            await serving.PublishAsync(timeout.Token).ConfigureAwait(false);
        }
        finally
        {
            session.ErrorReported -= serving.NoteError;
            if (session.IsOpen) await session.UnsubscribeAsync(_inbox).ConfigureAwait(false);
        }
    }

    // Commands are dispatched in the order of their arrival, and wait for the disk together.
    private async Task AnswerAllAsync()
    {
        await foreach (var request in _inbox.Requests.ConfigureAwait(false)) _ = ReplyAsync(request);
    }

    private async Task ReplyAsync(BridgeRequest request)
    {
        try
        {
            var (began, endpoint) = (TimeProvider.System.GetTimestamp(), _endpoints.GetValueOrDefault(request.Subject));
            var reply = Fit(await AnswerAsync(request, endpoint).ConfigureAwait(false));
            endpoint?.Statistics.Add(TimeProvider.System.GetElapsedTime(began), reply.Error);
            var session = _session!;
            await session.PublishAsync(request.ReplyTo, reply.Body, reply.ToHeaders(), session.ClosedToken).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            _logger.ReplyLost(exception, _subjects.Root);
        }
        finally
        {
            _inbox.Release(request);
        }
    }

    private async ValueTask<BridgeReply> AnswerAsync(BridgeRequest request, Endpoint? endpoint)
    {
        if (request.Body is null) return BridgeReply.Of(BridgeError.TooLarge, $"A request has at most {_maxRequestBytes} bytes.");
        if (request.Subject.StartsWith(ServiceDiscovery.Prefix, StringComparison.Ordinal)) return _discovery.Answer(request.Subject);
        if (endpoint is null) return BridgeReply.Of(BridgeError.Unknown, "The bridge has no such value or command. $SRV.INFO lists them.");
        try
        {
            return await endpoint.AnswerAsync(request.Id, request.Body).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            return Fail(endpoint, exception);
        }
    }

    private BridgeReply Read(ValueEndpoint<TState> value)
    {
        try
        {
            return Fit(value.Read());
        }
        catch (Exception exception)
        {
            return Fail(value, exception);
        }
    }

    private BridgeReply Fit(BridgeReply reply) => reply.Body.Length <= _session!.MaxFrameBytes
        ? reply
        : BridgeReply.Of(BridgeError.Failed, "The value exceeds the server's max_payload. Select less, or raise that limit.");

    private BridgeReply Fail(Endpoint endpoint, Exception exception)
    {
        var count = Interlocked.Increment(ref _failures);
        if (count <= 100 || BitOperations.IsPow2(count)) _logger.EndpointThrew(exception, endpoint.Subject, count);
        return BridgeReply.Of(BridgeError.Failed, $"The application threw {exception.GetType().Name}. Its log has the details.");
    }

    private void Report(string? problem)
    {
        if (problem == _problem) return;
        _problem = problem;
        _store.Report(problem is null ? null : $"The bridge at {_subjects.Root} has a problem. {problem}");
        if (problem is not null) _logger.BridgeFails(_subjects.Root, problem);
    }
}
