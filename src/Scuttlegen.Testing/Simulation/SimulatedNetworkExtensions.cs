using Scuttlegen.Runtime;
using Scuttlegen.Testing;

namespace Scuttlegen.Extensions;

/// <summary>Lets a test dispatch as an application does. The package imports this namespace.</summary>
public static class SimulatedNetworkExtensions
{
    /// <summary>Lets a peer dispatch the action that a function makes from its present state.</summary>
    /// <exception cref="ActionRefusedException">The action cannot be logged, for example because a verifier refuses it.</exception>
    /// <exception cref="InvalidOperationException">The peer is down.</exception>
    public static Stamp Dispatch<TStore, TState>(
        this SimulatedNetwork<TStore, TState> network, int peer, Func<TState, IGossipAction> prepare)
        where TStore : Store<TState>, ITableSource<TState>
    {
        ArgumentNullException.ThrowIfNull(network);
        ArgumentNullException.ThrowIfNull(prepare);
        return network.Dispatch(peer, prepare(network[peer]));
    }
}
