using Scuttlegen;

namespace Board;

/// <summary>Tells key strokes from other changes. Each key is an update, so there are many more of them.</summary>
public static class Typing
{
    /// <returns>The card in which an update types, or <see langword="null"/> if it does something else.</returns>
    public static Guid? CardTypedIn(this Update update) => (update.Action as DescriptionEdited)?.Card;

    /// <returns>The cards in which people have typed, or <see langword="null"/> if anything else has happened.</returns>
    public static HashSet<Guid>? FindTypingSince(this History<BoardState> history, History<BoardState> earlier)
    {
        // An update that arrives late stands before newer ones. So both histories are read from their ends, until they meet.
        var cards = new HashSet<Guid>();
        var (here, there) = (history.Count, earlier.Count);
        for (; here > there && there > 0; here--)
        {
            var update = history[here - 1];
            if (update.Stamp == earlier[there - 1].Stamp) there--;
            else if (update.CardTypedIn() is { } card) cards.Add(card);
            else return null;
        }

        return cards.Count > 0 && here == there ? cards : null;
    }
}
