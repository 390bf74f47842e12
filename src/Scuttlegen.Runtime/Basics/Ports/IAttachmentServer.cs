using System.ComponentModel;

namespace Scuttlegen.Attachments;

/// <summary>
/// The server to which one store uploads its files, and from which it fetches those of others. <c>RoomSet</c> and <c>UseAttachmentHost</c>
/// provide one. Several threads may call it at a time. Each method throws an <see cref="AttachmentUnavailableException"/> if it fails.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IAttachmentServer
{
    /// <summary>Reserves room for a file.</summary>
    /// <returns>The first pieces that the server lacks, in ascending order. None if all are durable there.</returns>
    Task<IReadOnlyList<int>> ReserveAsync(Attachment file, CancellationToken cancellationToken);

    /// <summary>Uploads a piece of a reserved file. The piece with its hashes must be there already.</summary>
    Task WritePieceAsync(Attachment file, int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken);

    /// <summary>Fetches a piece into memory that has its size. The caller verifies it.</summary>
    /// <returns>Whether the answer had that size.</returns>
    Task<bool> TryReadPieceAsync(Attachment file, int piece, Memory<byte> destination, CancellationToken cancellationToken);
}

/// <summary>The bytes of an attachment cannot be read or uploaded now.</summary>
public sealed class AttachmentUnavailableException : IOException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="reason">Why the file is not available.</param>
    /// <param name="message">What has happened, and what to do.</param>
    /// <param name="innerException">The cause, if any.</param>
    public AttachmentUnavailableException(AttachmentUnavailableReason reason, string message, Exception? innerException = null)
        : base(message, innerException) => Reason = reason;

    /// <summary>Why the file is not available.</summary>
    public AttachmentUnavailableReason Reason { get; }
}

/// <summary>Why the bytes of an attachment are not available.</summary>
public enum AttachmentUnavailableReason
{
    /// <summary>The host cannot be reached. Try again later.</summary>
    Offline,

    /// <summary>The file's author has not uploaded all of it yet. Try again later.</summary>
    NotArrived,

    /// <summary>The host has deleted the file.</summary>
    Deleted,

    /// <summary>The host refuses: the user is signed out or lacks the right, or a limit is reached.</summary>
    Refused,

    /// <summary>The file is encrypted with a room key that this peer does not hold.</summary>
    MissingKey,

    /// <summary>The stored bytes are not those that the reference names.</summary>
    Damaged,
}
