namespace Scuttlegen.Generators.Contract;

/// <summary>A whole layout and the type that it is of.</summary>
internal sealed record LayoutRoot(string Type, RecordNode Layout)
{
    /// <summary>The layout with the name of its type, as it stands inside other layouts.</summary>
    public RecordNode Named => Layout with { Word = Type };

    /// <summary>The layout as a kind is recorded that no peer has ever written: no bytes end early.</summary>
    public RecordNode AsRecorded() => (RecordNode)WithoutDefaults(Layout);

    /// <summary>
    /// The layout as it is recorded after <paramref name="shipped"/>, with which it is compatible: what is appended carries its default, for bytes that end before it.
    /// </summary>
    public RecordNode AsRecordedAfter(LayoutRoot shipped) => new Merge(shipped.Records()).Of(shipped.Layout, Layout);

    /// <summary>As <see cref="AsRecorded()"/>, of a state, which may be no record.</summary>
    public static LayoutNode AsRecorded(LayoutNode state) => WithoutDefaults(state);

    /// <summary>As <see cref="AsRecordedAfter(LayoutRoot)"/>, of a state, which may be no record.</summary>
    public static LayoutNode AsRecordedAfter(LayoutNode shipped, LayoutNode declared) =>
        new Merge(RecordsOf(shipped)).Of(shipped, declared);

    /// <summary>The records that are spelled out in the layout of a state, by type.</summary>
    public static Dictionary<string, RecordNode> RecordsOf(LayoutNode state)
    {
        var records = new Dictionary<string, RecordNode>(StringComparer.Ordinal);
        Gather(state, records);
        return records;
    }

    /// <summary>The records that are spelled out in it, by type.</summary>
    public Dictionary<string, RecordNode> Records()
    {
        var records = new Dictionary<string, RecordNode>(StringComparer.Ordinal) { [Type] = Named };
        Gather(Layout, records);
        return records;
    }

    private static void Gather(LayoutNode node, Dictionary<string, RecordNode> records)
    {
        switch (node)
        {
            case NullableNode nullable:
                Gather(nullable.Inner, records);
                break;
            case DetailedNode detailed:
                Gather(detailed.Detail, records);
                break;
            case GroupNode group:
                foreach (var item in group.Items) Gather(item.Type, records);
                break;
            case RecordNode record:
                if (record.Word.Length > 0 && !records.ContainsKey(record.Word)) records.Add(record.Word, record);
                foreach (var member in record.Members) Gather(member.Type, records);
                break;
        }
    }

    private static LayoutNode WithoutDefaults(LayoutNode layout) => LayoutDetails.Rewrite(layout, static node => node is RecordNode record
        ? record with { Members = [.. record.Members.Select(static member => new LayoutMember(member.Name, member.Type))] }
        : node);

    private sealed class Merge(Dictionary<string, RecordNode> shippedRecords)
    {
        public RecordNode Of(RecordNode shipped, RecordNode declared) => declared with
        {
            Members =
            [
                .. declared.Members.Select((now, i) =>
                {
                    if (i >= shipped.Members.Count) return new LayoutMember(now.Name, WithoutDefaults(now.Type), declared.IsUnion ? null : now.Default);
                    var before = shipped.Members[i];
                    return new LayoutMember(now.Name, Of(before.Type, now.Type), before.Default is null ? null : now.Default);
                }),
            ],
        };

        public LayoutNode Of(LayoutNode shipped, LayoutNode declared)
        {
            // A record may be spelled out here and referred to there.
            if (shipped is ReferenceNode reference && declared is RecordNode && shippedRecords.TryGetValue(reference.Type, out var spelledOut)) shipped = spelledOut;
            return (shipped, declared) switch
            {
                (NullableNode a, NullableNode b) => new NullableNode(Of(a.Inner, b.Inner)),
                (DetailedNode a, DetailedNode b) => b with { Detail = Of(a.Detail, b.Detail) },
                (GroupNode a, GroupNode b) => b with { Items = [.. b.Items.Select((item, i) => item with { Type = Of(a, item, i) })] },
                (RecordNode a, RecordNode b) => Of(b.Correct(a), b),
                _ => WithoutDefaults(declared),
            };
        }

        // The labelled parts of a codec come and go.
        private LayoutNode Of(GroupNode shipped, LayoutMember item, int index)
        {
            var before = item.Name is null
                ? shipped.Items.ElementAtOrDefault(index)
                : shipped.Items.FirstOrDefault(other => other.Name == item.Name);
            return before is null ? WithoutDefaults(item.Type) : Of(before.Type, item.Type);
        }
    }
}
