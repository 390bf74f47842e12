namespace Scuttlegen;

/// <summary>
/// An optional feature of a store that has a loop or a timer of its own, because it talks to the outside world. Any thread may call it,
/// without the store's lock. Features that only exchange messages with peers are modules of the replica.
/// </summary>
internal interface IStoreService : IAsyncDisposable
{
    /// <summary>Called when the transport has connected, or has lost its connection.</summary>
    void ConnectionChanged(bool isConnected)
    {
    }

    /// <summary>Called when this peer has cut the log, and the cut is durable.</summary>
    void CutMade()
    {
    }

    /// <summary>Completes when the service has passed on all that is durable.</summary>
    ValueTask FlushAsync(CancellationToken cancellationToken) => default;

    /// <summary>Does the last work when the store closes, after the last turn.</summary>
    ValueTask FinishAsync(CancellationToken cancellationToken) => default;
}
