using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Keeps a bridge subscribed on one connection, and publishes its changed values. It retries refused subjects.</summary>
/// <param name="session">The connection.</param>
/// <param name="retry">Times the retries.</param>
/// <param name="inbox">Gets the requests.</param>
/// <param name="subscriptions">The subjects of requests.</param>
/// <param name="values">For each subject of a value, the function that reads it.</param>
internal sealed class BridgeSession(
    NatsSession session, RetryTimer retry, BridgeInbox inbox, string[] subscriptions, IReadOnlyDictionary<string, Func<BridgeReply>> values)
{
    // The shortest time between two publications of a value. It is real time, because the network is real.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    private readonly Channel<bool> _wakeup = Channel.CreateBounded<bool>(1);
    private readonly Dictionary<string, BridgeReply> _published = [];

    // The subjects that do not work, with the reason.
    private readonly ConcurrentDictionary<string, string> _failed = [];

    public void Wake() => _wakeup.Writer.TryWrite(true);

    /// <summary>Called with each error that the server reports.</summary>
    public void NoteError(ServerError error)
    {
        if (!subscriptions.Contains(error.Subject) && !values.ContainsKey(error.Subject)) return;
        Fail(error.Subject, $"NATS says: {error}. The peer's permissions must allow it.");
        Wake();
    }

    /// <summary>Runs until it is cancelled, or the connection fails. It throws in both cases.</summary>
    public async Task RunAsync(Action<string?> report, CancellationToken stop)
    {
        await SubscribeInTurnAsync(subscriptions, stop).ConfigureAwait(false);
        var due = retry.WhenDueAsync(stop);
        var woken = Task.CompletedTask;
        while (true)
        {
            if (due.IsCompleted)
            {
                await RetryAsync(stop).ConfigureAwait(false);
                due = retry.WhenDueAsync(stop);
            }

            if (woken.IsCompleted) woken = _wakeup.Reader.ReadAsync(stop).AsTask();
            await PublishAsync(stop).ConfigureAwait(false);
            report(_failed.Values.Order(StringComparer.Ordinal).FirstOrDefault());
            await Task.WhenAny(woken, due).ConfigureAwait(false);
            await Task.Delay(Interval, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Publishes the values that have changed, except those that wait for a retry.</summary>
    public async Task PublishAsync(CancellationToken stop)
    {
        foreach (var (subject, read) in values.Where(value => !_failed.ContainsKey(value.Key)))
        {
            var value = read();
            if (value.Error is not null) Fail(subject, $"{subject} is not published. {value.Message}");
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
        await SubscribeInTurnAsync([.. subscriptions.Intersect(failed)], stop).ConfigureAwait(false);
    }

    private Task SubscribeInTurnAsync(string[] subjects, CancellationToken stop) =>
        session.InTurnAsync(() => SubscribeAsync(subjects, stop), stop);

    private async Task SubscribeAsync(string[] subjects, CancellationToken stop)
    {
        if (await session.TrySubscribeAsync(subjects, inbox, stop).ConfigureAwait(false)) return;
        foreach (var subject in subjects) Fail(subject, $"NATS says: {ServerError.TooManySubscriptions}. It needs {subscriptions.Length}.");
    }

    private void Fail(string subject, string reason)
    {
        _failed[subject] = reason;
        retry.NoteFailure();
    }
}
