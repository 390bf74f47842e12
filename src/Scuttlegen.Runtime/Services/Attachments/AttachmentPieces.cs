using System.Buffers;
using System.Collections.Concurrent;

namespace Scuttlegen.Attachments;

/// <summary>
/// The pieces of one file, wherever they are kept, and their verification. Devices and hosts derive from this class; applications do not
/// use it. Several threads may call it at a time.
/// </summary>
internal abstract class AttachmentPieces
{
    // The verified piece of each level that was used last for its hashes.
    private readonly ConcurrentDictionary<int, (int Piece, byte[] Bytes)> _hashes = [];

    /// <summary>Creates the object for a file.</summary>
    protected AttachmentPieces(Attachment file) => (File, Layout) = (file, new FileLayout(file.Length, file.IsEncrypted));

    /// <summary>The file.</summary>
    public Attachment File { get; }

    /// <summary>The number of pieces. Those with hashes come first.</summary>
    public int Count => Layout.PieceCount;

    internal FileLayout Layout { get; }

    /// <summary>The size of a piece, in bytes.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The file has no such piece.</exception>
    public int SizeOf(int piece)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(piece);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(piece, Count);
        return Layout.SizeOf(piece);
    }

    /// <summary>Reads a piece into borrowed memory, so that a transfer leaves no large garbage.</summary>
    /// <param name="piece">The piece.</param>
    /// <param name="use">Gets the verified bytes. They are valid until it completes.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="AttachmentUnavailableException">The piece is not available.</exception>
    public async Task ReadAsync(int piece, Func<ReadOnlyMemory<byte>, Task>? use, CancellationToken cancellationToken)
    {
        using var rented = MemoryPool<byte>.Shared.Rent(SizeOf(piece));
        var bytes = rented.Memory[..SizeOf(piece)];
        await FillAsync(piece, bytes, cancellationToken).ConfigureAwait(false);
        if (use is not null) await use(bytes).ConfigureAwait(false);
    }

    /// <summary>Whether bytes are this piece of this file. Reads the pieces that hold its hashes.</summary>
    /// <exception cref="AttachmentUnavailableException">A piece with hashes is not available.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The file has no such piece.</exception>
    public async Task<bool> IsGenuineAsync(int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        if (bytes.Length != SizeOf(piece)) return false;
        var level = Layout.Locate(piece).Level;
        var hashes = FileLayout.HashBlocks(bytes.Span, Layout.BlockBytesOf(level));
        if (level == Layout.TopLevel) return File.HasId(Layout.ComputeId(hashes));
        var (parent, offset) = Layout.FindHashes(piece);
        if (!_hashes.TryGetValue(level + 1, out var known) || known.Piece != parent)
        {
            known = (parent, new byte[SizeOf(parent)]);
            await FillAsync(parent, known.Bytes, cancellationToken).ConfigureAwait(false);
            _hashes[level + 1] = known;
        }

        return known.Bytes.AsSpan(offset, hashes.Length).SequenceEqual(hashes);
    }

    /// <summary>Opens a file that is not encrypted as a seekable stream. Reading an encrypted one throws.</summary>
    public Stream OpenRead() => new AttachmentStream(this, cipher: null);

    /// <summary>Fills memory that has the size of a piece with bytes that <see cref="IsGenuineAsync"/> has accepted.</summary>
    /// <exception cref="AttachmentUnavailableException">The piece is not available. The memory may then hold anything.</exception>
    protected internal abstract Task FillAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken);
}
