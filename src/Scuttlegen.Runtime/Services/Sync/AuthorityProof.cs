using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Proves that this peer shows all that the authority had confirmed when it was asked. Each new contact needs a new answer. A peer with a
/// proof passes questions on, so that peers behind it get the authority's answer too.
/// </summary>
/// <remarks>
/// Keepers and archives do not answer. They are <em>plain</em> peers here: having all that they have is the proof.
/// </remarks>
internal sealed class AuthorityProof<TState> : Module
{
    private const int MostDoublings = 3;

    private readonly Replica<TState> _replica;
    private readonly ModuleContext _context;
    private readonly ConfirmedOrder<TState> _order;
    private readonly Contact<TState> _contact;
    private readonly ulong _firstId;

    // The members that were heard since the transport connected.
    private readonly Dictionary<Source, (AuthorityLink Link, ulong Session)> _peers = [];

    // The last question of each member, with the own question that has to be answered first.
    private readonly Dictionary<Source, (ulong Id, uint Needs)> _askers = [];

    // Own questions are numbered. These are the last one sent, the first whose answer is wanted, and the first on the present contact.
    private uint _sent, _wanted = 1, _firstOfContact = 1;
    private (TimeSpan Until, Source Whom)? _asked;

    // The end of this peer's chain when it first sent the wanted question. An authority that has less was restored, and has to catch up.
    private (ulong Term, ulong Position) _least;

    // The last answer, and the last one whose position this peer shows. In a busy room, a slow peer might never show the position of the
    // last one. So it also keeps the first that it does not show yet.
    private Answer? _answer, _proof, _awaited;
    private AuthorityLink _announced;
    private bool _hasPlainPeer, _hasStored;

    public AuthorityProof(Replica<TState> replica, ConfirmedOrder<TState> order, Contact<TState> contact)
    {
        _replica = replica;
        _context = replica.Context;
        _order = order;
        _contact = contact;
        _firstId = (ulong)_context.Requests.Addresses.CreateRequestId(uint.MaxValue) << 32;
        _context.Messages.Add(MessageType.Position, PositionMessage.Read, Receive);
    }

    /// <summary>Whether the present contact has given a proof.</summary>
    public bool IsProved => Covers(_firstOfContact);

    /// <summary>Whether any contact of this opening has given a proof.</summary>
    public bool WasProved => _proof is not null || _hasPlainPeer;

    /// <summary>Whether the authority has answered on the present contact.</summary>
    public bool IsAnswered => _answer?.Number >= _firstOfContact;

    public override TimeSpan Deadline =>
        MayAnswer && ListAnswers().Any() ? _context.Now
        : !MustAsk ? TimeSpan.MaxValue
        : _sent < _wanted || _asked is null ? _context.Now : _asked.Value.Until;

    private bool IsAuthority => _replica.Authority is not null && (_order.Authority ?? _context.Self.Peer) == _context.Self.Peer;

    /// <summary>Such a peer may fetch the log from the devices, before it starts as the authority. All peers are plain to it.</summary>
    private bool HasAuthoritysKey => _order.Authority == _context.Self.Peer;

    private bool MustAsk => !IsAuthority && !Covers(_wanted) && _peers.Values.Any(static peer => Answers(peer.Link));

    private bool MayAnswer => _hasStored && _askers.Count > 0;

    private AuthorityLink OwnLink => IsAuthority ? AuthorityLink.IsAuthority
        : IsProved && (!_hasPlainPeer || (_contact.HasCaughtUpOnce && !HasAuthoritysKey)) && _context.IsConnected ? AuthorityLink.Relays
        : AuthorityLink.None;

    /// <summary>Whether a member can tell this peer nothing about the authority.</summary>
    public bool IsCutOff(Source peer) => _peers.GetValueOrDefault(peer).Link == AuthorityLink.None;

    public bool IsAuthorityItself(Source peer) =>
        _peers.GetValueOrDefault(peer).Link == AuthorityLink.IsAuthority || IsEarlierAuthority(peer);

    /// <summary>Whether a member is the authority, and of a release that does not answer.</summary>
    public bool IsEarlierAuthority(Source peer) => _peers.GetValueOrDefault(peer).Link == AuthorityLink.Unknown
        && peer.Peer == (_order.Authority ?? _order.Chain.End.Writer?.Peer);

    /// <summary>Plans a new question, and returns its number for <see cref="Covers"/>.</summary>
    public uint Ask() => _wanted = _sent + 1;

    public bool Covers(uint question) => _hasPlainPeer || (_proof?.Number >= question && _proof.Number >= _firstOfContact);

