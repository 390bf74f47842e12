using System.Text.Json.Serialization;
using Scuttlegen;
using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace ReleaseProgram;

internal sealed record DepotSummary(int Parts, int Reservations);

[JsonSerializable(typeof(DepotSummary))]
internal sealed partial class DepotJson : JsonSerializerContext;

/// <summary>
/// A device of a <c>DepotHost</c>, in a program or in a browser. Its methods take and return only types of .NET, so that a later version
/// can call them in the assembly of a release.
/// </summary>
public class DepotDevice : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly RoomSet<DepotStore> _rooms;
    private readonly RoomSummaries<DepotSummary> _summaries;
    private readonly Dictionary<string, RoomLease<DepotStore>> _leases = [];

    /// <param name="address">Where the host has its rooms.</param>
    /// <param name="user">The user's id, which is also the bearer token.</param>
    /// <param name="configure">Sets the keys and the storage of a room.</param>
    public DepotDevice(string address, string user, Func<string, StoreOptions, StoreOptions> configure)
    {
        _rooms = new(DepotStore.OpenAsync, address, configure, _ => Task.FromResult<string?>(user));
        _summaries = _rooms.Summarize(
            static store => new DepotSummary(store.State.Parts.Count, store.State.Reservations.Count), DepotJson.Default.DepotSummary, "1");
    }

    public static string Describe(UnappliedCause cause) => $"{cause.Reason}, {cause.ReasonKind}, {cause.As<SoldOut>()?.Left}";

    /// <summary>Does one step of the device's work, in each room.</summary>
    /// <param name="step"><c>work</c> or <c>sync</c> with the host; <c>leave pending</c> without it.</param>
    public async Task RunAsync(string step)
    {
        foreach (var room in Site.Rooms)
        {
            await (step switch
            {
                "work" => WorkAsync(room),
                "sync" => SyncAsync(room),
                "leave pending" => ReserveAsync(room, "Pending", 1),
                _ => throw new ArgumentException($"There is no step '{step}'.", nameof(step)),
            });
        }
    }

    /// <summary>Does not wait for the host.</summary>
    public async Task ReserveAsync(string room, string name, int count) =>
        await (await OpenAsync(room)).DispatchAsync(new Reserved(name, count));

    /// <summary>Waits until the host has decided all updates of the room, and the device has the host's updates.</summary>
    public async Task SyncAsync(string room)
    {
        var sync = (await OpenAsync(room)).Sync;
        await Waiting.UntilAsync(() => sync.Status is { Phase: SyncPhase.UpToDate, PendingCount: 0 }, () => $"{room}: {sync.Status}");
    }

    /// <summary>Waits until the room has so many remarks, and its log begins with a cut that covers all but the last few.</summary>
    public async Task WhenCoveredAsync(string room, int remarks)
    {
        var store = await OpenAsync(room);
        await Waiting.UntilAsync(
            () => store.Statistics.UpdatesCut > 0
                && store.State.Initials.Length == remarks
                && store.History.Count(static update => update.Action is Remarked) < 5,
            () => $"{room}: {store.Statistics}");
    }

    /// <summary>Waits until the device has deleted a room that it has open.</summary>
    public Task WhenDeletedAsync(string room) => _leases[room].Ended.WaitAsync(Patience);

    public async Task<string[]> ListAsync() => [.. (await _rooms.ListAsync()).Select(static room => room.Room)];

    /// <summary>The list of rooms with their summaries, and then their states, pending updates and rejections.</summary>
    public async Task<string[]> DescribeAsync()
    {
        List<string> lines =
        [
            .. (await _rooms.ListAsync()).Select(static room => $"{room.Room} counts: {room.Pending} pending, {room.Rejected} rejected"),
            .. (await _summaries.ListAsync()).Select(static room => $"{room.Key} {room.Value}"),
        ];
        foreach (var room in Site.Rooms)
        {
            var store = await OpenAsync(room);
            var status = store.Sync.Status;
            lines.AddRange(store.State.Describe(room));
            lines.Add($"{room} has a cut: {store.Statistics.UpdatesCut > 0}");
            lines.AddRange(status.Pending.Select(update => $"{room} pending: {update.Action}"));
            lines.AddRange(status.Rejected.Select(kept => $"{room} rejected: {kept.Update.Action}: {Describe(kept.Cause)}"));
        }

        return [.. lines];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var lease in _leases.Values) await lease.DisposeAsync();
        await _rooms.DisposeAsync();
    }

    private async Task<DepotStore> OpenAsync(string room)
    {
        if (!_leases.ContainsKey(room)) _leases[room] = await _rooms.OpenAsync(room).WaitAsync(Patience);
        return _leases[room].Store;
    }

    /// <summary>The database accepts one reservation and rejects one. A guard rejects the third.</summary>
    private async Task WorkAsync(string room)
    {
        await ReserveAsync(room, "Accepted", 2);
        await ReserveAsync(room, "Too many", 9);
        await ReserveAsync(room, "Nothing", 0);
        await SyncAsync(room);
    }
}
