using System.Net.WebSockets;

namespace Scuttlegen.Streams;

/// <summary>A WebSocket in a browser, which is closed when an operation on it is cancelled.</summary>
/// <remarks>
/// If .NET 11 cancels an operation there, it marks the WebSocket as ended and leaves the browser's connection open. Neither
/// <c>Abort</c> nor <c>Dispose</c> closes it afterwards. So no operation gets the token: the token aborts the WebSocket instead.
/// </remarks>
internal sealed class BrowserWebSocketStream(WebSocket socket) : Stream
{
    private readonly Stream _stream = socket.ToStream();

    public override bool CanRead => _stream.CanRead;

    public override bool CanWrite => _stream.CanWrite;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public static async Task<Stream> ConnectAsync(ClientWebSocket socket, Uri address, CancellationToken cancellationToken)
    {
        await RunAsync(socket, () => socket.ConnectAsync(address, CancellationToken.None), cancellationToken).ConfigureAwait(false);
        return new BrowserWebSocketStream(socket);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var length = 0;
        await RunAsync(
            socket, async () => length = await _stream.ReadAsync(buffer, CancellationToken.None).ConfigureAwait(false), cancellationToken)
            .ConfigureAwait(false);
        return length;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        new(RunAsync(socket, () => _stream.WriteAsync(buffer, CancellationToken.None).AsTask(), cancellationToken));

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush()
    {
    }

    // No thread of a browser can wait.
    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        // The browser still sends what waits, and then closes the connection in the regular way.
        if (disposing) socket.Abort();
        base.Dispose(disposing);
    }

    private static async Task RunAsync(WebSocket socket, Func<Task> operation, CancellationToken cancellationToken)
    {
        using var aborting = cancellationToken.Register(socket.Abort);
        try
        {
            await operation().ConfigureAwait(false);
        }
        catch (Exception aborted) when (cancellationToken.IsCancellationRequested)
        {
            throw new OperationCanceledException("The WebSocket was closed here.", aborted, cancellationToken);
        }
    }
}
