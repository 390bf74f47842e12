using System.Collections.Concurrent;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The decisions, mirrors and schedules of one open room.</summary>
internal sealed class RoomDuties<TState>
{
    private static readonly TimeSpan LongestFilling = TimeSpan.FromSeconds(10);

    private readonly HostParts<TState> _host;
    private readonly HostDuties<TState> _duties;
    private readonly ListedRoom _room;
    private readonly long _notedEnd;
    private readonly RoundLender<TState> _lender;
    private readonly List<ScheduleConsumer<TState>> _schedules;
    private readonly ConcurrentDictionary<PeerId, string?> _users = [];
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Call this before the store's first turn.</summary>
    public RoomDuties(HostParts<TState> host, ListedRoom room, FinalLog<TState> log, long decidedEnd, List<Backlog> earlier)
    {
        _host = host;
        _duties = host.Duties!;
        _room = room;
        _notedEnd = decidedEnd;
        _lender = new RoundLender<TState>(log, _duties.Routes, room.WasInterrupted);
        var settings = _duties.Settings;
        if (_duties.Tables is { } tables)
        {
            var handlers = _duties.Routes.Zip(settings.Decisions.Select(decision => ForRoom(decision.Handle)));
            var decisions = new DecisionSettings<TState>(Id, tables, [.. handlers], FindUserAsync, CheckOwnerAsync, decidedEnd);
            Decider = new Decider<TState>(_lender, decisions, earlier);
        }

        if (settings.Mirrors.Count > 0)
            Mirrors = new(_lender, settings.Mirrors) { ReadAsync = (mirror, stop) => _duties.ReadAsync(mirror, room.Name, stop) };
        _schedules =
            [.. settings.Schedules.Select(schedule => new ScheduleConsumer<TState>(_lender, Decider, schedule.Key, schedule.Value))];

        Func<DecisionCall<TState>, Task<Outcome>> ForRoom(Func<string, DecisionCall<TState>, Task<Outcome>> handle) =>
            call => handle(room.Name, call);
    }

    public Decider<TState>? Decider { get; }

    public MirrorConsumer<TState>? Mirrors { get; }

    public IEnumerable<Consumer> Consumers => Mirrors is null ? _schedules : [Mirrors, .. _schedules];

    /// <inheritdoc cref="RoundLender{TState}.IsInDoubt"/>
    public bool IsInDoubt => _lender.IsInDoubt;

    /// <summary>Without its table the host cannot set an alarm, so such a room stays due.</summary>
    public bool IsDone => Decider?.IsDone != false && (_host.Database.HasReportTables || Alarm is null);

    private string Id => DutyList.IdOf(_room.Name, _room.Genesis.Nonce.Span);

    private DateTimeOffset? Alarm => _schedules.Min(static schedule => schedule.Next);

    /// <summary>Starts the loops, which run until they are stopped. One fails if another instance has opened the room.</summary>
    public Task[] Start(CancellationToken stop) =>
        Decider is null ? [] : [Decider.RunAsync(stop), KeepNotingEndAsync(Decider, stop), _lost.Task.WaitAsync(stop)];

    /// <summary>Waits a little for the first rows of a new room, so that a device's first sync does not show empty tables.</summary>
    public async Task WhenFilledAsync(TState state, CancellationToken cancellationToken)
    {
        if (Mirrors?.FirstAttempt is not { IsCompleted: false } first || IsInDoubt || _lender.Pause is not null) return;
        if (_duties.Settings.Mirrors.Exists(mirror => mirror.IsEmptyIn(state)))
            await first.WaitAsync(LongestFilling, _host.Time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Deletes the copies of decided updates in the application's database.</summary>
    public Task EraseAsync(CancellationToken cancellationToken) =>
        _duties.Tables?.EraseAsync(Id, _lender.Log.End.Updates, cancellationToken) ?? Task.CompletedTask;

    /// <summary>Stores what the host needs to watch the room while it is closed.</summary>
    public Task NoteClosedAsync(TState confirmed)
    {
        if (IsInDoubt) return _host.DutyList.NoteDecidedAsync(_room, Decider!.End);
        var checksum = _duties.Settings.Mirrors.Aggregate(0L, (sum, mirror) => sum ^ mirror.ChecksumOf(mirror.TableIn(confirmed)));
        return _host.DutyList.NoteClosedAsync(_room, Alarm, checksum, Decider?.End);
    }

    /// <summary>A key stays with its first user.</summary>
    private async Task<string?> FindUserAsync(PeerId author) =>
        _users.GetValueOrDefault(author) ?? (_users[author] = await _host.Users.FindOwnerAsync(author).ConfigureAwait(false));

    /// <summary>An earlier opening can never claim the room, so it closes instead of trying again.</summary>
    private async Task CheckOwnerAsync()
    {
        if (await _host.DutyList.IsLastOpeningAsync(_room).ConfigureAwait(false)) return;
        var cause = new IOException($"The room '{_room.Name}' was deleted, or another instance has opened it.");
        _lost.TrySetException(cause);
        throw cause;
    }

    /// <summary>A crash and a restore of the application's database may come together, so this cannot wait until the room closes.</summary>
    private async Task KeepNotingEndAsync(Decider<TState> decider, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(HostProgress<TState>.Interval, _host.Time);
        for (var noted = _notedEnd; await timer.WaitForNextTickAsync(stop).ConfigureAwait(false);)
        {
            try
            {
                var end = decider.End;
                if (end != noted) await _host.DutyList.NoteDecidedAsync(_room, end).ConfigureAwait(false);
                noted = end;
            }
            catch (Exception failure) when (failure is IOException or System.Data.Common.DbException)
            {
                _host.Logger.BacklogNotStored(failure, _room.Name);
            }
        }
    }
}
