using System.Buffers;

namespace Scuttlegen.Attachments;

/// <summary>Reads a file once, from start to end, and turns it into pieces.</summary>
internal static class FileSplitter
{
    private const int BlockBytes = FileLayout.BlockBytes, PieceBytes = FileLayout.BlocksPerPiece * BlockBytes;

    /// <param name="content">The file.</param>
    /// <param name="cipher">Encrypts the chunks; <see langword="null"/> if the room has no key.</param>
    /// <param name="write">Stores a piece under its level and its index there. The bytes are valid until it completes.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The reference.</returns>
    public static async Task<Attachment> SplitAsync(
        Stream content, ChunkCipher? cipher, Func<int, int, ReadOnlyMemory<byte>, Task> write, CancellationToken cancellationToken)
    {
        var begun = cipher?.BeginFile() ?? default;
        var storedBlock = BlockBytes + (cipher is null ? 0 : IRoomCipher.TagSize);
        using var plain = MemoryPool<byte>.Shared.Rent(PieceBytes);
        using var encrypted = MemoryPool<byte>.Shared.Rent(cipher is null ? 0 : FileLayout.BlocksPerPiece * storedBlock);
        var (hashes, length) = (new ArrayBufferWriter<byte>(), 0L);
        for (var (index, read) = (0, PieceBytes); read == PieceBytes; index++)
        {
            read = await content.ReadAtLeastAsync(plain.Memory[..PieceBytes], PieceBytes, throwOnEndOfStream: false, cancellationToken)
                .ConfigureAwait(false);
            if (read == 0 && index > 0) break;
            var piece = cipher is null ? plain.Memory[..read] : Encrypt(plain.Memory.Span[..read], length / BlockBytes);
            if ((length += read) > Attachment.MaxLength) throw new IOException("An attachment has at most 1 TiB.");
            hashes.Write(FileLayout.HashBlocks(piece.Span, storedBlock));
            await write(0, index, piece).ConfigureAwait(false);
        }

        var level = hashes.WrittenMemory;
        for (var number = 1; level.Length > FileLayout.HashBytes; number++, level = FileLayout.HashBlocks(level.Span, BlockBytes))
        {
            for (var start = 0; start < level.Length; start += PieceBytes)
                await write(number, start / PieceBytes, level[start..Math.Min(level.Length, start + PieceBytes)]).ConfigureAwait(false);
        }

        var nonce = new byte[Attachment.NonceSize];
        begun.CopyNonceTo(nonce);
        return new Attachment(new FileLayout(length, begun.IsEncrypted).ComputeId(level.Span), length, begun.Key, nonce);

        Memory<byte> Encrypt(ReadOnlySpan<byte> bytes, long chunk)
        {
            var written = 0;
            do
            {
                var size = Math.Min(BlockBytes, bytes.Length);
                cipher.Encrypt(begun, chunk++, bytes[..size], encrypted.Memory.Span.Slice(written, size + IRoomCipher.TagSize));
                written += size + IRoomCipher.TagSize;
                bytes = bytes[size..];
            }
            while (!bytes.IsEmpty);
            return encrypted.Memory[..written];
        }
    }
}
