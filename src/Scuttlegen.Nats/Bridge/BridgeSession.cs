using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Keeps a bridge subscribed on one connection, and publishes its changed values. It retries refused subjects.</summary>
/// <param name="session">The connection.</param>
/// <param name="inbox">Gets the requests.</param>
/// <param name="subscriptions">The subjects of requests.</param>
/// <param name="values">For each subject of a value, the function that reads it.</param>
internal sealed class BridgeSession(
    NatsSession session, BridgeInbox inbox, string[] subscriptions, IReadOnlyDictionary<string, Func<BridgeReply>> values)
{
    // The shortest time between two publications of a value. It is real time, because the network is real.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    private readonly Channel<bool> _wakeup = Channel.CreateBounded<bool>(1);
    private readonly Dictionary<string, BridgeReply> _published = [];

    // The subjects that do not work, with the reason.
    private readonly ConcurrentDictionary<string, string> _failed = [];

    public void Wake() => _wakeup.Writer.TryWrite(true);

    /// <summary>Called with each error that the server reports.</summary>
    public void NoteError(string error)
    {
        if (error.Split('"') is not [_, var subject, ..] || !(subscriptions.Contains(subject) || values.ContainsKey(subject))) return;
        _failed[subject] = $"NATS says: {error}. The peer's permissions must allow it.";
        Wake();
    }

    /// <summary>Runs until it is cancelled, or the connection fails. It throws in both cases.</summary>
    public async Task RunAsync(Backoff backoff, Action<string?> report, CancellationToken stop)
    {
        await SubscribeAsync(subscriptions, stop).ConfigureAwait(false);
        var pause = backoff.First;
        for (Task? retry = null, woken = null; ; await Task.Delay(Interval, stop).ConfigureAwait(false))
        {
            if (retry is { IsCompleted: true })
            {
                (retry, pause) = (null, backoff.After(pause));
                await RetryAsync(stop).ConfigureAwait(false);
            }

            await PublishAsync(stop).ConfigureAwait(false);
            var problem = _failed.Values.Order(StringComparer.Ordinal).FirstOrDefault();
            report(problem);
            if (problem is null) pause = backoff.First;
            else retry ??= Task.Delay(pause, stop);
            woken ??= _wakeup.Reader.ReadAsync(stop).AsTask();
            if (await Task.WhenAny(woken, retry ?? woken).ConfigureAwait(false) == woken) woken = null;
        }
    }

    /// <summary>Publishes the values that have changed, except those that wait for a retry.</summary>
    public async Task PublishAsync(CancellationToken stop)
    {
        foreach (var (subject, read) in values.Where(value => !_failed.ContainsKey(value.Key)))
        {
            var value = read();
            if (value.Error is not null) _failed[subject] = $"{subject} is not published. {value.Message}";
            else if (_published.GetValueOrDefault(subject) != value)
                await session.PublishAsync(subject, value.Body, headers: null, stop).ConfigureAwait(false);
            _published[subject] = value;
        }
    }

    private async Task RetryAsync(CancellationToken stop)
    {
        var failed = _failed.Keys;
        foreach (var subject in failed)
        {
            _failed.TryRemove(subject, out _);
            _published.Remove(subject);
        }

        // Subscribing ends with a ping, so the server's errors about the publications have arrived by then.
        await PublishAsync(stop).ConfigureAwait(false);
        await SubscribeAsync([.. subscriptions.Intersect(failed)], stop).ConfigureAwait(false);
    }

    private async Task SubscribeAsync(string[] subjects, CancellationToken stop)
    {
        await session.RetryTurn.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            if (await session.TrySubscribeAsync(subjects, inbox, stop).ConfigureAwait(false)) return;
            foreach (var subject in subjects) _failed[subject] = $"NATS says: {NatsSession.LimitError}. It needs {subscriptions.Length}.";
        }
        finally
        {
            session.RetryTurn.Release();
        }
    }
}
