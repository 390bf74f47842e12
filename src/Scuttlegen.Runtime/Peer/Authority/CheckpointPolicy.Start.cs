using Scuttlegen.Gossip;

namespace Scuttlegen.Hosting;

/// <content>Only a policy creates its module, so that trimming removes that module from a device's code.</content>
internal sealed partial record CheckpointPolicy
{
    public CheckpointMaker<TState> Start<TState>(
        Authority<TState> authority, CutMaker<TState> cutMaker, SnapshotTransfer snapshots, Func<long> wallClock) =>
        new(authority, cutMaker, snapshots, this, wallClock);
}
