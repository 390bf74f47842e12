using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Knows the feeds whose next batches other peers or an archive offer, and this peer refuses.</summary>
internal sealed class RefusedFeeds<TState> : Module
{
    private const int MostRemembered = 256;

    private readonly ModuleContext _context;
    private readonly ReplicaParts<TState> _parts;
    private readonly ReplayTable<TState> _table;
    private readonly Func<Source, bool> _matters;
    private readonly JobLane _lane;

    // Strangers are listed too, because the update that gives one a role may not be applied yet.
    private readonly Dictionary<Source, (LastingRefusal Refusal, TimeSpan At)> _refused = [];

    // Whether an author could write at the place of its refused update. That update counts even if the author has lost its role since.
    private readonly Dictionary<Source, bool> _couldWrite = [];

    // The sources whose refused batches the archive has offered.
    private readonly HashSet<Source> _archived = [];

    /// <param name="context">The peer.</param>
    /// <param name="table">Reads the roles in a state.</param>
    /// <param name="parts">Its feeds and gossip.</param>
    /// <param name="matters">Whether new updates of a source could change the state.</param>
    public RefusedFeeds(ModuleContext context, ReplayTable<TState> table, ReplicaParts<TState> parts, Func<Source, bool> matters)
    {
        (_context, _table, _parts, _matters) = (context, table, parts, matters);
        _lane = context.Jobs.AddLane(pauseFactor: 30);
        parts.Intake.Refused += Note;
    }

    /// <summary>Set if the store has an archive.</summary>
    public Archiver? Archiver { get; set; }

    /// <summary>Whether heartbeats tell a muted writer which times this peer accepts.</summary>
    public bool AnnouncesTimeLimit { get; init; }

    /// <summary>Finds a refused batch that could change the state, or returns <see langword="null"/>.</summary>
    public LastingRefusal? Find(RefusalKind kind)
    {
        foreach (var (refusal, _) in _refused.Values)
        {
            if (refusal.Kind == kind && Matters(refusal.Source) && IsLacking(refusal)) return refusal;
        }

        return null;
    }

    /// <summary>Forgets batches that nobody offers any more. Otherwise one visitor with a wrong clock would stall this peer.</summary>
    public override void TurnStored(TimeSpan now)
    {
        if (_refused.Count > 0) Review(now);
    }

    private void Review(TimeSpan now)
    {
        var mayBeOffered = _context.Members.All.Any(member => member.DigestHash is not { } digest || _parts.Gossip.HasNews(digest, now));
        RemoveAll((refusal, at) => !IsLacking(refusal)
            || WasDeleted(refusal)
            || !(mayBeOffered || now - at < _context.Options.Gossip.PeerTimeout || IsArchived(refusal)));
        _archived.UnionWith(_refused.Keys.Where(source => IsArchived(_refused[source].Refusal)));
        if (!_table.HasAuthority && _parts.Timeline is { HasUnmerged: false, Rewriting: null, Halt: null }) LookUpFormerRole();
    }

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat)
    {
        if (!AnnouncesTimeLimit || Find(RefusalKind.TooFarAhead) is null) return heartbeat;
        var condition = heartbeat.Condition ?? new PeerCondition(IsServer: false, SyncCause.None);
        return heartbeat with { Condition = condition with { TimeLimit = _parts.Feeds.LatestAcceptedTime } };
    }

    private bool Matters(Source source) => _matters(source) || _couldWrite.GetValueOrDefault(source);

    /// <summary>Starts a job that fills in <see cref="_couldWrite"/> for one author. An earlier state may take long to compute.</summary>
    private void LookUpFormerRole()
    {
        var next = _refused.Values.FirstOrDefault(each => IsOpen(each.Refusal)).Refusal;
        if (next is null || !_lane.MayStart()) return;
        var (history, stamp) = (_parts.Timeline.GetHistory(), new Stamp(next.FirstTime, next.Source));

        // If the log cannot be read, assume that the update counts.
        _lane.Start(new Job<bool>(_ => new(_table.MayWriteIn(StateBefore(), stamp.Source.Peer)), Remember, _ => Remember(true)));

        TState StateBefore() => stamp.Time <= history.Cut?.Record.Time ? history.InitialState : history.StateAt(stamp);

        void Remember(bool couldWrite)
        {
            if (_refused.ContainsKey(stamp.Source)) _couldWrite[stamp.Source] = couldWrite;
        }

        // An update with a future date comes after the loss of the role.
        bool IsOpen(LastingRefusal refusal) =>
            refusal.Kind != RefusalKind.TooFarAhead && !_couldWrite.ContainsKey(refusal.Source) && !_matters(refusal.Source)
            && (_table.IsRevokedIn(_parts.Timeline.State, refusal.Source.Peer)
                || _table.RoleIn(_parts.Timeline.State, refusal.Source.Peer) != AccessRole.None);
    }

    /// <summary>Whether a batch has left the archive. If a peer still has it, that peer offers it again.</summary>
    private bool WasDeleted(LastingRefusal refusal) => _archived.Contains(refusal.Source) && !IsArchived(refusal);

    private bool IsArchived(LastingRefusal refusal) => Archiver?.EndOf(refusal.Source).Sequence >= refusal.Sequence;

    private bool IsLacking(LastingRefusal refusal) => !_parts.Intake.IsBlocked(refusal.Source.Peer)
        && !(_parts.Feeds.TryGet(refusal.Source, out var feed) && (feed.LastSequence >= refusal.Sequence || feed.IsFrozen));

    private void Note(LastingRefusal refusal)
    {
        // Strangers must not crowd out a writer.
        if (_refused.Count == MostRemembered && Matters(refusal.Source)) RemoveAll((other, _) => !Matters(other.Source));
        if (_refused.Count < MostRemembered || _refused.ContainsKey(refusal.Source)) _refused[refusal.Source] = (refusal, _context.Now);
    }

    private void RemoveAll(Func<LastingRefusal, TimeSpan, bool> isOver)
    {
        foreach (var (source, (refusal, at)) in _refused)
        {
            if (!isOver(refusal, at)) continue;
            _refused.Remove(source);
            _couldWrite.Remove(source);
            _archived.Remove(source);
        }
    }
}
