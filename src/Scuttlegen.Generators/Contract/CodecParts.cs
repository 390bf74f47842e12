namespace Scuttlegen.Generators.Contract;

/// <summary>The parts of a type with a codec: <c>codec(Type, type arguments, Holds:enum …, By:Class)</c>.</summary>
internal sealed class CodecParts(GroupNode codec)
{
    /// <summary>The type, and the class that is declared as its codec.</summary>
    public string Name => (codec with { Items = [.. Type, .. Labelled(LayoutDetails.DeclaredBy)] }).Print();

    public bool IsOfScuttlegen => Type.Any(static item => item.Type.Print().StartsWith("Scuttlegen.", StringComparison.Ordinal));

    public IReadOnlyList<LayoutMember> Arguments => [.. Labelled(null).Skip(1)];

    /// <summary>The short name of a CRDT of the library, also for a type that is nested in it; <see langword="null"/> for others.</summary>
    public string? Crdt => Type.FirstOrDefault()?.Type.Print().Split('.', '`') is ["Scuttlegen", "Crdt", var name, ..] ? name : null;

    /// <summary>The layouts of the elements or keys, if this is a CRDT that identifies them by their bytes.</summary>
    public IEnumerable<LayoutNode> Keys => Enumerable.Range(0, Values.LibraryCrdts.CountKeys(Crdt)).Select(ValueAt).OfType<LayoutNode>();

    private IEnumerable<LayoutMember> Type => codec.Items.Take(1);

    private IEnumerable<EnumNode> Enums => Labelled(LayoutDetails.Holds).Select(static item => item.Type).OfType<EnumNode>();

    /// <summary>The type arguments of two versions by position, and the enums that both hold by name.</summary>
    public IEnumerable<(LayoutNode Before, LayoutNode Now)> PairWith(CodecParts other) =>
        Enumerable.Range(0, Arguments.Count).Select(index => PairArgument(other, index)).Concat(
            from before in Enums
            join now in other.Enums on before.Type equals now.Type
            select ((LayoutNode)before, (LayoutNode)now));

    public GroupNode RenamedTo(CodecParts other) => codec with
    {
        Items = [.. other.Type, .. Arguments, .. Labelled(LayoutDetails.Holds), .. other.Labelled(LayoutDetails.DeclaredBy)],
    };

    /// <summary>A generated layout says all about its type argument, so the type may get another name.</summary>
    private (LayoutNode Before, LayoutNode Now) PairArgument(CodecParts other, int index)
    {
        var before = ValueAt(index);
        var now = other.ValueAt(index);
        if (before is null || now is null || (before, now) is (AtomNode, AtomNode))
            return (Arguments[index].Type, other.Arguments[index].Type);
        return (before, now);
    }

    private LayoutNode? ValueAt(int index) => Labelled(RecordedValues.LabelOf(index)).FirstOrDefault()?.Type;

    private IEnumerable<LayoutMember> Labelled(string? label) => codec.Items.Where(item => item.Name == label);
}
