using System.Collections.ObjectModel;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <summary>Finds runs of key strokes: consecutive small edits of one text by one author, without a long pause.</summary>
internal sealed class KeyStrokes(StoreInspection store, ContractLayouts layouts)
{
    /// <summary>No run crosses a place that is a multiple of this. So rows stay cheap, and a search can begin again there.</summary>
    public const int LongestRun = 500;

    // Longer insertions are pasted.
    private const int LongestText = 16;

    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(5);

    // For each kind with one text edit, the index of that member.
    private readonly Dictionary<string, int> _edits = (
        from kind in store.Kinds
        let members = (layouts.OfKind(kind)?.Root as RecordNode)?.Members ?? []
        where members.Count(IsEdit) == 1
        select (kind, members.Index().First(static member => IsEdit(member.Item)).Index)).ToDictionary();

    public bool AreAbsent => _edits.Count == 0;

    /// <summary>The place after the run that begins at <paramref name="first"/>. Any other update is a run of its own.</summary>
    public int FindEnd(HistoryInspection history, int first)
    {
        var (end, last) = (first + 1, Read(history, first));
        for (; last is not null && end < history.Count && end % LongestRun != 0; end++)
        {
            if (Read(history, end) is not { } next || !next.Continues(last)) break;
            last = next;
        }

        return end;
    }

    /// <summary>Says what a run does.</summary>
    public string Describe(HistoryInspection history, int first, int last) => SequenceEdit.Describe(
        from place in Enumerable.Range(first, last - first + 1)
        let stroke = Read(history, place)!
        select (stroke.Update.Sequence, stroke.Edit));

    private static bool IsEdit(LayoutMember member) =>
        member.Type is GroupNode { Word: ObjectValue.Codec } codec
        && codec.Items[0].Type.Print() is SequenceEdit.TextEdit or SequenceEdit.ShortTextEdit;

    private Stroke? Read(HistoryInspection history, int place)
    {
        var update = history[place];
        if (update.Kind is null || !_edits.TryGetValue(update.Kind, out var index)) return null;

        // Without its objects, the action is not written to JSON, which would take most of the time.
        var encoded = history.EncodeActions(place)[0].Value with { Objects = ReadOnlyDictionary<int, object>.Empty };
        var members = CborValue.Read(encoded, layouts.OfKind(update.Kind)).Parts.Select(static part => part.Value).ToList();
        if (SequenceEdit.TryRead(members[index]) is not { Text.Length: <= LongestText, DeletedCount: <= LongestText } edit) return null;
        members.RemoveAt(index);
        return new Stroke(update, place >= history.ConfirmedCount, members, edit);
    }

    private sealed record Stroke(Update Update, bool IsPending, List<Value> Others, SequenceEdit Edit)
    {
        public bool Continues(Stroke last) =>
            (Update.Source, Update.Kind, IsPending) == (last.Update.Source, last.Update.Kind, last.IsPending)
            && Update.Timestamp - last.Update.Timestamp <= LongestPause
            && Others.Zip(last.Others).All(static pair => pair.First.IsSameAs(pair.Second));
    }
}
