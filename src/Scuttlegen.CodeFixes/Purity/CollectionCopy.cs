using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes the changed copy of a collection. The copy has the original's type and comparer.</summary>
internal sealed class CollectionCopy(CopyScope scope, ExpressionSyntax node, Place collection)
{
    private readonly string? _comparer =
        scope.Plan.ComparerOf(collection.Parent is null ? scope.Aliases[collection.Variable].Home ?? collection : collection);

    public string WithElement(Place element, string value)
    {
        var key = element.Key!;
        var inPlace = $"[{key}] = {value}";
        if (IsUpdate(element, value))
            return After(UpdateOf(element, value), inPlace);
        if (_comparer is null or KeyComparer.Ordinal)
            return After($"SetItem({key}, {value})", inPlace);

        // A Dictionary that ignores case keeps the first spelling of a key. SetItem would keep the last.
        var known = NewName("knownKey");
        var map = $"{collection.Text}.ToImmutableSortedDictionary(StringComparer.{_comparer})";
        return After($"SetItem({map}.TryGetKey({key}, out var {known}) ? {known} : {key}, {value})", inPlace);
    }

    /// <param name="call">The change as a call of an immutable collection.</param>
    /// <param name="inPlace">The same change for a mutable clone, if no immutable collection can make it.</param>
    public string After(string call, string inPlace)
    {
        var type = collection.Type.ToMinimalDisplayString(scope.Model, NullableFlowState.NotNull, node.SpanStart);
        if (collection.Type is IArrayTypeSymbol { Rank: > 1 })
            return ChangeClone($"({type}){collection.Text}.Clone()", inPlace);
        if (_comparer is null)
            return ChangeClone($"new {type}({collection.Text}, {collection.Text}.Comparer)", inPlace);
        scope.Require(CollectionCalls.ShapeOf(collection.Type) != CollectionShape.None || IsAlwaysList());
        return CollectionCalls.Copy(collection, call, _comparer);
    }

    // Both forms throw if the element is missing, but not the same exception.
    private bool IsUpdate(Place element, string value) => scope.CanUseUpdates
        && _comparer is not null
        && collection.Type is not IArrayTypeSymbol { Rank: > 1 }
        && value.StartsWith($"{element.Text} with ", StringComparison.Ordinal)
        && !TryBlocks.Surround(node);

    private string UpdateOf(Place element, string value)
    {
        var wish = element.Type.Name is { Length: > 0 } type ? type : "item";
        var name = scope.NewName(scope.Declaration, wish, "element " + element.Path);
        var change = $"{name} => {Regex.Replace(value, $@"(?<![\w.]){Regex.Escape(element.Text)}", name)}";
        scope.HasInlineSearch = true;
        if (element.Match is var (predicate, lines) && lines == scope.Lines.Count)
            return $"UpdateExisting({predicate}, {change})";
        return $"{(CollectionCalls.HasKeys(collection.Type) ? "UpdateExisting" : "UpdateAt")}({element.Key}, {change})";
    }

    // An ICollection could also hold a set, which ignores duplicates.
    private bool IsAlwaysList()
    {
        if (collection is not { Type.Name: "ICollection", Member: { DeclaringSyntaxReferences.IsEmpty: false } member })
            return false;
        var cancellation = scope.Plan.Cancellation;
        var areLists =
            from file in References.FilesWith(scope.Model.Compilation, cancellation, member.Name, member.ContainingType.Name)
            from value in CollectionTypeChange.ValuesOf(member, file, cancellation)
            select value is CollectionExpressionSyntax || file.GetTypeInfo(value, cancellation).Type is { Name: "List" };
        return areLists.Distinct().ToList() is [true];
    }

    private string ChangeClone(string clone, string change)
    {
        var name = NewName(collection.Member?.Name ?? "copy");
        scope.Emit($"var {name} = {clone};");
        scope.Emit($"{name}{change};");
        return name;
    }

    // One expression may make several copies, as a swap does.
    private string NewName(string wish) => scope.NewName(node, wish, collection.Text + scope.Lines.Count);
}
