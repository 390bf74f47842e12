using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Scuttlegen.Streams;

/// <summary>
/// The encoded packets that wait to be written to one connection, bounded in bytes. Callers append to one buffer while the other is
/// written. So many frames leave with one write, and no caller waits.
/// </summary>
internal sealed class SendQueue(int limit)
{
    /// <summary>Packets that must not be dropped (memberships, signs of life) may exceed the limit by so many bytes.</summary>
    public const int Reserve = 256 * 1024;

    // A larger buffer is released once it is written.
    private const int KeptBufferBytes = 64 * 1024;

    private readonly Lock _gate = new();
    private readonly Channel<bool> _news = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true });
    private readonly HashSet<StoreId> _lossy = [];
    private readonly List<(long Mark, TaskCompletionSource Written)> _flushes = [];
    private Buffer _pending = new(), _writing = new();
    private long _written;
    private bool _isComplete, _isClosed;

    public int Queued
    {
        get
        {
            lock (_gate) return _pending.Count + _writing.Count;
        }
    }

    /// <summary>Appends a frame, if there is room.</summary>
    public bool TryAddFrame(StoreId store, Source? peer, ReadOnlySpan<byte> frame)
    {
        Span<byte> head = stackalloc byte[Packet.MaxHeadBytes];
        head = head[..Packet.WriteHead(head, peer is null ? Packet.Frame : Packet.FrameToOne, store, peer, frame.Length)];
        lock (_gate)
        {
            var queued = _pending.Count + _writing.Count;
            if (_isComplete || (queued > 0 && (long)queued + head.Length + frame.Length > limit))
            {
                _lossy.Add(store);
                _news.Writer.TryWrite(true);
                return false;
            }

            Append(head, frame);
            return true;
        }
    }

    /// <summary>Appends a packet that must not be dropped.</summary>
    /// <returns>Whether there was room. If not, the other side has not read for long.</returns>
    public bool TryAdd(ReadOnlySpan<byte> packet)
    {
        lock (_gate)
        {
            if (_isComplete) return true;
            if ((long)_pending.Count + _writing.Count + packet.Length > (long)limit + Reserve) return false;
            Append(packet, default);
            return true;
        }
    }

    /// <summary>Appends the last packet; nothing is taken after it.</summary>
    public void Complete(ReadOnlySpan<byte> last)
    {
        lock (_gate)
        {
            if (_isComplete) return;
            Append(last, default);
            _isComplete = true;
            _lossy.Clear();
        }
    }

    /// <summary>Waits for something to write and takes all of it; empty after the last, and after <see cref="Close"/>.</summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<ReadOnlyMemory<byte>> TakeAsync()
    {
        while (true)
        {
            lock (_gate)
            {
                if (_pending.Count > 0 || _lossy.Count > 0)
                {
                    (_pending, _writing) = (_writing, _pending);
                    TellLosses();
                    if (_writing.Count > 0) return _writing.Memory;
                    continue;
                }

                if (_isComplete) return default;
            }

            // With a cancellation token, the channel would allocate for each wait.
            await _news.Reader.ReadAsync().ConfigureAwait(false);
        }
    }

    /// <summary>What was taken is written.</summary>
    public void Written()
    {
        lock (_gate)
        {
            _written += _writing.Count;
            _writing.Clear();
            if (_writing.Capacity > KeptBufferBytes) _writing = new Buffer();
            if (_flushes.Count > 0) _flushes.RemoveAll(flush => flush.Mark <= _written && flush.Written.TrySetResult());
        }
    }

    /// <summary>Completes when everything added before is written, and fails when it never will be.</summary>
    public Task FlushAsync()
    {
        lock (_gate)
        {
            if (_isClosed) return Task.FromException(Unwritten());
            var queued = _pending.Count + _writing.Count;
            if (queued == 0) return Task.CompletedTask;
            var written = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _flushes.Add((_written + queued, written));
            return written.Task;
        }
    }

    /// <summary>Nothing will be written any more: drops what waits, and fails the pending flushes.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _isComplete = _isClosed = true;
            _pending = new Buffer();
            _writing = new Buffer();
            foreach (var (_, written) in _flushes) written.TrySetException(Unwritten());
            _flushes.Clear();
            _news.Writer.TryWrite(true);
        }
    }

    /// <summary>There is room again: tells the other side, after the frames that were taken, in which stores frames were dropped.</summary>
    private void TellLosses()
    {
        if (!_isComplete)
        {
            foreach (var store in _lossy) Append(Packet.About(Packet.Lost, store), default);
        }

        _lossy.Clear();
    }

    private static IOException Unwritten() => new("The connection ended before everything was written.");

    private void Append(ReadOnlySpan<byte> head, ReadOnlySpan<byte> tail)
    {
        if (_pending.Count == 0) _news.Writer.TryWrite(true);
        _pending.Append(head, limit);
        _pending.Append(tail, limit);
    }

    private sealed class Buffer
    {
        private byte[] _bytes = [];

        public int Count { get; private set; }

        public int Capacity => _bytes.Length;

        public ReadOnlyMemory<byte> Memory => _bytes.AsMemory(0, Count);

        public void Append(ReadOnlySpan<byte> bytes, int limit)
        {
            var needed = Count + bytes.Length;
            if (needed > _bytes.Length)
                Array.Resize(ref _bytes, Math.Max(needed, (int)Math.Min(Math.Max(2L * _bytes.Length, 4096), limit)));
            bytes.CopyTo(_bytes.AsSpan(Count));
            Count = needed;
        }

        public void Clear() => Count = 0;
    }
}
