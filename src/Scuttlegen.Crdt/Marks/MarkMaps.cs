// All marks by their slots; and for one place of a text, the winning mark of each key.
global using MarkMap = Scuttlegen.Crdt.Collections.SortedMap<
    Scuttlegen.Crdt.Marks.Slot, Scuttlegen.Crdt.Marks.Mark, Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Crdt.Marks.Slot>>;
global using Winners = Scuttlegen.Crdt.Collections.SortedMap<string, Scuttlegen.Crdt.Marks.Mark, Scuttlegen.Crdt.ElementOrder<string>>;

namespace Scuttlegen.Crdt.Marks;

internal static class MarkMaps
{
    public static string? ValueOf(this Winners winners, string key) =>
        winners.TryGetValue(key, out var mark) ? mark.Style!.Value : null;
}
