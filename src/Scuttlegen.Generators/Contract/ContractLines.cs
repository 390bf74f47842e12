using System.Globalization;
using static Scuttlegen.Generators.Binding.ContractText;
using static Scuttlegen.Generators.Contract.ContractEntry;

namespace Scuttlegen.Generators.Contract;

/// <summary>Prints the lines of a contract file. The key of a line is the part that no other line of the file has.</summary>
internal static class ContractLines
{
    public static string PrintKind(string kind, LayoutRoot layout) => $"{Quote(kind)} {layout.Type} {layout.Layout.Print()}";

    public static string PrintDraws(string store, string name) => $"{Drawn}{Quote(store)} {Quote(name)}";

    public static string PrintStore(string store) => Store + Quote(store);

    /// <summary>Each switch has a line of its own. A release only adds such lines, so it cannot drop a switch.</summary>
    public static string PrintSwitch(string store, StoreSwitch on) => $"{PrintStore(store)} {on.Name}";

    public static string PrintRules(string store, Model.TableModel table) => $"{PrintStore(store)} table {table.Slice} {Quote(table.Rules)}";

    public static string KeyOfState(string store, int version) => State + NameOfState(store, version);

    /// <summary>The line of a kind, and the lines of its details.</summary>
    public static IEnumerable<(string Key, string Line)> OfKind(string kind, LayoutRoot layout, bool isRemoved = false) =>
        OfDetails(Quote(kind), layout.Layout).Prepend((Quote(kind), (isRemoved ? Removed : "") + PrintKind(kind, layout)));

    /// <summary>The line of a state, and the lines of its details.</summary>
    public static IEnumerable<(string Key, string Line)> OfState(string store, int version, LayoutNode layout) =>
        OfDetails(NameOfState(store, version), layout).Prepend(Line(KeyOfState(store, version), layout));

    private static string NameOfState(string store, int version) => $"{Quote(store)} {version.ToString(CultureInfo.InvariantCulture)}";

    private static IEnumerable<(string Key, string Line)> OfDetails(string owner, LayoutNode layout) =>
        LayoutDetails.Of(layout).Select(part => Line($"{Detail}{owner} @{part.Place}", part.Detail));

    private static (string Key, string Line) Line(string key, LayoutNode layout) => (key, $"{key} {layout.Print()}");
}
