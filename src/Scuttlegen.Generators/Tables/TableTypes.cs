using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>Recognises the runtime's generic types for tables. The last type argument of each is the row.</summary>
internal static class TableTypes
{
    public const string Namespace = "Scuttlegen.Tables";
    public const string InCode = "global::" + Namespace + ".";
    public const string Code = InCode + "TableCode.";
    public const string Mirrored = "RowsMirrored`2";

    private static readonly (string Type, string Suffix)[] Edits =
        [("RowAdded`1", ".added"), ("RowPatched`2", ".patched"), ("RowRemoved`2", ".removed"), (Mirrored, ".mirrored")];

    public static bool IsTable(ITypeSymbol type) => type.Is(Namespace, "Table`2");

    public static bool IsPatch(ITypeSymbol type) => type.Is(Namespace, "Patch`1");

    public static bool IsEdit(ITypeSymbol type) => Array.Exists(Edits, edit => type.Is(Namespace, edit.Type));

    public static bool IsRow(ITypeSymbol type) => Attributes.Find(type, Attributes.Row) is not null;

    /// <summary>The row of a table, patch or edit; <see langword="null"/> for other types, and if the row is not marked.</summary>
    public static INamedTypeSymbol? RowOf(ITypeSymbol type) => (IsTable(type) || IsPatch(type) || IsEdit(type))
        && ((INamedTypeSymbol)type).TypeArguments.Last() is INamedTypeSymbol row && IsRow(row) ? row : null;

    public static string NameOf(INamedTypeSymbol row) =>
        Attributes.Find(row, Attributes.Row)?.ConstructorArguments is [{ Value: string name }] ? name : row.Name;

    public static string? KindOf(INamedTypeSymbol edit) =>
        RowOf(edit) is { } row ? NameOf(row) + Edits.First(known => known.Type == edit.MetadataName).Suffix : null;

    /// <summary>The actions that add, patch and remove a row of a table, and the one that mirrors rows.</summary>
    public static IEnumerable<INamedTypeSymbol> EditsOf(INamedTypeSymbol table) =>
        from edit in Edits
        from type in table.ContainingNamespace.GetTypeMembers()
        where type.MetadataName == edit.Type
        select type.Construct([.. table.TypeArguments.Skip(table.Arity - type.Arity)]);
}
