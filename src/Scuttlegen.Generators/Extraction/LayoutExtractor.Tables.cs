using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <content>Tables and patches. The runtime writes them with the row's own codec, but contracts and tools need their layouts.</content>
internal sealed partial class LayoutExtractor
{
    private CodecType? ClassifyTableOrPatch(INamedTypeSymbol type)
    {
        RoundTripsExactly = false;
        if (TableTypes.RowOf(type) is not { } row)
        {
            FailMember(type, "its row has no schema", $"mark '{type.TypeArguments.Last().Name}' with [Row]");
            return null;
        }

        var shape = new RowShape(row, compilation);
        if (TableTypes.IsTable(type) && FindTableFault(type, shape) is { } fault)
            problems.Add(Descriptors.InvalidTable, LocationOfMember(), _path.Length > 0 ? _path : type.Name, "a table", fault);
        if (ClassifyNotNull(row) is not ObjectType rows)
        {
            // The row's own finding says why.
            _failed = true;
            return null;
        }

        var layout = TableTypes.IsTable(type) ? $"table[{rows.Layout}]" : LayOutPatch(type, rows, shape);
        return layout is null ? null : new CodecType(TypeNames.InCode(type), layout, "CborCodec", Row: rows);
    }

    private string? FindTableFault(INamedTypeSymbol table, RowShape shape)
    {
        if (shape.Members is [var key, ..] && !compilation.ClassifyCommonConversion(key.Type, table.TypeArguments[0]).IsIdentity)
            return $"the key of a row is its first member, '{key.Symbol.Name}'; make '{TypeNames.Short(key.Type)}' the first type argument";
        if (store is null || !shape.ResultRules.Any()) return null;
        var isSlice = StoreExtractor.SliceProperties(root, store, compilation)
            .Exists(slice => slice.Name == _path && SymbolEqualityComparer.Default.Equals(slice.Type, table));
        return isSlice
            ? null
            : "validation attributes and unique indexes are checked only in tables that are members of the root state; move it there";
    }

    /// <summary>A patch is a record whose members are lists of one value or none.</summary>
    private string? LayOutPatch(INamedTypeSymbol patch, ObjectType row, RowShape shape)
    {
        if (Objects.Find(model => model?.Helper == row.Helper) is not { } model)
        {
            FailMember(patch, "a row cannot hold a patch of itself", "keep the patch in a row of another table");
            return null;
        }

        var members = model.Encoded.Select((member, i) => $"{member.Name}:[{(shape.IsEditable(i) ? member.Type.Layout : "")}]");
        return $"{TypeNames.InText(patch)}[{string.Join(", ", members)}]";
    }
}
