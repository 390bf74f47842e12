using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Streams;
using Scuttlegen.Tool.Logs;

namespace Scuttlegen.Tool.Peers;

/// <summary>Connects one temporary store of the tool with one running peer.</summary>
internal interface IPeerConnection : IAsyncDisposable
{
    StoreOptions Configure(StoreOptions options);

    /// <summary>Takes the peer's updates, or also offers it the store's own.</summary>
    /// <exception cref="IOException">The peer cannot be reached, or does not answer.</exception>
    Task SynchroniseAsync(IGossipStore store, StreamDirection direction, Action<double> report, CancellationToken cancellationToken);
}

/// <summary>A peer that listens for TCP or WebSockets, unless it is a <see cref="NatsPeer"/>.</summary>
internal record RunningPeer(string Address)
{
    public virtual IPeerConnection Connect() => new OverStream(Address);

    private sealed class OverStream(string address) : IPeerConnection
    {
        private readonly StreamTransport _transport = new(new() { LoggerFactory = NullLoggerFactory.Instance });

        public StoreOptions Configure(StoreOptions options) => options.UseTcp(_transport);

        public Task SynchroniseAsync(
            IGossipStore store, StreamDirection direction, Action<double> report, CancellationToken cancellationToken) =>
            PeerSession.SynchroniseAsync(_transport, store, address, direction, report, cancellationToken);

        public ValueTask DisposeAsync() => _transport.DisposeAsync();
    }
}
