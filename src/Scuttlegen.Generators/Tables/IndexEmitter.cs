using System.Globalization;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using static Scuttlegen.Generators.Extraction.Defaults;
using static Scuttlegen.Generators.Tables.TableTypes;

namespace Scuttlegen.Generators.Tables;

/// <summary>Prints one index of a row. Its entries are tuples of the indexed members and the key.</summary>
internal sealed class IndexEmitter(IndentedWriter writer, string row, RowIndex index, int number)
{
    private readonly List<MemberModel> _members = [.. index.Columns.Select(static column => column.Member)];

    /// <summary>The number of members without the key.</summary>
    private int Width => _members.Count - 1;

    private string Key => _members[Width].Type.Name;

    private string Entry => Tuple(static member => member.Type.Name);

    public static IEnumerable<string> Steps(EquatableArray<string> order, string x, string y) =>
        order.Select(step => string.Format(CultureInfo.InvariantCulture, step, x, y));

    /// <summary>The expression whose value is that of the first comparison which is not 0.</summary>
    public static string Chain(IEnumerable<string> comparisons)
    {
        var steps = comparisons.ToList();
        return string.Concat(steps.Select((step, i) =>
            i == steps.Count - 1 ? step : $"{step} is not 0 and var __order{Literal(i)} ? __order{Literal(i)}\n    : "));
    }

    public void EmitSchema(CodecEmitter code)
    {
        writer.Line($"AddIndex<{Key}, {Entry}>(").Indent()
            .Line($"{Literal(index.Name)},")
            .Line($"{Literal(string.Join(",", _members.Take(Width).Select(static member => member.Name)))},")
            .Line($"static row => {Tuple(static member => "row." + member.Access)},")
            .Line($"static entry => {Item("entry", Width)},")
            .Line($"static (x, y) => {Compare("x", Items("y", _members.Count))},")
            .Open($"static ({RowEmitter.Writer}, {Entry} entry) =>")
            .Line($"writer.WriteArrayHeader({Literal(_members.Count)});");
        for (var i = 0; i < _members.Count; i++) code.Write(writer, _members[i].Type, Item("entry", i));
        writer.Close(",")
            .Open($"static ({RowEmitter.Reader}) =>")
            .Line($"reader.ReadArrayHeader({Literal(_members.Count)});")
            .Line($"return {Tuple(member => code.Read(member.Type))};")
            .Close(index.IsUnique ? "," : ");");
        if (index.IsUnique)
        {
            var nullable = Items("x", Width).Where((_, i) => _members[i].Type is NullableType);
            var hasValues = string.Concat(nullable.Select(static item => item + " is not null && "));
            writer.Line($"clash: static (x, y) => {hasValues}({Compare("x", Items("y", Width))}) == 0);");
        }

        writer.Unindent();
    }

    public void EmitRanges()
    {
        var locals = new LocalNames("table", "entry", "lowest", "highest");
        var values = _members.Take(Width).Select(member => locals.Add(member.Name)).ToList();
        for (var given = 0; given <= Width; given++)
        {
            var prefix = values.GetRange(0, given);
            var parameters = string.Concat(prefix.Select((value, i) => $", {_members[i].Type.Name} {value}"));
            var rows = given == 0 ? "The rows" : $"The rows with this {Names(_members.Take(given), " and ")}";
            var order = DescribeOrder(given);
            EmitRange(TypeNames.Escape(index.Name), $"{rows}, {order}", parameters, prefix, prefix);
            if (given == Width) break;

            var next = _members[given];
            EmitRange(
                index.Name + "Between",
                $"{rows} whose <c>{next.Name}</c> lies between two values, both included, {order}",
                $"{parameters}, {next.Type.Name} lowest, {next.Type.Name} highest",
                [.. prefix, "lowest"],
                [.. prefix, "highest"]);
        }
    }

    private string DescribeOrder(int given)
    {
        var order = $"sorted by {Names(_members.Skip(given), ", then ")}.";
        var sortsText = _members.Skip(given).Any(static member => member.Type is TextType or NullableType { Inner: TextType });
        return sortsText ? order + " \"Z\" comes before \"a\"; for alphabetical order, use a <c>TableView</c>." : order;
    }

    private void EmitRange(string name, string summary, string parameters, List<string> lower, List<string> upper) => writer.Line()
        .Line($"/// <summary>{summary}</summary>")
        .Line($"public static {InCode}RowRange<{row}> {name}(this {InCode}Table<{Key}, {row}> table{parameters}) =>")
        .Indent()
        .Line($"{Code}Range<{Key}, {row}, {Entry}>(")
        .Indent()
        .Line($"table,\nindex: {Literal(number)},\nlower: {Bound(lower)},\nupper: {Bound(upper)});")
        .Unindent()
        .Unindent();

    private string Bound(List<string> values) => values.Count == 0 ? "null" : "entry => " + Compare("entry", values);

    /// <summary>Compares the first items of an entry with some values.</summary>
    private string Compare(string entry, IEnumerable<string> values) =>
        Chain(values.SelectMany((value, i) => Steps(index.Columns[i].Order, Item(entry, i), value)));

    private string Tuple(Func<MemberModel, string> part) => $"({string.Join(", ", _members.Select(part))})";

    private static string Item(string entry, int position) => $"{entry}.Item{Literal(position + 1)}";

    private static IEnumerable<string> Items(string entry, int count) => Enumerable.Range(0, count).Select(i => Item(entry, i));

    private static string Names(IEnumerable<MemberModel> members, string separator) =>
        string.Join(separator, members.Select(static member => $"<c>{member.Name}</c>"));
}
