namespace Scuttlegen.Gossip;

/// <summary>The lock that a driver puts around a replica. The core never takes it, and only asserts that it is held.</summary>
internal interface IReplicaLock
{
    bool IsHeldByCurrentThread { get; }
}
