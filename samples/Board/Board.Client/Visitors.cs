using System.Collections.Immutable;
using Microsoft.JSInterop;
using Scuttlegen;
using Scuttlegen.Sync;

namespace Board.Client;

/// <summary>Tells the others where this page's user is, and knows where they are. Only people who may write are shown.</summary>
public sealed class Visitors(BoardStore store) : IDisposable
{
    private readonly PresenceSlot<Whereabouts> _me = store.Join(new Whereabouts());

    /// <summary>One entry for each other window.</summary>
    public ImmutableArray<(PeerId Key, Whereabouts Value)> Others => _me.Others;

    public IDisposable Subscribe(Action changed) => _me.SubscribeToOthers(_ => changed());

    /// <summary>Called by <c>pointers.js</c>.</summary>
    [JSInvokable]
    public void Point(Guid? item, int x, int y) => _me.Set(_me.Value with { Item = item, X = x, Y = y });

    public void Open(Guid? card) => _me.Set(new Whereabouts(OpenCard: card));

    public void Dispose() => _me.Dispose();
}
