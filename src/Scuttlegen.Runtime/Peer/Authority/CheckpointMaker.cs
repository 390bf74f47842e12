using Scuttlegen.Gossip;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Cuts the log of a host whenever replaying its tail would add much to loading its snapshot. Such a cut is a <em>checkpoint</em>. So a
/// device never replays more than a short tail, whatever the age of the room.
/// </summary>
internal sealed class CheckpointMaker<TState>(
    Authority<TState> authority, CutMaker<TState> cutMaker, SnapshotTransfer snapshots, CheckpointPolicy policy, Func<long> wallClock)
    : Module
{
    // Checkpoints take a tenth of the time at most.
    private const int PauseFactor = 10;

    // A checkpoint makes a slow download begin again. So it waits for that, until the tail is this many times too long.
    private const int LongestTail = 8;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1), RetryAfter = TimeSpan.FromMinutes(10);

    // A busy host may never be settled. After this time, it has decided the bytes that have made a checkpoint due.
    private static readonly TimeSpan LongestSettling = TimeSpan.FromSeconds(5);

    private readonly ConfirmedOrder<TState> _order = authority.Order;

    // Checkpoints take the place of scheduled cuts, so they prune what those would.
    private readonly Horizon<TState> _horizon = new(
        authority.Context.Encryption,
        authority.Order,
        authority.Parts.Feeds,
        authority.Context.Options.Cuts is { } cuts
            ? cuts.OlderThan.TotalMilliseconds + cuts.Remember.TotalMilliseconds
            : (policy.Horizon ?? new CutOptions().Remember).TotalMilliseconds);

    // This needs no deadline, because each heartbeat interval ends with a turn.
    private TimeSpan _nextCheck;
    private TimeSpan? _dueSince;

    private (CutAttempt Attempt, TimeSpan Began)? _running;

    /// <summary>Why the last attempt has failed; <see langword="null"/> if the log was cut since.</summary>
    public string? Problem { get; private set; }

    /// <summary>The wall-clock time at which the policy's horizon needs a checkpoint; <see langword="null"/> if it needs none.</summary>
    public long? NextPruning => policy.Horizon is null ? null : ((long?[])[_horizon.PruneAt, _horizon.CoverAt]).Min();

    /// <summary>Whether a checkpoint would cover all of the host's feeds, which are the measure of the tail.</summary>
    private bool IsSettled =>
        _order.IsShown && !authority.Confirmer.HasUnread && !_order.Pending.Has(authority.Self.Peer, ulong.MaxValue);

    public override void CutBegun()
    {
        Problem = null;
        _dueSince = null;
    }

    public override void TurnStored(TimeSpan now)
    {
        try
        {
            if (_running is var (attempt, began) && attempt.HasEnded)
            {
                _running = null;
                _nextCheck = now + policy.Pause + ((now - began) * PauseFactor);
                attempt.ThrowIfFailed();

                // A cut ends at a confirmation. While an effect is within the first one, a checkpoint stays due but covers nothing.
                if (attempt.Chain is null) _nextCheck += CheckInterval;
            }
            if (policy.Horizon is not null && _order.IsShown) _horizon.Plan();
            if (_running is not null || now < _nextCheck || authority.Context.IsClosing) return;

            _dueSince = IsDue(now) ? _dueSince ?? now : null;
            if (_dueSince is null) _nextCheck = now + CheckInterval;
            else if (!IsSettled && now - _dueSince < LongestSettling) return;
            else if (cutMaker.TryBegin(CreateOptions(), wallClock(), written: 0) is { } begun) _running = (begun, now);
        }
        catch (Exception failure)
        {
            // The application's codecs may throw anything. The room works without a checkpoint.
            Problem = $"It cannot make a checkpoint, so devices take ever longer to open it. {failure.Message}";
            _nextCheck = now + RetryAfter;
        }
    }

    private bool IsDue(TimeSpan now)
    {
        var first = _order.Start.Covered.End.Position;
        var end = _order.Shown.End.Position;
        var last = Math.Min(end, _order.KeepFrom ?? end);

        // After a cut, the room would load all the updates that such effects still need.
        if (_order.AreEffectsFarBehind || authority.Pause is { HoldsBack: true } or { IsResuming: true }) return false;
        if (last <= first) return _horizon.PruneAt <= wallClock();
        if (NextPruning <= wallClock()) return true;

        var feeds = authority.Parts.Feeds;
        var bytes = feeds.SourcesOf(authority.Self.Peer).Sum(source => feeds.GetOrAdd(source).Bytes);
        var tail = policy.Measure(bytes, end - first, _order.Start.Cut?.Record.Length ?? 0) * (last - first) / (end - first);

        // A device that a confirmed update has exhausted can go on only from a later snapshot.
        if (authority.Context.Members.All.Any(static member => member.IsHalted)) tail = Math.Max(tail, 1);
        return tail >= (now - snapshots.LastPartSent < policy.Pause ? LongestTail : 1);
    }

    private CutOptions CreateOptions() =>
        new() { OlderThan = TimeSpan.Zero, Remember = _horizon.RememberAt(Math.Max(wallClock(), 0)), IsCheckpoint = true };
}
