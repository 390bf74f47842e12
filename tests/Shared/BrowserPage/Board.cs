using System.Collections.Immutable;
using Scuttlegen;

namespace BrowserPage;

[GossipAction("card.added")]
public sealed partial record CardAdded(string Text);

public sealed record Board(ImmutableList<string> Cards)
{
    public static Board Initial { get; } = new([]);
}

public static class BoardReducers
{
    [Reducer]
    public static Board Add(Board state, CardAdded action) => new(state.Cards.Add(action.Text));
}

[GossipStore(typeof(Board), StateVersion = 1, OrdersByClock = true)]
public sealed partial class BoardStore;
