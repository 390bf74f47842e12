using Scuttlegen.Generators.Contract;

namespace Scuttlegen.Inspector;

/// <summary>The layouts in a store's contract text: that of the state, and those of the kinds of actions.</summary>
internal sealed class ContractLayouts
{
    private const string StatePrefix = "  canonical ";
    private const string KindPrefix = "kind \"";

    private readonly Dictionary<string, Layout> _kinds = new(StringComparer.Ordinal);

    public ContractLayouts(string contract)
    {
        foreach (var line in contract.Split('\n'))
        {
            if (line.StartsWith(StatePrefix, StringComparison.Ordinal)) State ??= Layout.Parse(line, StatePrefix.Length);
            if (line.StartsWith(KindPrefix, StringComparison.Ordinal)) AddKind(line);
        }
    }

    /// <summary>The layout of the state; <see langword="null"/> if its type has no canonical form.</summary>
    public Layout? State { get; }

    /// <summary>The layout of a kind's payload; <see langword="null"/> if the contract does not describe the kind.</summary>
    public Layout? OfKind(string kind) => _kinds.GetValueOrDefault(kind);

    private void AddKind(string line)
    {
        var at = line.IndexOf('"', StringComparison.Ordinal);
        if (QuotedText.Unquote(line, ref at) is { } kind && Layout.Parse(line, at + 1) is { } layout) _kinds[kind] = layout;
    }
}

/// <summary>One layout, with the records in it that other parts of it refer to by name.</summary>
internal sealed class Layout
{
    private readonly Dictionary<string, RecordNode> _records = new(StringComparer.Ordinal);

    private Layout(LayoutNode root)
    {
        Root = root;
        Collect(root);
    }

    public LayoutNode Root { get; }

    /// <summary>Whether the values come from an export, and not from a person or another program.</summary>
    public bool IsForExported { get; private init; }

    /// <summary>This layout for values from an export.</summary>
    public Layout ForExported => field ??= new Layout(Root) { IsForExported = true };

    public static Layout? Parse(string text, int position) =>
        LayoutParser.Parse(text, position, out _) is { } root ? new Layout(root) : null;

    /// <summary>Follows a reference, and leaves out <c>?</c>. <see langword="null"/> if the reference leads nowhere.</summary>
    public LayoutNode? Resolve(LayoutNode node) => node switch
    {
        NullableNode nullable => Resolve(nullable.Inner),
        ReferenceNode reference => _records.GetValueOrDefault(reference.Type),
        _ => node,
    };

    private void Collect(LayoutNode node)
    {
        switch (node)
        {
            case NullableNode nullable:
                Collect(nullable.Inner);
                break;
            case RecordNode record:
                _records.TryAdd(record.Word, record);
                foreach (var member in record.Members) Collect(member.Type);
                break;
            case GroupNode group:
                foreach (var item in group.Items) Collect(item.Type);
                break;
        }
    }
}
