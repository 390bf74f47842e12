using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>One end of an asynchronous duplex stream in memory. Disposing it ends both directions after the written bytes.</summary>
internal sealed class MemoryConnection : Stream
{
    private const int MostUnreadWrites = 64;

    private readonly Channel<byte[]> _incoming = Channel.CreateBounded<byte[]>(MostUnreadWrites);
    private ReadOnlyMemory<byte> _rest;

    public MemoryConnection(MemoryConnection? otherEnd = null) => OtherEnd = otherEnd ?? new MemoryConnection(this);

    public MemoryConnection OtherEnd { get; }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_rest.IsEmpty && await _incoming.Reader.WaitToReadAsync(cancellationToken).ConfigureAwait(false))
            _rest = await _incoming.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
        var count = Math.Min(buffer.Length, _rest.Length);
        _rest[..count].CopyTo(buffer);
        _rest = _rest[count..];
        return count;
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var writer = OtherEnd._incoming.Writer;
        while (!writer.TryWrite(buffer.ToArray()))
        {
            if (!await writer.WaitToWriteAsync(cancellationToken).ConfigureAwait(false)) throw new IOException("The connection has ended.");
        }
    }

    public override void Flush()
    {
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _incoming.Writer.TryComplete();
        OtherEnd._incoming.Writer.TryComplete();
        base.Dispose(disposing);
    }
}
