using Orleans;
using Orleans.Concurrency;
using Orleans.Runtime;
using Orleans.Services;

namespace Scuttlegen.Rooms;

/// <summary>
/// The calls between instances: the members of <see cref="IRoomRouter{TState}"/>, and <see cref="DeliverAsync"/>. Two builds of an
/// application run together during its upgrade. So a changed method needs a new alias: Orleans refuses a call with an unknown one.
/// </summary>
[Alias("Scuttlegen.Instance")]
internal interface IInstance : IGrainService
{
    // A verdict takes as long as its room is paused. A call also ends if it is cancelled, or if the other instance is given up.
    private const string Patient = "20.00:00:00";

    [Alias("Deliver")]
    Task DeliverAsync(SiloAddress from, [Immutable] Parcel[] parcels);

    /// <returns>The room's genesis, store id and source; <see langword="null"/> if the device may not enter.</returns>
    [Alias("Enter")]
    Task<(byte[] Genesis, byte[] Store, byte[] Self)?> EnterAsync(
        SiloAddress from, Guid seat, string room, byte[]? key, byte[] person, byte[] claims);

    [Alias("UpdateSeat")]
    Task<bool> UpdateSeatAsync(Guid seat);

    [Alias("Read")]
    Task<byte[]> ReadAsync(string room, CancellationToken cancellationToken);

    [Alias("DispatchGroup")]
    [ResponseTimeout(Patient)]
    Task<(int Reason, string? Kind, string? DecidedBy, string? Detail)?> DispatchGroupAsync(
        string room, (string Kind, byte[] Bytes)[] actions, byte[]? alias, CancellationToken cancellationToken);

    [Alias("ReadHistory")]
    Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(string room, byte[]? bookmark, CancellationToken cancellationToken);

    [Alias("Cut")]
    [ResponseTimeout(Patient)]
    Task<((long Number, long Updates, long Bytes, DateTimeOffset Made)? Cut, string? Refusal)> CutAsync(
        string room, (TimeSpan OlderThan, TimeSpan Remember, bool GiveUpUnreadable)? options, CancellationToken cancellationToken);

    [Alias("FindFiles")]
    Task<(string[]? Files, bool IsQuiet)> FindFilesAsync(string room, CancellationToken cancellationToken);

    [Alias("Wake")]
    Task WakeAsync(string room, CancellationToken cancellationToken);

    [Alias("FetchAll")]
    [ResponseTimeout(Patient)]
    Task FetchAllAsync(string room, byte[] device, CancellationToken cancellationToken);

    [Alias("FindVerdicts")]
    Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(string room, string[] stamps, CancellationToken cancellationToken);

    [Alias("Copy")]
    Task<(byte[] Genesis, byte[] Version, byte[] Log)> CopyAsync(
        string room, byte[] key, byte[] person, byte[] claims, CancellationToken cancellationToken);

    [Alias("Refresh")]
    [ResponseTimeout(Patient)]
    Task RefreshAsync(string room, CancellationToken cancellationToken);

    [Alias("Retry")]
    Task RetryAsync(string room, CancellationToken cancellationToken);

    [Alias("Skip")]
    Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken);

    [Alias("RemoveDevice")]
    Task RemoveDeviceAsync(byte[] person, byte[] key);

    [Alias("Recheck")]
    Task RecheckAsync(byte[] person);

    [Alias("RecheckRoom")]
    Task RecheckRoomAsync(string room);

    [Alias("Resume")]
    Task ResumeAsync(CancellationToken cancellationToken);

    [Alias("HasTicket")]
    Task<bool> HasTicketAsync(byte[] person, string ticket);

    [Alias("NoteErased")]
    Task NoteErasedAsync(string room, bool isDeleted);
}

/// <summary>What one end of a seat tells the other.</summary>
/// <param name="Seat">The seat.</param>
/// <param name="Kind">What the bytes mean.</param>
/// <param name="Bytes">Depends on the kind. If several parcels of a call share an array, Orleans sends it once.</param>
/// <param name="Peer">The source for which a frame is meant; <see langword="null"/> for all.</param>
[GenerateSerializer]
[Immutable]
[Alias("Scuttlegen.Parcel")]
internal readonly record struct Parcel(Guid Seat, ParcelKind Kind, byte[] Bytes, byte[]? Peer = null);

[GenerateSerializer]
[Alias("Scuttlegen.ParcelKind")]
internal enum ParcelKind
{
    /// <summary>A frame of the room's store.</summary>
    Frame = 0,

    /// <summary>The device's connection has joined. The bytes are the length of its longest frame.</summary>
    Connected = 1,

    /// <summary>The device's connection has dropped frames. The bytes say why, in UTF-8.</summary>
    FramesLost = 2,

    /// <summary>The sender has given the seat up.</summary>
    Closed = 3,
}
