using System.Collections;
using System.Globalization;
using System.Text;
using Scuttlegen.Runtime;

namespace Scuttlegen.Crdt;

/// <summary>Prints the values of CRDTs for people.</summary>
internal static class Printer
{
    public const string NeverWritten = "(never written)";

    private const int MaxLength = 500;
    private const int MaxDepth = 16;

    // Sets and maps sort all their items to find the first ones.
    private const int MaxSorted = 10_000;

    [ThreadStatic]
    private static int _depth;

    /// <summary>
    /// Whether <c>ToString</c> must return the type's name. A reducer may have put that name into a state, and its log must replay as it
    /// did. The debugger gets the values of nested CRDTs, also while it has stopped in a reducer.
    /// </summary>
    public static bool PrintsTypeName => RejectedEdits.IsReducing && _depth == 0;

    public static string Value(object? value) => Invariantly(() => Shorten(TextOf(value)));

    public static string List<T>(IReadOnlyCollection<T> items) => Invariantly(() => Join(items.Select(static item => TextOf(item))));

    public static string Set<T>(IReadOnlyCollection<T> elements) => elements.Count > MaxSorted ? CountOf(elements) : List(elements);

    public static string Map<TKey, TValue>(IReadOnlyCollection<KeyValuePair<TKey, TValue>> entries) =>
        entries.Count > MaxSorted ? CountOf(entries) : Pairs(entries);

    public static string Pairs<TKey, TValue>(IEnumerable<KeyValuePair<TKey, TValue>> pairs) =>
        Invariantly(() => Join(pairs.Select(static pair => $"{TextOf(pair.Key)}: {TextOf(pair.Value)}")));

    /// <summary>Prints the children of a node, each followed by its own children.</summary>
    public static string Tree<T>(ReplicatedTree<T> tree, TreeNodeId parent) => Invariantly(() => Join(
        tree.ChildrenOf(parent).Select(node => TextOf(tree[node]) + (tree.ChildrenOf(node).Count > 0 ? " " + Tree(tree, node) : ""))));

    private static string CountOf<T>(IReadOnlyCollection<T> items) => string.Create(CultureInfo.InvariantCulture, $"({items.Count} items)");

    private static string TextOf(object? value) => value switch
    {
        null => "null",
        string text => Shorten(text),
        DateTime or DateTimeOffset or DateOnly or TimeOnly => ((IFormattable)value).ToString("O", CultureInfo.InvariantCulture),
        IEnumerable items => TextOfCollection(items),
        _ => value.ToString() ?? "",
    };

    private static string TextOfCollection(IEnumerable items)
    {
        var own = items.ToString();
        if (own != items.GetType().ToString()) return own ?? "";

        // A default ImmutableArray has this hash, and cannot be enumerated.
        if (items is ValueType and IStructuralEquatable && items.GetHashCode() == 0) return "[]";
        return Invariantly(() => Join(items.Cast<object?>().Select(TextOf)));
    }

    private static string Join(IEnumerable<string> texts)
    {
        var joined = new StringBuilder();
        var separator = "";
        foreach (var text in texts)
        {
            joined.Append(separator).Append(text);
            separator = ", ";
            if (joined.Length > MaxLength) break;
        }

        return $"[{Shorten(joined.ToString())}]";
    }

    private static string Shorten(string text)
    {
        if (text.Length <= MaxLength) return text;
        var length = char.IsLowSurrogate(text[MaxLength]) ? MaxLength - 1 : MaxLength;
        return text[..length] + "…";
    }

    /// <summary>Changes the thread's culture for a moment, because records print their members with no other.</summary>
    private static string Invariantly(Func<string> print)
    {
        if (_depth == MaxDepth) return "…";
        var flow = ExecutionContext.Capture();
        var culture = CultureInfo.CurrentCulture;
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        _depth++;
        try
        {
            return print();
        }
        finally
        {
            _depth--;

            // After an assignment, the thread would no longer follow DefaultThreadCurrentCulture.
            if (flow is null) CultureInfo.CurrentCulture = culture;
            else ExecutionContext.Restore(flow);
        }
    }
}
