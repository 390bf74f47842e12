using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>Keeps the files of a deleted room out of a new one with its name. Each upload begins with a reservation.</summary>
/// <param name="host">The host's files under the room's name.</param>
/// <param name="seat">The room's seat; <see langword="null"/> if its store stays offline.</param>
internal sealed class SeatFiles(IAttachmentServer host, HostConnection.Seat? seat) : IAttachmentServer
{
    public async Task<IReadOnlyList<int>> ReserveAsync(Attachment file, CancellationToken cancellationToken) =>
        seat is not null && await seat.MayUploadAsync(cancellationToken).ConfigureAwait(false)
            ? await host.ReserveAsync(file, cancellationToken).ConfigureAwait(false)
            : throw new AttachmentUnavailableException(AttachmentUnavailableReason.Offline, "The room is not connected to its host.");

    public Task WritePieceAsync(Attachment file, int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        host.WritePieceAsync(file, piece, bytes, cancellationToken);

    public Task<bool> TryReadPieceAsync(Attachment file, int piece, Memory<byte> destination, CancellationToken cancellationToken) =>
        host.TryReadPieceAsync(file, piece, destination, cancellationToken);
}
