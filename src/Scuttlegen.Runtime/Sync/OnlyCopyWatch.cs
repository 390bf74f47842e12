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
    public IStoreService CreateService(StoreDriver<TState> driver, Archiver? archiver) => new AtEnd(() => driver.Use(_ => Check(archiver)));

    /// <returns>Whether all is well.</returns>
    private bool Check(Archiver? archiver)
    {
        var unsent = replica.WrittenCount - Math.Min(_settled, replica.WrittenCount);
        _settled = replica.WrittenCount;
        if (unsent == 0 || archiver?.EndOf(replica.Self).Sequence >= replica.LastOwnSequence) return true;
        logger.OnlyCopyDropped(unsent);
        return false;
    }

    private sealed class AtEnd(Action check) : IStoreService
    {
        public void ProcessEnds() => check();

        public ValueTask DisposeAsync()
        {
            check();
            return default;
        }
    }
}
