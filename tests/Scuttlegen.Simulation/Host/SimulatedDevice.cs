using System.Runtime.CompilerServices;
using Scuttlegen.Rooms;
using Scuttlegen.Streams.Tests;

namespace Scuttlegen.Simulation.Host;

/// <summary>A user's device with a production <see cref="RoomSet{TStore}"/>. It keeps its disk when it crashes.</summary>
/// <param name="world">The world.</param>
/// <param name="name">The name of the user.</param>
/// <param name="findHost">Returns the host, if it is running.</param>
/// <param name="watch">Gets work in the background, which must not fail.</param>
/// <param name="open">Opens a store.</param>
/// <param name="findConfirmed">Returns the confirmed orders of a store.</param>
#pragma warning disable CA1001 // A killed process disposes of nothing.
internal sealed class SimulatedDevice<TStore>(
    World world,
    string name,
    Func<SimulatedHost?> findHost,
    Action<Task> watch,
    Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open,
    Func<TStore, IEnumerable<int>> findConfirmed)
    where TStore : class, IGossipStore
#pragma warning restore CA1001
{
    private readonly Dictionary<string, StrongBox<LogContent>> _disk = [];
    private readonly SortedDictionary<string, RoomLease<TStore>> _leases = new(StringComparer.Ordinal);
    private SimulatedProcess? _process;
    private RoomSet<TStore> _rooms = null!;
    private MemoryDuplex[] _connection = [];

    public string Name => name;

    public bool IsOnline
    {
        get;
        set
        {
            field = value;
            if (!value) Disconnect();
        }
    } = true;

    public IEnumerable<(string Room, TStore Store)> OpenRooms => _leases.Select(static lease => (lease.Key, lease.Value.Store));

    /// <summary>The orders that were confirmed in rooms that it has closed.</summary>
    public HashSet<int> Confirmed { get; } = [];

    public void Disconnect() => Array.ForEach(_connection, static end => end.Dispose());

    public void StopReading(Task until) => _connection.FirstOrDefault()?.Pause = until;

    public void Kill() => _process?.Kill();

    /// <summary>Starts the application. If it is running, it crashes first.</summary>
    public async Task StartAsync()
    {
        Kill();
        _leases.Clear();
        Disconnect();
        var process = _process = new SimulatedProcess(world, name);
        _rooms = new RoomSet<TStore>(
            open,
            $"ws://{SimulatedHost.Name}/shops",
            (room, options) => process.Configure(options) with { StorageFactory = _ => new LogFile(FileOf(room), process.WorkAsync) },
            configureConnection: options => options with
            {
                // The pause is drawn without a seed, but now always ends at the next tick.
                ReconnectDelayMin = SimulatedProcess.Tick,
                ReconnectDelayMax = SimulatedProcess.Tick,
                Connect = token => ConnectAsync(process, token),
            });
        await _rooms.ListAsync();
    }

    public async Task<TStore> OpenAsync(string room)
    {
        if (!_leases.TryGetValue(room, out var lease)) lease = _leases[room] = await _rooms.OpenAsync(room);
        return lease.Store;
    }

    public async Task CloseAllAsync()
    {
        var leases = _leases.Values.ToList();
        var confirmed = leases.SelectMany(lease => findConfirmed(lease.Store)).ToList();
        _leases.Clear();
        foreach (var lease in leases) await lease.DisposeAsync();
        Confirmed.UnionWith(confirmed);
    }

    private StrongBox<LogContent> FileOf(string room) =>
        _disk.TryGetValue(room, out var file) ? file : _disk[room] = LogFile.Create(world, name);

    private async Task<Stream> ConnectAsync(SimulatedProcess process, CancellationToken cancellationToken)
    {
        do await process.WaitAsync(1, cancellationToken);
        while (!IsOnline || findHost() is null);
        var (own, other) = MemoryDuplex.CreatePair();
        _connection = [own, other];
        watch(findHost()!.ServeAsync(name, other));
        return own;
    }
}
