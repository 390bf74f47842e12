using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// A feature of a peer, with its own messages, timers and jobs. Its constructor registers the messages that it receives
/// (<see cref="ModuleContext.Messages"/>). All members are called with the store's lock, for one module after the other.
/// </summary>
/// <remarks>
/// Most turns have no work for a module. Keep lambdas that capture variables in a method of their own, because C# allocates their closure
/// when a method begins, even if it returns early.
/// </remarks>
internal abstract class Module
{
    /// <summary>When <see cref="Tick"/> has to be called at the latest.</summary>
    public virtual TimeSpan Deadline => TimeSpan.MaxValue;

    /// <summary>Whether the module waits for something that will change the state.</summary>
    public virtual bool IsConverging => false;

    /// <summary>Does what is due. Called in each turn, after the frames were received.</summary>
    public virtual void Tick(TimeSpan now)
    {
    }

    /// <summary>Called once the output of a turn is durable. This is the place to start jobs that need the whole history.</summary>
    public virtual void TurnStored(TimeSpan now)
    {
    }

    /// <summary>Called when a peer has said that it leaves, or was silent for too long.</summary>
    public virtual void PeerLeft(Member member, TimeSpan now)
    {
    }

    /// <summary>Called when the feeds have begun with a new cut, before that is stored and before the history begins with it.</summary>
    public virtual void CutBegun()
    {
    }

    /// <summary>Called when room keys were added.</summary>
    public virtual void KeysAdded()
    {
    }

    /// <summary>Fills in this module's fields of a heartbeat that is about to be sent.</summary>
    public virtual HeartbeatMessage AddTo(HeartbeatMessage heartbeat) => heartbeat;

    /// <summary>Fills in the problems that this module knows.</summary>
    public virtual StoreHealth AddTo(StoreHealth health) => health;

    /// <summary>Reads this module's fields of another peer's heartbeat.</summary>
    public virtual void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
    }
}
