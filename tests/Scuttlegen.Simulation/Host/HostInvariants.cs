using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation.Host;

/// <summary>Compares what host and devices say with the host's disk, and with what has reached the back office.</summary>
internal sealed class HostInvariants(SimulatedProcess observer, BackOffice office, IReadOnlyList<SimulatedDevice<ShopStore>> devices)
{
    // How long a device may take to notice that it lacks something, and a starting host to open its rooms.
    private static readonly TimeSpan DeviceGrace = TimeSpan.FromSeconds(45), StartGrace = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, (LogContent Log, Shop State)> _rooms = [];

    // When each order was first seen on the disk as accepted.
    private readonly Dictionary<int, TimeSpan> _acceptedAt = [];

    // The unfinished attempts to judge that the last host has found in each room.
    private readonly Dictionary<string, List<Origin>> _attempts = [];
    private int _deathsWhileJudging;

    /// <summary>The valid orders that were durable on a device, with their rooms.</summary>
    public Dictionary<int, string> Placed { get; } = [];

    /// <summary>The effects and rooms for which the host has reported missed updates, with the orders that were accepted by then.</summary>
    public HashSet<(string Effect, int Order)> InReportedGaps { get; } = [];

    /// <summary>The rooms in which a rollback has left orders without mail, until the operator ends that report.</summary>
    public HashSet<string> LeftByRollback { get; } = [];

    private World World => observer.World;

    public Shop StateOf(string room) => _rooms[room].State;

    /// <summary>Reads the confirmed states from copies of the logs, without their saved states.</summary>
    public async Task ReadAsync(HostDisk disk, IEnumerable<string> rooms)
    {
        foreach (var room in rooms)
        {
            var log = disk.LogOf(room) with { SavedState = [], Values = [], IsCopy = false };
            if (_rooms.GetValueOrDefault(room).Log is { } known && known.Batches == log.Batches && known.Cut == log.Cut) continue;
            await using var store = await ShopStore.OpenAsync(o => observer.Configure(o) with
            {
                Room = room,
                Genesis = HostDisk.GenesisOf(room),
                StorageFactory = _ => new LogFile(new(log), static () => Task.CompletedTask),
            });
            var state = store.ConfirmedState;
            foreach (var lost in _rooms.GetValueOrDefault(room).State?.Orders.Except(state.Orders) ?? []) _acceptedAt.Remove(lost);
            foreach (var order in state.Orders) _acceptedAt.TryAdd(order, World.Now);
            _rooms[room] = (log, state);
            RequireNone(state.Bills.Where((order, index) => state.Bills.IndexOf(order) < index), "Billed twice");
            RequireNone(state.Orders.Intersect([Shop.OrderInFullRoom]), "Accepted in a full room");
        }
    }

    /// <summary>Notes the rooms with orders without mail that a host has accepted before it is rolled back.</summary>
    public void NoteRollback(SimulatedHost stopped) => LeftByRollback.UnionWith(_rooms.Keys.Where(room =>
        Unhandled(BackOffice.Mail, StateOf(room).Orders).Any(order => _acceptedAt[order] > stopped.StartedAt)));

    /// <summary>
    /// Counts the rooms in which the last process has left a new note of its probation. A starting host cannot tell whether the update has
    /// killed that process, or whether a crash, a backup or a full disk came between the two notes about it.
    /// </summary>
    public void NoteStart(HostDisk disk, IEnumerable<string> rooms)
    {
        foreach (var room in rooms)
        {
            var attempts = new List<Origin>();
            var note = new CborReader(disk.LogOf(room).Values.GetValueOrDefault("order/probation", [0]));
            note.ReadInt64();
            while (!note.IsAtEnd) attempts.Add(new Origin(note.ReadSource(), note.ReadHash64(), note.ReadUInt64()));
            if (attempts.Count > 0 && !attempts.SequenceEqual(_attempts.GetValueOrDefault(room, []))) _deathsWhileJudging++;
            _attempts[room] = attempts;
        }
    }

