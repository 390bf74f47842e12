using Scuttlegen.Gossip;

namespace Scuttlegen.Sync;

/// <summary>
/// Keeps the authority from confirming while it might contradict itself. An <em>obstacle</em> ends with its cause. A <em>doubt</em> ends
/// when the application resumes the authority.
/// </summary>
/// <param name="context">The peer.</param>
/// <param name="order">The chain of confirmations.</param>
/// <param name="own">This peer's feed.</param>
/// <param name="findMissingState">Says why this peer's state is incomplete, as the end of a sentence, if it is.</param>
/// <param name="isFetching">Whether this peer awaits updates or a snapshot from other peers.</param>
internal sealed class AuthorityPause<TState>(
    ModuleContext context, ConfirmedOrder<TState> order, IConfirmingFeed own, Func<string?> findMissingState, Func<bool> isFetching)
{
    private const string HowToResume = "Make sure that no other process confirms, let the devices connect, and call ResumeAsync.";

    // A doubt that the log does not show.
    private string? _doubt;
    private bool _beginsUnreadable;

    /// <summary>The event that has reported the present pause; <see langword="null"/> if there is none.</summary>
    public AuthorityPaused? Reported { get; private set; }

    /// <summary>Why the last round has failed. That is reported as a pause, but does not keep the next round from trying.</summary>
    public string? Failure { get; set; }

    /// <summary>Whether the next round has to write a confirmation, even an empty one, to end the doubts.</summary>
    public bool IsResuming { get; private set; }

    /// <summary>Whether the authority is paused only by doubts.</summary>
    public bool CanResume => !IsResuming && FindObstacle() is null && FindDoubt() is not null;

    /// <summary>
    /// Whether nothing may be confirmed now. An authority without confirmations also waits for what it is fetching: it may have lost its
    /// storage, and must not begin a new chain while the old one is on its way.
    /// </summary>
    public bool HoldsBack => FindReason() is not null || (order.Chain.End.Writer is null && isFetching());

    /// <summary>Pauses the authority until it is resumed.</summary>
    /// <param name="reason">Sentences that say why, and what to do.</param>
    public void Doubt(string reason) => _doubt ??= reason;

    /// <summary>Checks the log once it is loaded.</summary>
    public void Opened()
    {
        _beginsUnreadable = order.Chain.End.Writer is null && order.Pending.HasUnreadable;
        if (!_beginsUnreadable) return;
        Doubt("It has confirmed nothing yet, and cannot read all updates in its log. "
            + "Give it the newest version and all room keys, or call ResumeAsync to reject these updates.");
    }

    /// <summary>Notes that the storage is a copy or a restored backup.</summary>
    public void Restored(string reason) => Doubt($"Its storage may lack confirmations, because {reason}. {HowToResume}");

    /// <summary>Lets the authority go on in spite of its doubts.</summary>
    /// <returns>Whether it had any.</returns>
    /// <exception cref="InvalidOperationException">There is an obstacle.</exception>
    public bool Resume()
    {
        if (FindObstacle() is { } obstacle) throw new InvalidOperationException($"The authority cannot be resumed. {obstacle}");

        // If devices have returned confirmations meanwhile, the log is not from before the authority, and the usual waits apply.
        if (_beginsUnreadable && order.Chain.End.Writer is null) order.Waits!.EndAll();
        _beginsUnreadable = false;
        return IsResuming |= FindDoubt() is not null;
    }

    /// <summary>Notes that a confirmation was written.</summary>
    public void Confirmed() => (IsResuming, _doubt, Failure, Reported) = (false, null, null, null);

    /// <summary>Raises an event if a pause has begun, or has another reason now.</summary>
    public void Report()
    {
        var reason = FindReason() ?? Failure;
        if (reason == Reported?.Reason) return;
        Reported = reason is null ? null : new AuthorityPaused(reason);
        if (Reported is not null) context.Raise(Reported);
    }

    /// <summary>Says why the authority is paused; <see langword="null"/> if it is not.</summary>
    public string? FindReason() => FindObstacle() ?? (IsResuming ? null : FindDoubt());

    private string? FindObstacle() =>
        !order.IsAuthority(own.Feed.Source.Peer) ? $"Only {order.Authority} may confirm the updates of this store."
        : context.IsCodeReloaded ? "Hot Reload has edited the application, so no build names its reducers. Restart the application."
        : findMissingState() is { } missing ? $"Its state is incomplete: {missing}"
        : order.HasLockedConfirmations ? "It lacks the room key of earlier confirmations. Add that key."
        : order.Unreadable is { } unreadable ? $"It needs an upgrade of the application. {unreadable.Reason}"
        : null;

    // These doubts follow from the log, so they last through restarts. A restored or moved storage always gets a new source.
    private string? FindDoubt() =>
        _doubt
        ?? (order.Chain.End.Writer is { } writer && writer != own.Feed.Source && order.IsAuthority(writer.Peer)
            ? $"The last confirmation was written with another storage ({writer:S}), so later ones may be missing here. {HowToResume}"
            : order.Chain.HighestRank != order.Chain.End.Rank
                ? $"It knows confirmations that do not continue its own. {HowToResume}"
                : null);
}
