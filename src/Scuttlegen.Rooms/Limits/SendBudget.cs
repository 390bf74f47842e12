using System.Collections.Concurrent;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// Limits the bytes that wait for all connections of a host together. While the budget is used up, rooms send nothing to connections that
/// are behind. Those devices pull what they lack once they read again. Each may still have got one large frame, so at twice the budget
/// the fullest connections are closed. Any thread may call its members.
/// </summary>
internal sealed class SendBudget(long maxBytes)
{
    // A connection that reads has no more than this waiting, apart from moments.
    private const int UsualBytes = 16 * 1024;

    // A frame with one batch is always smaller.
    private const int LargeFrameBytes = 64 * 1024;

    // A tiny budget must not close a connection for a few frames.
    private const int LeastToClose = 2 << 20;

    // Adding all queues up takes long, so it is done only this often while one budget's worth of bytes is offered.
    private const int CountsPerBudget = 16;

    private readonly ConcurrentDictionary<Account, bool> _accounts = [];
    private long _uncounted;
    private volatile bool _isUsedUp, _isOverdrawn;

    public long QueuedBytes => _accounts.Sum(static account => account.Key.QueuedBytes);

    /// <summary>Returns the transport that rooms join in place of a connection's own. Disposing it leaves that one open.</summary>
    public ITransport Add(StreamTransport connection)
    {
        var account = new Account(this, connection);
        _accounts[account] = true;
        return account;
    }

    private bool Allows(Account account, int bytes)
    {
        if (Interlocked.Add(ref _uncounted, bytes) >= maxBytes / CountsPerBudget)
        {
            Volatile.Write(ref _uncounted, 0);
            var queued = QueuedBytes;
            _isUsedUp = queued >= maxBytes;
            _isOverdrawn = queued / 2 >= Math.Max(maxBytes, LeastToClose);
            if (_isOverdrawn) CloseFullest(queued - maxBytes);
        }

        return !_isUsedUp || (account.QueuedBytes <= UsualBytes && !(_isOverdrawn && bytes >= LargeFrameBytes));
    }

    private void CloseFullest(long excess)
    {
        foreach (var account in _accounts.Keys.OrderByDescending(static account => account.QueuedBytes).TakeWhile(_ => excess > 0))
        {
            excess -= account.QueuedBytes;
            account.Close();
        }
    }

    private sealed class Account(SendBudget budget, StreamTransport connection) : ITransport
    {
        private StreamConnection? _stream;
        private Task? _closing;

        public long QueuedBytes => (_stream ??= connection.Connections.FirstOrDefault())?.GetStatistics().BytesQueued ?? 0;

        public void Close() => _closing ??= _stream?.DisposeAsync().AsTask();

        public async ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            new Link(budget, this, await connection.JoinAsync(store, self, receiver, cancellationToken).ConfigureAwait(false));

        public ValueTask DisposeAsync()
        {
            budget._accounts.TryRemove(this, out _);
            return default;
        }
    }

    private sealed class Link(SendBudget budget, Account account, ITransportLink link) : ITransportLink
    {
        public int MaxFrameBytes => link.MaxFrameBytes;

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            budget.Allows(account, frame.Length) ? link.BroadcastAsync(frame, cancellationToken) : default;

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            budget.Allows(account, frame.Length) ? link.SendAsync(peer, frame, cancellationToken) : default;

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => link.FlushAsync(cancellationToken);

        public ValueTask DisposeAsync() => link.DisposeAsync();
    }
}
