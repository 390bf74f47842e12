using System.Text;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;
using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace ReleaseProgram;

/// <summary>
/// A device of a host, in a program or in a browser. Its methods take and return only types of .NET, so that a later version can call them
/// in the assembly of a release.
/// </summary>
/// <param name="address">Where the host has its rooms.</param>
/// <param name="user">The user's id, which is also the bearer token.</param>
/// <param name="configure">Sets the keys and the storage of a room.</param>
public class SiteDevice(string address, string user, Func<string, StoreOptions, StoreOptions> configure) : IAsyncDisposable
{
    /// <summary>The text that the host bans while the device is offline.</summary>
    public const string Draft = "Draft";

    // Two chunks, so that a file also has a level of hashes.
    private const int PhotoBytes = 33_000;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly RoomSet<SiteStore> _rooms = new(SiteStore.OpenAsync, address, configure, _ => Task.FromResult<string?>(user));
    private readonly Dictionary<string, RoomLease<SiteStore>> _leases = [];
    private PresenceSlot<SitePosition>? _position;

    /// <summary>Where the others are, after <see cref="ShowPositionAsync"/>.</summary>
    public string[] OtherPositions => [.. _position!.Others.Select(static other => other.Value.Place)];

    /// <summary>Does one step of the device's work, in each room.</summary>
    /// <param name="step"><c>work</c> or <c>sync</c> with the host; <c>draft</c> or <c>leave pending</c> without it.</param>
    public async Task RunAsync(string step)
    {
        foreach (var room in Site.Rooms)
        {
            await (step switch
            {
                "work" => WorkAsync(room),
                "draft" => DraftAsync(room),
                "sync" => SyncAsync(room),
                "leave pending" => LeavePendingAsync(room),
                _ => throw new ArgumentException($"There is no step '{step}'.", nameof(step)),
            });
        }
    }

    /// <summary>Adds findings in one update, and does not wait for the host.</summary>
    public async Task AddAsync(string room, params string[] findings) =>
        await (await OpenAsync(room)).DispatchAsync([.. findings.Select(static text => new Found(text))]);

    /// <summary>Uploads a file that no update names, and returns its reference.</summary>
    public async Task<string> UploadAsync(string room, string content)
    {
        var store = await OpenAsync(room);
        var photo = await AddPhotoAsync(store, content);
        await store.Attachments.WhenUploadedAsync(photo).WaitAsync(Patience);
        return photo.ToString();
    }

    /// <summary>Waits until the host has all updates and files of the room, and the device has the host's updates.</summary>
    public async Task SyncAsync(string room)
    {
        var sync = (await OpenAsync(room)).Sync;
        await Waiting.UntilAsync(
            () => sync.Status is { Phase: SyncPhase.UpToDate, PendingCount: 0, PendingFiles: 0 }, () => $"{room}: {sync.Status}");
    }

    public async Task<string> GetPhaseAsync(string room) => (await OpenAsync(room)).Sync.Status.Phase.ToString();

    public async Task ShowPositionAsync(string room, string place) => _position = (await OpenAsync(room)).Join(new SitePosition(place));

    public Task FollowAsync(params string[] rooms) => _rooms.FollowAsync(rooms);

    /// <summary>Counts the work of each room, without opening it.</summary>
    public async Task<string[]> ListAsync() =>
        [.. (await _rooms.ListAsync()).Select(static room => $"{room.Room} counts: {room.Pending} pending, {room.Rejected} rejected")];

    /// <summary>The list of rooms, and then their states, pending updates and rejections.</summary>
    public async Task<string[]> DescribeAsync()
    {
        List<string> lines = [.. await ListAsync()];
        foreach (var room in Site.Rooms)
        {
            var store = await OpenAsync(room);
            lines.AddRange(await SiteText.DescribeAsync(room, store.State, photo => Task.FromResult(store.Attachments.OpenRead(photo))));
            var status = store.Sync.Status;
            lines.Add($"{room} confirmed: {string.Join(", ", store.ConfirmedState.Findings)}");
            lines.Add($"{room} has a cut: {store.Statistics.UpdatesCut > 0}");
            lines.AddRange(status.Pending.Select(update => $"{room} pending: {Describe(update)}"));
            lines.AddRange(status.Rejected.Select(kept => $"{room} rejected: {Describe(kept.Update)} by {kept.Cause.Reason}"));
        }

        return [.. lines];
    }

    public async ValueTask DisposeAsync()
    {
        _position?.Dispose();
        foreach (var lease in _leases.Values) await lease.DisposeAsync();
        await _rooms.DisposeAsync();
    }

    private static string Describe(Update update) => update.Action switch
    {
        Found found => $"{update.Stamp} finding {found.Text}",
        ReportEdited edited => $"{update.Stamp} edit {edited.Edit.Text}",
        _ => $"{update.Stamp} {update.Kind}",
    };

    private static Task<Attachment> AddPhotoAsync(SiteStore store, string content) =>
        store.Attachments.AddAsync(new MemoryStream(Encoding.ASCII.GetBytes(content.PadRight(PhotoBytes, '.'))));

    private static async Task AppendAsync(SiteStore store, string text, string format)
    {
        var site = store.State;
        var end = site.Report.Length;
        foreach (var (edit, marks) in site.Marks.PrepareEdits(site.Report, [new(end, 0, text)], [new(end, text.Length, format, "true")]))
            await store.DispatchAsync(new ReportEdited(edit, marks));
    }

    private async Task<SiteStore> OpenAsync(string room)
    {
        if (!_leases.ContainsKey(room)) _leases[room] = await _rooms.OpenAsync(room).WaitAsync(Patience);
        return _leases[room].Store;
    }

    private async Task WorkAsync(string room)
    {
        var store = await OpenAsync(room);
        await AddAsync(room, "Rust", "Mould");
        await AppendAsync(store, "Begun", "bold");
        var photo = await AddPhotoAsync(store, "Uploaded");
        await store.DispatchAsync(new PhotoAttached(photo));
        await store.Attachments.PinAsync(photo);
        await SyncAsync(room);
    }

    /// <summary>The last edit builds on one that will be rejected, so the host must keep the places of that one.</summary>
    private async Task DraftAsync(string room)
    {
        var store = await OpenAsync(room);
        await AddAsync(room, Draft);
        await AppendAsync(store, Draft, "italic");
        await AppendAsync(store, "Kept", "underline");
    }

    private async Task LeavePendingAsync(string room)
    {
        var store = await OpenAsync(room);
        await AddAsync(room, "Pending");
        await AppendAsync(store, "Pending", "strike");
        await store.DispatchAsync(new PhotoAttached(await AddPhotoAsync(store, "Pending")));
    }
}
