using System.Collections.Concurrent;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// Limits the bytes that wait for all connections of a host together. While the budget is used up, rooms send nothing to connections that
/// are behind. Those devices pull what they lack once they read again. Any thread may call its members.
/// </summary>
internal sealed class SendBudget(long maxBytes)
{
    // A connection that reads has no more than this waiting, apart from moments.
    private const int UsualBytes = 16 * 1024;

    // Adding all queues up takes long, so it is done only this often while one budget's worth of bytes is offered.
    private const int CountsPerBudget = 16;

    private readonly ConcurrentDictionary<Account, bool> _accounts = [];
    private long _uncounted;
    private volatile bool _isUsedUp;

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
            _isUsedUp = QueuedBytes >= maxBytes;
        }

        return !_isUsedUp || account.QueuedBytes <= UsualBytes;
    }

    private sealed class Account(SendBudget budget, StreamTransport connection) : ITransport
    {
        private StreamConnection? _stream;

        public long QueuedBytes => (_stream ??= connection.Connections.FirstOrDefault())?.GetStatistics().BytesQueued ?? 0;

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
