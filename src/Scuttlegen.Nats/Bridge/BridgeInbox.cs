using System.Buffers;
using System.Collections.Concurrent;
using System.Numerics;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;

namespace Scuttlegen.Nats.Bridge;

/// <summary>A request to a bridge.</summary>
/// <param name="Subject">Its subject.</param>
/// <param name="ReplyTo">An allowed subject for the reply.</param>
/// <param name="Id">The id of a command; <see langword="null"/> unless there is exactly one.</param>
/// <param name="Body">Its payload; <see langword="null"/> if the request is too large.</param>
internal sealed record BridgeRequest(string Subject, string ReplyTo, string? Id, byte[]? Body)
{
    public const string IdHeader = "Nats-Msg-Id";

    /// <summary>Its memory until it is answered, about.</summary>
    public long Size => 1024L + (2L * (Subject.Length + ReplyTo.Length + (Id?.Length ?? 0))) + (Body?.Length ?? 0);
}

/// <summary>The unanswered requests, bounded in bytes. It never delays the connection's reader, which also brings the gossip.</summary>
internal sealed class BridgeInbox(BridgeSubjects subjects, int maxRequestBytes, ILogger logger) : ISubscriber
{
    /// <summary>If two peers share a subject by mistake, only one of them gets each request.</summary>
    public const string QueueGroup = "q";

    private const long MaxBytes = 32 * 1024 * 1024;

    private readonly Channel<BridgeRequest> _requests = Channel.CreateUnbounded<BridgeRequest>();
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentDictionary<string, Subscription> _subscriptions = [];
    private readonly ConcurrentDictionary<string, bool> _loggedReasons = [];
    private long _bytes, _dropped;
    private volatile bool _isClosed;

    public IAsyncEnumerable<BridgeRequest> Requests => _requests.Reader.ReadAllAsync();

    public NatsSubBase Subscribe(INatsConnection connection, string subject)
    {
        var subscription = new Subscription(connection, subject, subject.StartsWith('$') ? null : QueueGroup, this);
        _subscriptions[subject] = subscription;
        return subscription;
    }

    /// <summary>Unsubscribes, and completes when the requests that were on their way have arrived.</summary>
    public Task DrainAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_subscriptions.Values.Select(subscription => subscription.DrainAsync(cancellationToken).AsTask()));

    /// <summary>Call it once for each request, when that is answered.</summary>
    public void Release(BridgeRequest request) => Release(request.Size);

    /// <summary>Takes no more requests, and completes when all are answered.</summary>
    public Task CloseAsync()
    {
        _requests.Writer.TryComplete();
        _isClosed = true;
        Release(0);
        return _drained.Task;
    }

    private void Release(long bytes)
    {
        if (Interlocked.Add(ref _bytes, -bytes) == 0 && _isClosed) _drained.TrySetResult();
    }

    private void Add(string subject, string? replyTo, in ReadOnlySequence<byte> headers, in ReadOnlySequence<byte> payload)
    {
        if (replyTo is null || !subjects.MayReplyTo(replyTo))
        {
            Drop(replyTo?.StartsWith("_R_.", StringComparison.Ordinal) == true
                ? "it comes from another NATS account, whose replies go below _R_. To serve it, add \"_R_\" to the InboxPrefixes"
                : "it has no reply subject below one of the InboxPrefixes");
        }
        else if (Interlocked.Read(ref _bytes) >= MaxBytes)
        {
            Drop("too many requests wait for their replies");
        }
        else
        {
            var request = headers.Length + payload.Length <= maxRequestBytes
                ? new BridgeRequest(subject, replyTo, FindId(headers), payload.ToArray())
                : new BridgeRequest(subject, replyTo, Id: null, Body: null);
            Interlocked.Add(ref _bytes, request.Size);
            if (!_requests.Writer.TryWrite(request)) Release(request);
        }
    }

    // Latin-1 keeps different bytes different. The client's parser reads ASCII, so two ids with other letters could become one.
    private static string? FindId(in ReadOnlySequence<byte> headers)
    {
        const string start = $"{BridgeRequest.IdHeader}:";
        var lines = Encoding.Latin1.GetString(headers).Split("\r\n");
        return Array.FindAll(lines, static line => line.StartsWith(start, StringComparison.OrdinalIgnoreCase)) is [var only]
            ? only[start.Length..].Trim(' ', '\t')
            : null;
    }

    private void Drop(string reason)
    {
        var count = Interlocked.Increment(ref _dropped);
        if (_loggedReasons.TryAdd(reason, true) || BitOperations.IsPow2(count)) logger.RequestDropped(subjects.Root, reason, count);
    }

    private sealed class Subscription(INatsConnection connection, string subject, string? queueGroup, BridgeInbox inbox)
        : NatsSubBase(connection, connection.SubscriptionManager, subject, queueGroup, opts: null)
    {
        protected override ValueTask ReceiveInternalAsync(
            string subject, string? replyTo, ReadOnlySequence<byte>? headersBuffer, ReadOnlySequence<byte> payloadBuffer)
        {
            inbox.Add(subject, replyTo, headersBuffer ?? ReadOnlySequence<byte>.Empty, payloadBuffer);
            return default;
        }

        protected override void TryComplete()
        {
        }
    }
}
