using System.Globalization;
using System.Text;
using Scuttlegen.Crdt;

namespace Board.Terminal;

/// <summary>A board as lines of text. Cards have numbers, so that commands can name them.</summary>
internal static class Printer
{
    public static string Print(BoardState state)
    {
        var text = new StringBuilder();
        var number = 0;
        foreach (var column in state.VisibleColumns)
        {
            text.AppendLine().AppendLine(WithoutControls(column.Caption()));
            foreach (var card in state.CardsIn(column.Id))
                text.AppendLine(CultureInfo.InvariantCulture, $"{++number,4}  {Summarise(state, card)}");
        }

        return text.ToString();
    }

    /// <summary>The cards in the order of their numbers, which begin with 1.</summary>
    public static IReadOnlyList<Card> Number(BoardState state) => [.. state.VisibleColumns.SelectMany(column => state.CardsIn(column.Id))];

    private static string Summarise(BoardState state, Card card)
    {
        var parts = new List<string> { card.Caption() };
        if (card.Description.Length > 0) parts.Add(card.Description.ToString().ReplaceLineEndings(" "));
        if (card.Pictures.Count > 0) parts.Add($"pictures: {string.Join(", ", card.Pictures.Select(picture => picture.Name))}");
        if (card.Votes.Count > 0) parts.Add($"{card.Votes.Count} votes");
        if (card.Assignees.Count > 0) parts.Add(string.Join(", ", card.Assignees.Select(state.NameOf)));

        return WithoutControls(string.Join(" | ", parts));
    }

    /// <summary>Control characters that others have written could change what this terminal shows.</summary>
    public static string WithoutControls(string text) => string.Concat(text.Where(character => !char.IsControl(character)));
}
