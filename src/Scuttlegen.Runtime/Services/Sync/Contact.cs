using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Knows whether the other side answers, and whether this peer has caught up with it.</summary>
/// <remarks>
/// In a busy room, some update is nearly always on its way. The phase must not flicker with that. So a peer that has caught up falls behind
/// only if it needs several answers or a snapshot, or if a pull or a replay takes long.
/// </remarks>
internal sealed class Contact<TState> : Module
{
    private static readonly TimeSpan LongReplay = TimeSpan.FromSeconds(1);

    private readonly Replica<TState> _replica;
    private readonly ModuleContext _context;
    private readonly GossipProtocol _gossip;
    private readonly bool _reachesOtherDevices;

    // The members that count, and that were heard since the transport connected.
    private readonly HashSet<Source> _heard = [];

    // The members whose news has expired, because they answer no pull. They are not the other side meanwhile.
    private readonly HashSet<Source> _silent = [];
    private bool _archiveAnswers, _isArchiveRead;
    private ArchiveBacklog? _backlog;

    // Whether a heartbeat or a pull has shown that this peer has all that another one has.
    private bool _hasCompared;

    // A heartbeat that has shown updates which this peer may lack.
    private (Source From, ulong Digest, TimeSpan Since)? _news;

    // The running replay, by the number of changes of the history before it.
    private (long Changes, TimeSpan Since)? _replay;

    // The value of GossipProtocol.PullsStarted when this peer last caught up by a pull.
    private long _lastPull;
    private TimeSpan? _plannedAt;

    public Contact(Replica<TState> replica, bool reachesOtherDevices)
    {
        (_replica, _context, _gossip, _reachesOtherDevices) = (replica, replica.Context, replica.Parts.Gossip, reachesOtherDevices);
        _gossip.CaughtUp += NoteCaughtUp;
    }

    /// <summary>Whether a peer that <see cref="Counts"/> or an archive answers.</summary>
    public bool IsReached => (_heard.Count > 0 && !RequiresArchive) || _archiveAnswers;

    /// <inheritdoc cref="StoreOptions.SyncRequiresArchive"/>
    public bool RequiresArchive { get; set; }

    /// <summary>Whether the state reaches the position that the authority has named, if this peer needs such a proof.</summary>
    public bool IsProved => _replica.Authority is not null || Proof?.IsProved != false;

    /// <summary>Set in a store with an authority. Peers that are cut off from it are then not the other side.</summary>
    public AuthorityProof<TState>? Proof { get; set; }

    public bool ArchiveAnswers => _archiveAnswers;

    /// <summary>Whether this peer has caught up since it last reached the other side.</summary>
    public bool HasCaughtUpOnce { get; private set; }

    /// <summary>Whether an archive answers, and this peer has all of it that it can take.</summary>
    public bool IsArchiveRead => _isArchiveRead && !IsArchiveDelayed;

    public bool IsCatchingUp { get; private set; } = true;

    /// <summary>Whether the state includes all updates that this peer has received.</summary>
    public bool IsApplied => !_replica.Parts.Timeline.HasUnmerged && _replica.Rewriting is null;

    /// <summary>
    /// Whether this peer catches up only after another peer has answered its pull in full, or with an archive. A heartbeat is then not
    /// enough: it may have been written before this peer was opened, when its sender held less.
    /// </summary>
    public bool NeedsAnswer { get; set; }

    /// <inheritdoc cref="SyncStatus.LastContact"/>
    public DateTimeOffset? LastContact { get; set; }

    private bool IsArchiveDelayed => _archiveAnswers && _backlog!.IsDelayed();

    // Reading a stranger's entries, or refused ones again, leaves the archive read.
    private bool IsReadingArchive => (_gossip.ReadsElsewhere && !_isArchiveRead) || IsArchiveDelayed;

    /// <summary>
    /// Whether a peer is the other side. A peer with this peer's key is not: it may be another tab on this device. The same goes for all
    /// peers that are heard without a connection, because tabs without a signer have different keys.
    /// </summary>
    public bool Counts(Source peer) => _reachesOtherDevices && _context.IsConnected && !IsTakenForTab(peer);

    public bool IsTakenForTab(Source peer) => peer.Peer == _context.Self.Peer && !_context.Options.SyncsWithSameKey;

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (!member.OwesAnswer || !_gossip.HasNews(heartbeat.DigestHash, now)) _silent.Remove(member.Source);
        if (!Counts(member.Source) || _silent.Contains(member.Source)) return;
        if (!RequiresArchive) LastContact = _context.Options.TimeProvider.GetUtcNow();
        if (Proof?.IsCutOff(member.Source) == true)
        {
            if (_heard.Contains(member.Source)) PeerLeft(member, now);
            return;
        }

