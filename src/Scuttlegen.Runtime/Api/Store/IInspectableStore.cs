using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>A store that development tools can look into without knowing the type of its state. Every generated store is one.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IInspectableStore : IGossipStore
{
    /// <summary>Gives access to the store's history, feeds, peers and kinds of actions.</summary>
    StoreInspection Inspect();
}
