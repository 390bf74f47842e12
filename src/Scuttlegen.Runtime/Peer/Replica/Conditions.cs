using Scuttlegen.Gossip;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Puts this peer's <see cref="PeerCondition"/> into its heartbeats, and keeps that of its server.</summary>
internal sealed class Conditions<TState> : Module
{
    private readonly Replica<TState> _replica;
    private readonly ModuleContext _context;
    private Source _server;
    private (SyncCause, HostTroubles) _announced;

    // The authority's last heartbeat, if this peer is a server too.
    private (Source Sender, ulong? TimeLimit)? _ofAuthority;

    public Conditions(Replica<TState> replica)
    {
        _replica = replica;
        _context = replica.Context;
        replica.Order?.Predictions.SkipsOthers = () => OfServer?.IsOnProbation == true;
        if (replica.Authority is not null) replica.Parts.Feeds.TimeKeeper ??= replica.Self.Peer;
    }

    /// <summary>The condition in the server's last heartbeat, even if the server has left since.</summary>
    public PeerCondition? LastOfServer { get; private set; }

    /// <summary>The condition of the server; <see langword="null"/> if it is away, or has nothing to say.</summary>
    public PeerCondition? OfServer => LastOfServer is { } last && _context.Members.TryGet(_server, out _) ? last : null;

    /// <summary>
    /// The latest time that the authority accepts; <see langword="null"/> if it is away, or is this peer. A server needs that too while it
    /// may not confirm, before and after a handover.
    /// </summary>
    public ulong? TimeLimit =>
        _ofAuthority is var (sender, limit) && sender.Peer == _replica.Order?.Authority && _context.Members.TryGet(sender, out _)
            ? limit
            : OfServer?.TimeLimit;

    private bool IsServer => _replica.Authority is not null || _context.Options.Hosting is not null;

    private SyncCause Cause =>
        _replica.Authority?.Pause.FindReason() is not null ? SyncCause.ServerPaused
        : _replica.Authority?.Pause.Failure is not null ? SyncCause.ServerFailure
        : _context.Options.Hosting is { } hosting ? hosting.FindCause()
        : _replica.Order is not null && Exhaustion.IsCauseOf(_replica.Parts.Timeline.Halt) ? SyncCause.Halted
        : SyncCause.None;

    private HostTroubles Troubles => _context.Options.Hosting?.FindTroubles() ?? HostTroubles.None;

    public override void TurnStored(TimeSpan now)
    {
        var present = (Cause, Troubles);
        if (present != _announced) _replica.Parts.Gossip.SendHeartbeatSoon(now);
        _announced = present;
    }

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat)
    {
        var authority = _replica.Authority;
        ulong? limit = authority is not null && _replica.Parts.Feeds.OrdersByClock ? _replica.Parts.Feeds.LatestAcceptedTime : null;
        var condition = new PeerCondition(IsServer, Cause, authority?.Confirmer.Probation?.IsOn == true, limit)
        {
            Throttled = IsServer ? _replica.Parts.Intake.Throttled.List(_context.Now) : [],
            Troubles = Troubles,
        };
        var isPlain = condition is (_, SyncCause.None, false, null) { Throttled: [], Troubles: HostTroubles.None };
        return isPlain ? heartbeat : heartbeat with { Condition = condition };
    }

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        member.IsHalted = heartbeat.Condition?.Cause == SyncCause.Halted;
        var peer = member.Source.Peer;
        var condition = heartbeat.Condition is { IsServer: true } said && MayBeServer(peer) ? said : null;
        if (IsServer && peer == _replica.Order?.Authority && peer != _replica.Self.Peer)
            _ofAuthority = (member.Source, condition?.TimeLimit);
        if (IsServer || (condition is null && peer != _server.Peer && peer != _replica.Order?.Authority)) return;
        _server = member.Source;
        LastOfServer = condition;

        // In a store without signatures, nothing else names the authority.
        if (condition?.TimeLimit is not null && _replica.Order is not null) _replica.Parts.Feeds.TimeKeeper = peer;
    }

    private bool MayBeServer(PeerId peer) => _replica.Order?.IsAuthority(peer) ?? _context.Members.Asked is not null;
}