        if (_heard.Add(member.Source) && Proof?.IsEarlierAuthority(member.Source) == true) NeedsAnswer = IsCatchingUp = true;
        if (!_gossip.HasNews(heartbeat.DigestHash, now)) NoteCompared(member.Source);
        else if (_news is not { } news) _news = (member.Source, heartbeat.DigestHash, now);
        else if (news.From == member.Source) _news = news with { Digest = heartbeat.DigestHash };
    }

    public override void PeerLeft(Member member, TimeSpan now)
    {
        _heard.Remove(member.Source);
        _silent.Remove(member.Source);
        if (_news?.From == member.Source) (_news, _hasCompared) = (null, false);
    }

    /// <summary>Updates that a new key decrypts have yet to be applied.</summary>
    public override void KeysAdded() => IsCatchingUp = true;

    public void NoteArchive(bool answers, bool isRead, ArchiveBacklog backlog)
    {
        _backlog = backlog;
        (_archiveAnswers, _isArchiveRead) = (answers, isRead);
        if (answers) LastContact = _context.Options.TimeProvider.GetUtcNow();
    }

    /// <summary>Whether a pull has brought all that a peer had, and was not among the first <paramref name="started"/> pulls.</summary>
    public bool HasPulledAfter(long started) => _lastPull > started || (IsArchiveRead && _news is null && _heard.All(OwesAnswer));

    /// <summary>Plans a pull from the authority or the member heard last, unless such a pull may still be under way.</summary>
    public bool TryPlanPull()
    {
        if (_heard.Count == 0 || _context.Now - _plannedAt < _context.Options.Gossip.PullTimeout) return false;
        var member = _context.Members.All.Where(member => _heard.Contains(member.Source))
            .MaxBy(member => (Proof?.IsAuthorityItself(member.Source), !OwesAnswer(member.Source), member.LastHeard))!;
        _gossip.PlanPull(member.Source, _context.Now);
        _plannedAt = _context.Now;
        return true;
    }

    /// <summary>Plans a pull if only an answer is missing. Gossip plans none while heartbeats show nothing new.</summary>
    public void AskIfNeeded()
    {
        if (NeedsAnswer && _hasCompared && !_gossip.IsPulling) TryPlanPull();
    }

    /// <summary>Brings <see cref="IsReached"/> and <see cref="IsCatchingUp"/> up to date.</summary>
    /// <returns>Whether the state includes all that the other side reported, even if the connection has ended since.</returns>
    public bool Update()
    {
        var now = _context.Now;
        if (_news is { } news && !_gossip.HasNews(news.Digest, now)) NoteCompared(news.From);
        ExpireNews(now);
        if (!_context.IsConnected)
        {
            _heard.Clear();
            (_hasCompared, _news, _plannedAt, _archiveAnswers, _isArchiveRead) = (_hasCompared && _news is null, null, null, false, false);
        }

        var changes = _replica.HistoryChanges;
        _replay = _replica.Rewriting is null ? null : _replay?.Changes == changes ? _replay : (changes, now);
        var isFetching = _gossip.Missing > 0 || IsReadingArchive || _replica.Snapshots.IsConverging || _replica.Cuts.IsConverging;
        if (isFetching) _hasCompared = false;
        var hasAll = (_hasCompared && !NeedsAnswer && !RequiresArchive) || _isArchiveRead;
        var hasCaughtUp = !isFetching && hasAll && _news is null && IsApplied;
        var isLate = IsNewsLate(now) || now - _replay?.Since > LongReplay || _replica.Parts.Timeline.IsFarBehind;
        IsCatchingUp = !IsReached || isFetching || isLate || (IsCatchingUp && !hasCaughtUp);
        if (!IsReached && IsApplied) _hasCompared = false;
        HasCaughtUpOnce = IsReached && (HasCaughtUpOnce || !IsCatchingUp);
        return hasCaughtUp;
    }

    /// <summary>
    /// Whether announced updates have not come in time. Beside an archive that is read, only the announcements of writers count. Several
    /// silent strangers can occupy the pulls for so long that the news of one of them does not expire in time.
    /// </summary>
    private bool IsNewsLate(TimeSpan now)
    {
        if (_news is not { } news || now - news.Since <= _context.Options.Gossip.PeerTimeout) return false;
        return !IsArchiveRead || _replica.NeedsUpdatesOf(news.From);
    }

    /// <summary>Stops waiting for a peer that announces updates and does not answer. No other peer may be there to end the wait.</summary>
    private void ExpireNews(TimeSpan now)
    {
        if (_news is not { } news || now - news.Since <= _context.Options.Gossip.PeerTimeout || !OwesAnswer(news.From)) return;
        _heard.Remove(news.From);
        _silent.Add(news.From);
        _news = null;
    }

    /// <summary>Whether a member has let a pull time out. Hosts and the authority are awaited however slow they are.</summary>
    private bool OwesAnswer(Source peer) => _context.Members.TryGet(peer, out var member)
        && member is { OwesAnswer: true, Asks: null } && Proof?.IsAuthorityItself(peer) != true;

    private void NoteCaughtUp(Source peer)
    {
        if (!Counts(peer) || Proof?.IsCutOff(peer) == true) return;

        // The answers of others do not count while the authority itself is heard.
        if (Proof is { } proof && !proof.IsAuthorityItself(peer) && _heard.Any(proof.IsAuthorityItself))
        {
            NoteCompared(peer);
            return;
        }

        (_lastPull, _plannedAt, NeedsAnswer) = (_gossip.PullsStarted, null, false);
        NoteCompared(peer);
    }

    private void NoteCompared(Source peer)
    {
        // Anybody can announce updates and never send them. So after a while, the word of any other peer ends the wait.
        _hasCompared = true;
        if (_news?.From == peer || _context.Now - _news?.Since > _context.Options.Gossip.PullTimeout) _news = null;
    }
}