    /// <summary>Call this before reading the properties.</summary>
    public void Update()
    {
        if (IsShown(_answer)) (_proof, _awaited) = (_answer, null);
        else if (IsShown(_awaited)) (_proof, _awaited) = (_awaited, _answer);
        if (!_context.IsConnected)
        {
            _askers.Clear();
            foreach (var peer in _peers.Keys) Forget(peer);
        }

        // A transfer that has ended with the connection still counts.
        if (!_contact.IsReached) return;
        _hasPlainPeer = !HasPeer(AuthorityLink.IsAuthority) && (_contact.ArchiveAnswers || HasPeer(AuthorityLink.Unknown));
    }

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat) =>
        heartbeat with { Condition = (heartbeat.Condition ?? new(IsServer: false, SyncCause.None)) with { Link = OwnLink } };

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (!_contact.Counts(member.Source)) return;
        var link = HasAuthoritysKey ? AuthorityLink.Unknown : heartbeat.Condition?.Link ?? AuthorityLink.Unknown;
        if (link == AuthorityLink.IsAuthority && !_order.IsAuthority(member.Source.Peer)) link = AuthorityLink.Relays;
        if (_peers.TryGetValue(member.Source, out var known) && known == (link, heartbeat.Session)) return;
        Forget(member.Source);
        _peers[member.Source] = (link, heartbeat.Session);

        // An authority that has started again may have been restored.
        if (link == AuthorityLink.IsAuthority) BeginContact();
    }

    public override void PeerLeft(Member member, TimeSpan now)
    {
        _askers.Remove(member.Source);
        Forget(member.Source);
    }

    public override void Tick(TimeSpan now)
    {
        if (MayAnswer) SendAnswers();
        var awaitsAnswer = _sent >= _wanted && now < _asked?.Until;
        if (MustAsk && !awaitsAnswer) SendQuestion(now);
    }

    private void SendAnswers()
    {
        foreach (var (asker, answer) in ListAnswers().ToList())
        {
            _askers.Remove(asker);
            _context.Send(asker, answer.ToFrame(_context.Store, _context.Self));
        }
    }

    private void SendQuestion(TimeSpan now)
    {
        if (_sent < _wanted) _least = _order.Chain.End.Rank;

        // After a silence, another relay gets its turn.
        var silent = _sent < _wanted ? null : _asked?.Whom;
        var whom = _peers.Where(static peer => Answers(peer.Value.Link)).MinBy(peer => (
            peer.Value.Link != AuthorityLink.IsAuthority, peer.Key == silent, peer.Key != _answer?.From, _context.Random.Next())).Key;

        // Repeating a question too often would jam a slow link.
        _asked = (now + (_context.Options.Gossip.PullTimeout * (1 << (int)Math.Min(_sent + 1 - _wanted, MostDoublings))), whom);
        _context.Send(whom, new PositionMessage(_firstId + ++_sent).ToFrame(_context.Store, _context.Self));
    }

    public override void TurnStored(TimeSpan now)
    {
        // By now, the chain has all confirmations that were sent before the last question arrived.
        _hasStored = true;
        Update();
        var link = OwnLink;
        if (link != _announced && !_context.ReachesEveryPeer && _context.Members is { Count: > 0, Asked: null })
            _replica.Parts.Gossip.SendHeartbeatSoon(now);
        _announced = link;
    }

    private static bool Answers(AuthorityLink link) => link is AuthorityLink.IsAuthority or AuthorityLink.Relays;

    private bool HasPeer(AuthorityLink link)
    {
        foreach (var peer in _peers.Values)
        {
            if (peer.Link == link) return true;
        }

        return false;
    }

    /// <summary>An authority is silent while it may lack updates or the first rows of a mirror.</summary>
    private IEnumerable<(Source Asker, PositionMessage Answer)> ListAnswers()
    {
        var isSure = IsAuthority
            ? _replica.Authority!.Pause.FindReason() is null && _context.Options.Hosting?.IsFilled() != false
            : OwnLink == AuthorityLink.Relays;
        var rank = IsAuthority || _hasPlainPeer ? _order.Chain.End.Rank : _proof?.Rank;
        return from asker in _askers
               where isSure && (IsAuthority || Covers(asker.Value.Needs))
               select (asker.Key, new PositionMessage(asker.Value.Id, rank));
    }

    private void Receive(PositionMessage message, Arrival arrival)
    {
        var (from, _) = arrival;
        if (message.Rank is not { } rank)
        {
            // The answer is hardly longer than the question, so it needs no token.
            if (OwnLink == AuthorityLink.None || (_askers.Count >= _context.Options.Gossip.MaxPeers && !_askers.ContainsKey(from))) return;
            _askers[from] = (message.Id, IsAuthority ? 0 : Ask());
            _hasStored = false;
            return;
        }

        var number = message.Id - _firstId;
        if (number > _sent || number <= _answer?.Number || !Answers(_peers.GetValueOrDefault(from).Link)) return;
        if (number >= _wanted && rank.CompareTo(_least) < 0) return;
        _answer = new Answer((uint)number, rank, from);
        if (!(_awaited?.Number >= _firstOfContact)) _awaited = _answer;
    }

    private bool IsShown(Answer? answer) => answer is not null && _order.Shown.End.Rank.CompareTo(answer.Rank) >= 0;

    private void Forget(Source peer)
    {
        if (_peers.Remove(peer) && (peer == _answer?.From || peer == _asked?.Whom)) BeginContact();
    }

    private void BeginContact() => _firstOfContact = Ask();

    private sealed record Answer(uint Number, (ulong Term, ulong Position) Rank, Source From);
}
