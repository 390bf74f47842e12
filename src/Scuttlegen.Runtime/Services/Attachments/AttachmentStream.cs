namespace Scuttlegen.Attachments;

/// <summary>Reads the plaintext of a file from its verified pieces. It holds one piece at a time.</summary>
/// <param name="pieces">The pieces.</param>
/// <param name="cipher">The room's keys, if this peer has any.</param>
/// <param name="owned">Is disposed with the stream.</param>
internal sealed class AttachmentStream(AttachmentPieces pieces, ChunkCipher? cipher, IDisposable? owned = null) : Stream
{
    private const int BlockBytes = FileLayout.BlockBytes;

    // Not from a pool: the stream may be disposed while a read still fills it.
    private byte[] _buffer = [];
    private (int Number, int Size) _piece = (-1, 0);
    private (long Number, byte[]? Bytes) _decrypted = (-1, null);
    private long _position;
    private bool _isDisposed;

    public override bool CanRead => !_isDisposed;

    public override bool CanSeek => !_isDisposed;

    public override bool CanWrite => false;

    public override long Length => pieces.File.Length;

    public override long Position
    {
        get => _position;
        set
        {
            ArgumentOutOfRangeException.ThrowIfNegative(value);
            _position = value;
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        cancellationToken.ThrowIfCancellationRequested();
        if (buffer.IsEmpty || _position >= Length) return 0;
        if (pieces.File.Key is { } key && cipher?.Holds(key) != true)
        {
            throw new AttachmentUnavailableException(
                AttachmentUnavailableReason.MissingKey, $"The file is encrypted with the room key {key}, which this peer does not hold.");
        }

        var chunk = _position / BlockBytes;
        var number = pieces.Layout.FirstPieceOf(0) + (int)(chunk / FileLayout.BlocksPerPiece);
        if (_piece.Number != number) await LoadAsync(number, cancellationToken).ConfigureAwait(false);
        var rest = _buffer.AsSpan(((int)(chunk % FileLayout.BlocksPerPiece) * pieces.Layout.BlockBytesOf(0)).._piece.Size);
        var plain = (pieces.File.IsEncrypted ? Decrypt(chunk, rest) : rest)[(int)(_position % BlockBytes)..];
        var count = Math.Min(plain.Length, buffer.Length);
        plain[..count].CopyTo(buffer.Span);
        _position += count;
        return count;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => OperatingSystem.IsBrowser()
        ? throw new NotSupportedException("A browser cannot wait for a file. Use ReadAsync or CopyToAsync.")
        : Task.Run(() => ReadAsync(buffer, offset, count)).GetAwaiter().GetResult();

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = offset + (origin == SeekOrigin.Begin ? 0 : origin == SeekOrigin.Current ? _position : Length);

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException("An attachment cannot be changed. Add another one.");

    public override void Write(byte[] buffer, int offset, int count) => SetLength(0);

    protected override void Dispose(bool disposing)
    {
        if (!Interlocked.Exchange(ref _isDisposed, true)) owned?.Dispose();
        base.Dispose(disposing);
    }

    private async Task LoadAsync(int number, CancellationToken cancellationToken)
    {
        var size = pieces.SizeOf(number);
        if (_buffer.Length < size) _buffer = new byte[size];

        // A read that fails leaves bytes in the buffer that are not verified.
        _piece = (-1, 0);
        await pieces.FillAsync(number, _buffer.AsMemory(0, size), cancellationToken).ConfigureAwait(false);
        _piece = (number, size);
    }

    private Span<byte> Decrypt(long chunk, ReadOnlySpan<byte> rest)
    {
        var size = Math.Min(BlockBytes, rest.Length - IRoomCipher.TagSize);
        var plain = _decrypted.Bytes ?? new byte[BlockBytes];
        if (_decrypted.Number == chunk) return plain.AsSpan(0, size);
        var isIntact = cipher!.TryDecrypt(pieces.File, chunk, rest[..(size + IRoomCipher.TagSize)], plain.AsSpan(0, size));
        _decrypted = (isIntact ? chunk : -1, plain);
        return isIntact
            ? plain.AsSpan(0, size)
            : throw new AttachmentUnavailableException(
                AttachmentUnavailableReason.Damaged, "The file cannot be decrypted. It may have been added in another room.");
    }
}