    /// <summary>Whenever health or a device's status says that all is well, it is.</summary>
    public async Task CheckClaimsAsync(SimulatedHost host)
    {
        foreach (var device in devices)
        {
            foreach (var (room, store) in device.OpenRooms.Where(static open => open.Store.Sync.Status.Phase == SyncPhase.UpToDate))
                RequireNone(OlderThan(DeviceGrace, room).Except(store.ConfirmedState.Orders), $"{device.Name} is up to date, but lacks");
        }

        var health = await host.CheckHealthAsync();
        World.See(health.Status == HealthStatus.Healthy ? "a healthy host" : "a degraded host");
        var running = World.Now - host.StartedAt;
        if (health.Status != HealthStatus.Healthy || running < StartGrace) return;
        Assert.True(LeftByRollback.Count == 0, "The host is healthy, but a removed effect has left work.");
        foreach (var room in _rooms.Keys)
        {
            var overdue = OlderThan(SimulatedHost.StuckAfter + StartGrace, room).ToList();
            foreach (var effect in host.Effects) RequireNone(Unhandled(effect, overdue), $"The host is healthy, but '{effect}' lacks");

            // A crash may have lost the time since when a table is behind.
            if (running >= SimulatedHost.StuckAfter + StartGrace)
                RequireNone(overdue.Except(office.Tables[room].Orders), "The host is healthy, but the table lacks");
        }
    }

    /// <summary>Each accepted action has reached each effect, and each table equals its state.</summary>
    public async Task CheckEndAsync(SimulatedHost host)
    {
        var health = await host.CheckHealthAsync();
        Assert.True(health.Status == HealthStatus.Healthy, health.Description);
        foreach (var (room, (_, state)) in _rooms)
        {
            foreach (var effect in host.Effects) RequireNone(Unhandled(effect, state.Orders), $"The effect '{effect}' never got");
            RequireNone(state.Orders.Except(state.Bills).Where(order => !IsGivenUp(BackOffice.Bill, order)), "Never billed");
            Assert.Equal(state.Orders, office.Tables[room].Orders);
            Assert.Distinct(state.Orders);
        }
    }

    public List<int> FindUnaccepted() => [.. Placed.Keys.Where(order => !StateOf(Placed[order]).Orders.Contains(order))];

    /// <summary>A valid order is only rejected in a full room, or after two deaths while it was judged. Its device then lists it.</summary>
    public void CheckHandedBack(List<int> unaccepted)
    {
        var all = devices.SelectMany(static device => device.OpenRooms).SelectMany(static open => open.Store.Sync.Status.Rejected).ToList();
        var listed = all.Where(static rejected => rejected.Cause.Message.Contains("the room is full", StringComparison.Ordinal))
            .Concat(all.Where(static rejected => rejected.Cause.Message.Contains("died twice", StringComparison.Ordinal))
                .Take(_deathsWhileJudging / 2))
            .SelectMany(static rejected => rejected.Update.GetParts())
            .Select(static part => (part.Action as Noted)?.Order ?? (part.Action as Ordered)?.Order ?? 0);
        RequireNone(unaccepted.Except(listed), "Never accepted");
    }

    private static void RequireNone(IEnumerable<int> orders, string what)
    {
        if (orders.ToList() is [_, ..] found) throw new InvalidOperationException($"{what}: orders {string.Join(", ", found)}.");
    }

    private bool IsGivenUp(string effect, int order) =>
        InReportedGaps.Contains((effect, order)) || office.Skipped.Contains(office.Keys.GetValueOrDefault((effect, order), ""));

    private IEnumerable<int> Unhandled(string effect, IEnumerable<int> orders) =>
        orders.Where(order => !office.Done.Contains(office.Keys.GetValueOrDefault((effect, order), "")) && !IsGivenUp(effect, order));

    private IEnumerable<int> OlderThan(TimeSpan age, string room) =>
        StateOf(room).Orders.Where(order => World.Now - _acceptedAt[order] >= age);
}
