using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Puts together the work that follows from the application's registrations, for one opening of a room.</summary>
internal sealed class RoomWork<TState>
{
    private readonly HostParts<TState> _host;
    private readonly ListedRoom _room;
    private readonly RoundLender<TState>? _lender;
    private readonly Decider<TState>? _decider;
    private readonly List<ScheduleRunner<TState>> _schedules = [];

    /// <summary>Call this before the store's first turn.</summary>
    public RoomWork(HostParts<TState> host, ListedRoom room, FinalLog<TState> log, long decidedEnd, List<Backlog> earlier)
    {
        _host = host;
        _room = room;
        Log = log;
        var known = host.DecidedKinds.Known;
        OwnEdits = host.Settings.Duties.OwnEdits.ConvertAll(create => create(room.Name, log));
        var decisions = new RoomDecisions<TState>(host, room, decidedEnd) { OwnEdits = OwnEdits };
        if (!host.Settings.Duties.IsEmpty || !known.Lacking.IsEmpty)
        {
            _lender = new RoundLender<TState>(log, host.Decisions?.Routes ?? [], room.WasInterrupted) { Lacking = known.Lacking };
            if (decisions.HasDatabase) Missed = new MissedDecisions<TState>(_lender, decisions, known, host.Supervisor, earlier);
            if (decisions.HasDatabase || !known.Lacking.IsEmpty) _decider = new Decider<TState>(_lender, decisions, Missed, earlier);
            if (host.Mirrors is { } mirrors)
                Mirrors = new(_lender, mirrors, new EditBacklog<TState>(_lender, mirrors, decisions, _decider), room.Name, earlier);
            _schedules = [.. host.Settings.Duties.Schedules.Select(each =>
                new ScheduleRunner<TState>(_lender, _decider, each.Key, each.Value(), host.Options.StuckAfter, earlier))];
        }

        if (decisions.HasDatabase || host.Options.KeepHistory is not null)
            Pruner = new Pruner<TState>(log, _lender, decisions, Missed, host);
        Consumers = new RoomConsumers<TState>(host, room, log, Mirrors, earlier);
        All = [.. ((IRoomWork?[])[Consumers, _decider, Missed, .. Mirrors?.Reports ?? [], Pruner, .. _schedules]).OfType<IRoomWork>()];
    }

    public FinalLog<TState> Log { get; }

    public List<IRoomWork> All { get; }

    public RoomConsumers<TState> Consumers { get; }

    public MirrorConsumer<TState>? Mirrors { get; }

    public MissedDecisions<TState>? Missed { get; }

    public List<IOwnEdits<TState>> OwnEdits { get; }

    public Pruner<TState>? Pruner { get; }

    /// <inheritdoc cref="RoundLender{TState}.IsInDoubt"/>
    public bool IsInDoubt => _lender?.IsInDoubt == true;

    /// <inheritdoc cref="Decider{TState}.IsStalled"/>
    public bool IsStalled => _decider?.IsStalled == true;

    public HostTroubles Troubles =>
        (Mirrors?.IsFailing == true ? HostTroubles.MirrorFails : 0) | (_decider?.IsFailing == true ? HostTroubles.DecisionFails : 0);

    private DateTimeOffset? Alarm => _schedules.Min(static schedule => schedule.Next);

    /// <summary>Says why the work stalls all devices, if it does.</summary>
    public SyncCause? FindStall() =>
        IsStalled ? SyncCause.ServerFailure : Mirrors is { IsFailing: true, IsFilled: false } ? SyncCause.MirrorFailure : null;

    /// <summary>Stores what the host needs to watch the room while it is closed.</summary>
    public Task NoteClosedAsync(Store<TState> store) =>
        _lender is null && Pruner is null ? Task.CompletedTask
        : IsInDoubt ? _host.DutyList.NoteDecidedAsync(_room, _decider!.End)
        : _host.DutyList.NoteClosedAsync(
            _room, ((DateTimeOffset?[])[Alarm, Pruner?.Next]).Min(), _host.Mirrors?.ChecksumOf(store.ConfirmedState) ?? 0, _decider?.End);
}
