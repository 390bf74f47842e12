using System.Globalization;

namespace Board.Terminal;

/// <summary>What a person can do in the terminal.</summary>
internal static class Commands
{
    public const string Help = "Commands: add TITLE, move NUMBER COLUMN, write NUMBER TEXT, vote NUMBER, quit";

    /// <param name="store">The board.</param>
    /// <param name="shown">The board as the person sees it.</param>
    /// <param name="line">The command.</param>
    /// <returns>What became of it.</returns>
    public static string Obey(BoardStore store, BoardState shown, string line)
    {
        if (!store.State.Access.MayWrite(store.Source.Peer)) return "You may only look: an owner of this board has to let you in.";
        var words = line.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        switch (words)
        {
            case ["add", ..] when line.Trim()[3..].Trim() is { Length: > 0 } title && shown.VisibleColumns is [var first, ..]:
                return store.TryDispatch(state => state.AddCard(first.Id, title))?.Message
                    ?? $"Added to {Printer.WithoutControls(first.Caption())}.";
            case ["move", var number, var start] when Find(shown, number) is { } card && FindColumn(shown, start) is { } column:
                return store.TryDispatch(state => state.MoveCard(card.Id, column.Id, index: int.MaxValue))?.Message
                    ?? $"Moved to {Printer.WithoutControls(column.Caption())}.";
            case ["write", var number, var text] when Find(shown, number) is { Description: var description } card:
                var addition = description.Length == 0 ? text : $"\n{text}";
                return store.TryDispatch(new DescriptionEdited(card.Id, description.PrepareInsert(description.Length, addition)))?.Message
                    ?? "Written.";
            case ["vote", var number] when Find(shown, number) is { } card:
                return store.TryDispatch(new VoteGiven(card.Id))?.Message ?? "Voted.";
            default:
                return Help;
        }
    }

    private static Card? Find(BoardState shown, string number) =>
        int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var place)
            ? Printer.Number(shown).ElementAtOrDefault(place - 1)
            : null;

    private static Column? FindColumn(BoardState shown, string start) =>
        shown.VisibleColumns.FirstOrDefault(column => column.Caption().StartsWith(start, StringComparison.CurrentCultureIgnoreCase));
}
