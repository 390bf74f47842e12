using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;

namespace Scuttlegen.Sync;

/// <summary>Warns if a store without a storage ends with own updates that it could not hand to any peer or archive.</summary>
/// <remarks>
/// The pending updates of the sync status would give false alarms: a peer confirms an update only with its next heartbeat.
/// </remarks>
internal sealed class OnlyCopyWatch<TState>(Replica<TState> replica, ILogger logger) : Module
{
    // How many updates this peer had written when it last had a listener, or last warned.
    private ulong _settled;

    // On a medium such as NATS, a connection does not show that any peer listens.
    private bool HasListener =>
        replica.Context is { IsConnected: true } context && (!context.ReachesEveryPeer || context.Members.Count > 0);

    public override void TurnStored(TimeSpan now)
    {
        if (HasListener) _settled = replica.WrittenCount;
    }

    /// <summary>The service has to follow the archiver, which adds the last updates when the store closes.</summary>
    public IStoreService CreateService(StoreDriver<TState> driver, Archiver? archiver) => new AtClosing(() => Check(driver, archiver));

    /// <summary>Warns of the updates that nobody else has, each once. Takes the lock.</summary>
    public void Check(StoreDriver<TState> driver, Archiver? archiver)
    {
        var unsent = driver.Access.Read(_ => TakeUnsent(archiver));
        if (unsent > 0) logger.OnlyCopyDropped(unsent);
    }

    private ulong TakeUnsent(Archiver? archiver)
    {
        var unsent = replica.WrittenCount - Math.Min(_settled, replica.WrittenCount);
        _settled = replica.WrittenCount;
        return archiver?.EndOf(replica.Self).Sequence >= replica.LastOwnSequence ? 0 : unsent;
    }

    private sealed class AtClosing(Action check) : IStoreService
    {
        public ValueTask DisposeAsync()
        {
            check();
            return default;
        }
    }
}
