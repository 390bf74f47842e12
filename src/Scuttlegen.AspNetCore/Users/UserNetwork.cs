using System.Collections.Immutable;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// Connects the users' stores with the application's store, in memory. They form a star: each user's store exchanges frames with the
/// application's store alone, which passes on what is new to it. If all were connected with one another, the number of frames would grow
/// with the square of the number of users.
/// </summary>
internal sealed class UserNetwork
{
    private ImmutableArray<Link> _links = [];

    /// <summary>Whether the application's store is connected.</summary>
    public bool HasCentre => _links.Any(static link => link.IsCentre);

    /// <summary>Creates a connection to the network.</summary>
    /// <param name="isCentre">Whether it is that of the application's store.</param>
    public ITransport Connect(bool isCentre) => new Transport(this, isCentre);

    private sealed class Transport(UserNetwork network, bool isCentre) : ITransport
    {
        bool ITransport.IsInProcess => true;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
        {
            var link = new Link(network, store, self, receiver, isCentre);
            ImmutableInterlocked.Update(ref network._links, static (all, added) => all.Add(added), link);
            foreach (var neighbour in link.Neighbours)
            {
                neighbour.Tell(static receiver => receiver.OnConnected());
                link.Tell(static receiver => receiver.OnConnected());
            }

            return ValueTask.FromResult<ITransportLink>(link);
        }

        // The links belong to their stores, which dispose them.
        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }

    private sealed class Link(UserNetwork network, StoreId store, Source self, ITransportReceiver receiver, bool isCentre) : ITransportLink
    {
        private readonly Lock _calls = new();
        private bool _isDisposed;

        public bool IsCentre => isCentre;

        public int MaxFrameBytes => InMemoryNetwork.MaxFrameBytes;

        // A user's store has no other neighbour to which it could pass on what it hears.
        public bool ReachesEveryPeer => !isCentre;

        public IEnumerable<Link> Neighbours => network._links.Where(other => other.IsCentre != isCentre && other.Store == store);

        // The application's store waits for users. But users' stores need that of the application.
        private TransportUnavailableException Alone => isCentre
            ? new TransportUnavailableException("No user's store is open.") { IsFailure = false }
            : new TransportUnavailableException("The application's store is closed.");

        private StoreId Store => store;

        private Source Self => self;

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            foreach (var neighbour in Neighbours) neighbour.Take(frame.Span);
            return ValueTask.CompletedTask;
        }

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            foreach (var neighbour in Neighbours.Where(neighbour => neighbour.Self == peer)) neighbour.Take(frame.Span);
            return ValueTask.CompletedTask;
        }

        // Frames are handed over while they are sent. Without a neighbour, there is nobody who could have taken them.
        public ValueTask FlushAsync(CancellationToken cancellationToken = default) =>
            Neighbours.Any() ? ValueTask.CompletedTask : ValueTask.FromException(Alone);

        public ValueTask DisposeAsync()
        {
            ImmutableInterlocked.Update(ref network._links, static (all, removed) => all.Remove(removed), this);

            // After this, the receiver is not being called any more.
            lock (_calls) _isDisposed = true;
            foreach (var neighbour in Neighbours.Where(static neighbour => !neighbour.Neighbours.Any())) neighbour.TellAlone();
            return ValueTask.CompletedTask;
        }

        public void Tell(Action<ITransportReceiver> news)
        {
            lock (_calls)
            {
                if (!_isDisposed) news(receiver);
            }
        }

        private void TellAlone()
        {
            var (reason, isFailure) = (Alone.Message, Alone.IsFailure);
            Tell(receiver =>
            {
                if (isFailure) receiver.OnDisconnected(reason);
                else receiver.OnAlone(reason);
            });
        }

        private void Take(ReadOnlySpan<byte> frame)
        {
            lock (_calls)
            {
                if (!_isDisposed) receiver.OnFrame(frame);
            }
        }
    }
}
