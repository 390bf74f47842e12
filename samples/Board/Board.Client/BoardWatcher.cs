using Scuttlegen;

namespace Board.Client;

/// <summary>
/// Tells the page which part to render after a change. Most changes are key strokes. They render only their card, however many cards
/// the board has.
/// </summary>
public sealed class BoardWatcher : IDisposable
{
    private readonly IDisposable _subscription;
    private readonly Dictionary<Guid, Action> _cards = [];
    private History<BoardState> _shown;

    public BoardWatcher(BoardStore store)
    {
        _shown = store.History;
        _subscription = store.Subscribe(_ => Show(store.History));
    }

    /// <summary>Raised after each change that is more than typing.</summary>
    public event Action? BoardChanged;

    /// <summary>Calls <paramref name="render"/> after somebody has typed in a card.</summary>
    public void Watch(Guid card, Action render) => _cards[card] = _cards.GetValueOrDefault(card) + render;

    public void Unwatch(Guid card, Action render)
    {
        if (_cards.GetValueOrDefault(card) - render is { } rest) _cards[card] = rest;
        else _cards.Remove(card);
    }

    public void Dispose() => _subscription.Dispose();

    private void Show(History<BoardState> history)
    {
        var items = history.FindTypingSince(_shown);
        _shown = history;
        if (items is null) BoardChanged?.Invoke();
        foreach (var item in items ?? []) _cards.GetValueOrDefault(item)?.Invoke();
    }
}
