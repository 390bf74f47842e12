namespace Scuttlegen.Nats;

/// <summary>
/// Subscribes one link on one connection, and retries refused subscriptions and direct frames. The server has accepted a command if it
/// answers the next ping without an error before it.
/// </summary>
/// <param name="link">The link.</param>
/// <param name="session">The connection.</param>
/// <param name="retry">Times the retries.</param>
/// <param name="gate">The transport's lock, which guards the fields.</param>
/// <param name="addresses">The servers, for messages.</param>
internal sealed class LinkAccess(NatsLink link, NatsSession session, RetryTimer retry, Lock gate, string addresses)
{
    private readonly HashSet<string> _missing = [.. link.ListensTo];

    // The last refusal of a direct frame, and a subject that needs the same permission.
    private (ServerError Error, string Probe)? _direct;
    private bool _isInboxRefused;

    /// <summary>Called under the transport's lock with each error that the server reports.</summary>
    public void NoteError(ServerError error)
    {
        var subject = error.Subject;
        if (error.Kind == ServerErrorKind.SubscriptionRefused)
        {
            if (link.ListensTo.Contains(subject))
                Refuse(subject, $"the subscription to {subject}: {error}. The peer's permissions must allow it");
            else if (session.RefusesInbox(error))
                RefuseInbox();
        }
        else if (subject == link.Subjects.All)
        {
            link.GoMute(
                $"NATS at {addresses} refuses what this peer writes to {subject}: {error}. The peer's permissions must "
                    + "allow it; until then it only listens.");
        }
        else if (link.Subjects.ProbeFor(subject) is { } probe)
        {
            _direct = (error, probe);
            retry.NoteFailure();
        }
    }

    /// <summary>Runs until it is cancelled, or the server does not answer a subscription. It throws in both cases.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        // At first all links subscribe at once. The server does not say which subscription exceeds its limit, so then they take turns.
        if (!await TrySubscribeAsync([.. link.ListensTo], stop).ConfigureAwait(false))
            await SubscribeInTurnAsync(stop).ConfigureAwait(false);
        TryGoUp();
        while (true)
        {
            await retry.WhenDueAsync(stop).ConfigureAwait(false);
            await SubscribeInTurnAsync(stop).ConfigureAwait(false);
            TryGoUp();
            await ProbeInboxAsync(stop).ConfigureAwait(false);
            await ProbeDirectFramesAsync(stop).ConfigureAwait(false);
        }
    }

    private void TryGoUp()
    {
        lock (gate)
        {
            if (_missing.Count == 0 && !session.Closed.IsCompleted) link.GoUp(session);
        }
    }

    /// <summary>Notes that the server may have refused the subscription to the answers of JetStream.</summary>
    public void RefuseInbox()
    {
        Volatile.Write(ref _isInboxRefused, true);
        retry.NoteFailure();
    }

    /// <summary>Under the lock: a link that lacks a subscription misses frames, so it counts as disconnected.</summary>
    private void Refuse(string subject, string what)
    {
        _missing.Add(subject);
        link.GoDown($"NATS at {addresses} refuses {what}; it is tried again and again.");
        retry.NoteFailure();
    }

    private Task SubscribeInTurnAsync(CancellationToken stop) => session.InTurnAsync(() => SubscribeToMissingAsync(stop), stop);

    private async Task SubscribeToMissingAsync(CancellationToken stop)
    {
        string[] subjects;
        lock (gate) subjects = [.. link.ListensTo.Where(_missing.Contains)];
        foreach (var subject in subjects)
        {
            if (await TrySubscribeAsync([subject], stop).ConfigureAwait(false)) continue;
            lock (gate) Refuse(subject, $"a subscription of store {link.Store}: {ServerError.TooManySubscriptions}. Each store needs two");
            return;
        }
    }

    /// <returns><see langword="false"/> if the server has reported its limit of subscriptions meanwhile.</returns>
    private async Task<bool> TrySubscribeAsync(string[] subjects, CancellationToken stop)
    {
        lock (gate) _missing.ExceptWith(subjects);
        if (await session.TrySubscribeAsync(subjects, link.Inbox, stop).ConfigureAwait(false)) return true;
        lock (gate) _missing.UnionWith(subjects);
        return false;
    }

    /// <summary>The client subscribes to the answers of JetStream once for each connection, so it needs a new one when it may.</summary>
    private async Task ProbeInboxAsync(CancellationToken stop)
    {
        if (!Interlocked.Exchange(ref _isInboxRefused, false)) return;
        if (!await session.TrySubscribeAsync([$"{session.InboxPrefix}.probe.*"], link.Inbox, stop).ConfigureAwait(false)) RefuseInbox();
        if (!Volatile.Read(ref _isInboxRefused)) session.Close("it is renewed, because the peer's permissions have changed");
    }

    private async Task ProbeDirectFramesAsync(CancellationToken stop)
    {
        string? probe;
        lock (gate) (probe, _direct) = (_direct?.Probe, null);
        if (probe is null) return;

        // A peer that may not broadcast either only listens, which is a valid use.
        if (!link.IsMute) await session.PublishAsync(probe, new byte[1], stop).ConfigureAwait(false);
        await session.PingAsync(stop).ConfigureAwait(false);
        lock (gate)
        {
            link.Inbox.AddDirectRefusal(_direct is var (error, _) && !link.IsMute && !session.Closed.IsCompleted
                ? $"NATS at {addresses} refuses what this peer sends to single peers, so it cannot catch up: {error}. "
                    + $"The peer's permissions must allow publishing to {link.Subjects.ToAny}."
                : null);
        }
    }
}
