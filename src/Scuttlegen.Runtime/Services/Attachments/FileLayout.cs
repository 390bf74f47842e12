using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Scuttlegen.Attachments;

/// <summary>
/// The hash tree of a file, whose shape follows from its length. Level 0 holds the chunks. Each further level holds the hashes of the
/// blocks below it, until one block is left. A level is stored and sent in pieces. They are numbered from the top level down.
/// </summary>
internal sealed class FileLayout
{
    /// <summary>The size of a chunk before it is encrypted, and of a block of hashes.</summary>
    public const int BlockBytes = 32 * 1024;

    /// <summary>So many encrypted chunks fit into one value of a key-value storage.</summary>
    public const int BlocksPerPiece = 31;

    public const int HashBytes = SHA256.HashSizeInBytes;

    private const int HashesPerBlock = BlockBytes / HashBytes;

    private readonly long _length;
    private readonly bool _isEncrypted;

    // The stored bytes of each level.
    private readonly List<long> _levels = [];

    public FileLayout(long length, bool isEncrypted)
    {
        (_length, _isEncrypted) = (length, isEncrypted);
        var blocks = Math.Max(1, Divide(length, BlockBytes));
        _levels.Add(length + (blocks * TagBytes));
        for (; blocks > 1; blocks = Divide(blocks, HashesPerBlock)) _levels.Add(blocks * HashBytes);
    }

    public int TopLevel => _levels.Count - 1;

    public int PieceCount => FirstPieceOf(0) + CountPieces(0);

    private int TagBytes => _isEncrypted ? IRoomCipher.TagSize : 0;

    public int FirstPieceOf(int level) => level == TopLevel ? 0 : FirstPieceOf(level + 1) + CountPieces(level + 1);

    /// <summary>The level of a piece, and its index there.</summary>
    public (int Level, int Index) Locate(int piece)
    {
        var level = TopLevel;
        for (; piece >= CountPieces(level); level--) piece -= CountPieces(level);
        return (level, piece);
    }

    public int BlockBytesOf(int level) => BlockBytes + (level == 0 ? TagBytes : 0);

    public int SizeOf(int piece)
    {
        var (level, index) = Locate(piece);
        long full = BlocksPerPiece * BlockBytesOf(level);
        return (int)Math.Min(full, _levels[level] - (index * full));
    }

    /// <summary>The piece that holds the hashes of a piece's blocks, and where they begin in it. The top piece has none.</summary>
    public (int Piece, int Offset) FindHashes(int piece)
    {
        var (level, index) = Locate(piece);
        return (FirstPieceOf(level + 1) + (index / HashesPerBlock), index % HashesPerBlock * BlocksPerPiece * HashBytes);
    }

    /// <summary>The hashes of the blocks in consecutive bytes of a level. An empty file has one empty block.</summary>
    public static byte[] HashBlocks(ReadOnlySpan<byte> bytes, int blockBytes)
    {
        var hashes = new byte[Math.Max(1, Divide(bytes.Length, blockBytes)) * HashBytes];
        for (var block = 0; block * HashBytes < hashes.Length; block++)
        {
            var rest = bytes[(block * blockBytes)..];
            SHA256.HashData(rest[..Math.Min(blockBytes, rest.Length)], hashes.AsSpan(block * HashBytes));
        }

        return hashes;
    }

    /// <summary>SHA-256 over <c>scuttlegen attachment 1</c>, the length, 1 if the file is encrypted or else 0, and the top hash.</summary>
    public byte[] ComputeId(ReadOnlySpan<byte> topHash)
    {
        Span<byte> length = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(length, _length);
        return SHA256.HashData([.. "scuttlegen attachment 1"u8, .. length, (byte)(_isEncrypted ? 1 : 0), .. topHash]);
    }

    private static long Divide(long total, long part) => (total + part - 1) / part;

    private int CountPieces(int level) => (int)Math.Max(1, Divide(_levels[level], BlocksPerPiece * BlockBytesOf(level)));
}
