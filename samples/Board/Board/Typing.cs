using Scuttlegen;

namespace Board;

/// <summary>Tells key strokes from other changes. Each key is an update, so there are many more of them.</summary>
public static class Typing
{
    /// <returns>The card or column in which an update types, or <see langword="null"/> if it does something else.</returns>
    public static Guid? TypedIn(this Update update) => update.Action switch
    {
        DescriptionEdited edited => edited.Card,
        CardTitleEdited edited => edited.Card,
        ColumnTitleEdited edited => edited.Column,
        _ => null,
    };

    /// <returns>The cards and columns in which people have typed, or <see langword="null"/> if anything else has happened.</returns>
    public static HashSet<Guid>? FindTypingSince(this History<BoardState> history, History<BoardState> earlier)
    {
        // An update that arrives late stands before newer ones. So both histories are read from their ends, until they meet.
        var items = new HashSet<Guid>();
        var (here, there) = (history.Count, earlier.Count);
        for (; here > there && there > 0; here--)
        {
            var update = history[here - 1];
            if (update.Stamp == earlier[there - 1].Stamp) there--;
            else if (update.TypedIn() is { } item) items.Add(item);
            else return null;
        }

        return items.Count > 0 && here == there ? items : null;
    }
}
