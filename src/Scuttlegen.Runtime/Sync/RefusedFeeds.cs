using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Knows the feeds whose next batches other peers or an archive offer, and this peer refuses.</summary>
internal sealed class RefusedFeeds<TState> : Module
{
    private const int MostRemembered = 256;

    private readonly ModuleContext _context;
    private readonly ReplicaParts<TState> _parts;
    private readonly Func<Source, bool> _matters;

    // Strangers are listed too, because the update that gives one a role may not be applied yet.
    private readonly Dictionary<Source, (LastingRefusal Refusal, TimeSpan At)> _refused = [];

    /// <param name="context">The peer.</param>
    /// <param name="parts">Its feeds and gossip.</param>
    /// <param name="matters">Whether the updates of a source could change the state.</param>
    public RefusedFeeds(ModuleContext context, ReplicaParts<TState> parts, Func<Source, bool> matters)
    {
        (_context, _parts, _matters) = (context, parts, matters);
        parts.Intake.Refused += Note;
    }

    /// <summary>Says where a feed ends in the archive, if there is one.</summary>
    public Func<Source, ArchiveEntryInfo>? EndInArchive { get; set; }

    /// <summary>Whether heartbeats tell a muted writer which times this peer accepts.</summary>
    public bool AnnouncesTimeLimit { get; init; }

    /// <summary>Finds a refusal that matters; <see langword="null"/> if there is none.</summary>
    public LastingRefusal? Find(RefusalKind kind)
    {
        foreach (var (refusal, _) in _refused.Values)
        {
            if (refusal.Kind == kind && _matters(refusal.Source) && IsLacking(refusal)) return refusal;
        }

        return null;
    }

    /// <summary>Forgets batches that nobody offers any more. Otherwise one visitor with a wrong clock would stall this peer.</summary>
    public override void TurnStored(TimeSpan now)
    {
        if (_refused.Count == 0) return;
        var mayBeOffered = _context.Members.All.Any(member => member.DigestHash is not { } digest || _parts.Gossip.HasNews(digest, now));
        RemoveAll((refusal, at) => !IsLacking(refusal)
            || !(mayBeOffered || now - at < _context.Options.Gossip.PeerTimeout || IsArchived(refusal)));
    }

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat)
    {
        if (!AnnouncesTimeLimit || Find(RefusalKind.TooFarAhead) is null) return heartbeat;
        var condition = heartbeat.Condition ?? new PeerCondition(IsServer: false, SyncCause.None);
        return heartbeat with { Condition = condition with { TimeLimit = _parts.Feeds.LatestAcceptedTime } };
    }

    private bool IsArchived(LastingRefusal refusal) => EndInArchive?.Invoke(refusal.Source).Sequence >= refusal.Sequence;

    private bool IsLacking(LastingRefusal refusal) => !_parts.Intake.IsBlocked(refusal.Source.Peer)
        && !(_parts.Feeds.TryGet(refusal.Source, out var feed) && (feed.LastSequence >= refusal.Sequence || feed.IsFrozen));

    private void Note(LastingRefusal refusal)
    {
        // Strangers must not crowd out a writer.
        if (_refused.Count == MostRemembered && _matters(refusal.Source)) RemoveAll((other, _) => !_matters(other.Source));
        if (_refused.Count < MostRemembered || _refused.ContainsKey(refusal.Source)) _refused[refusal.Source] = (refusal, _context.Now);
    }

    private void RemoveAll(Func<LastingRefusal, TimeSpan, bool> isOver)
    {
        foreach (var (source, (refusal, at)) in _refused)
        {
            if (isOver(refusal, at)) _refused.Remove(source);
        }
    }
}
