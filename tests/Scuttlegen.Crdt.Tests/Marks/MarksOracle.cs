using Scuttlegen.Crdt.Marks;

namespace Scuttlegen.Crdt.Tests;

/// <summary>The definition of the formats: keeps every mark, and asks each one about each character.</summary>
internal static class MarksOracle
{
    public static EditorModel Of(ReplicatedText text, List<RichUpdate> updates)
    {
        // Without the deletions, an index tells the order of any two characters.
        var whole = ReplicatedText.Empty;
        foreach (var (edit, _, dot, _) in updates) whole = whole.Apply(new ReplicatedText.Edit(edit.Text, edit.Insertion, []), dot);
        var marks = (
            from update in updates
            orderby update.Stamp
            from mark in update.Marks?.Marks ?? []
            select (Start: PlaceOf(mark.Extent.Start, update.Dot), End: PlaceOf(mark.Extent.End, update.Dot), mark.Style)).ToList();

        var model = new EditorModel();
        model.Apply([new(0, 0, text.ToString())], []);
        for (var index = 0; index <= text.Length; index++)
        {
            var place = (3 * whole.IndexOf(text.AnchorAt(index))) + 1;
            var covering = marks.Where(mark => mark.Start < place && place < mark.End);
            model.Apply([], covering.Select(mark => new TextFormat(index, 1, mark.Style.Key, mark.Style.Value)));
        }

        return model;

        int? PlaceOf(TextAnchor anchor, Dot dot) => anchor.Kind switch
        {
            AnchorKind.Start => -1,
            AnchorKind.End => 3 * whole.Length,
            AnchorKind.AfterEnd => (3 * whole.Length) + 2,
            _ => whole.IndexOf(new SequenceAnchor(anchor.IsNew ? dot with { N = anchor.Id.N } : anchor.Id.Dot)) is >= 0 and var index
                ? (3 * index) + (anchor.Kind is AnchorKind.After or AnchorKind.AfterNew ? 2 : 0)
                : null,
        };
    }
}
