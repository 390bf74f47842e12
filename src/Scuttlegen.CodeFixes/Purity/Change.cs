using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>A change in place, expressed as a new value for the changed object or its member.</summary>
/// <param name="Target">The place that gets the value.</param>
/// <param name="Value">The new value.</param>
/// <param name="Writes">The members and elements that the original code changed.</param>
internal sealed record Change(Place Target, string Value, ImmutableArray<Write> Writes)
{
    /// <summary>The condition under which the change happens, as for <c>TryAdd</c>.</summary>
    public string? Condition { get; init; }

    /// <summary>The expression whose object the change stores, and where that object is afterwards.</summary>
    public (ExpressionSyntax Value, Place Home)? Stored { get; init; }

    /// <summary>The text of the variable or place whose object the change removes.</summary>
    public string? Removed { get; init; }

    public bool IsDroppedResult { get; init; }
}

/// <summary>An object that the original code changes. Every variable that leads to the object sees that.</summary>
/// <param name="Path">The object's <see cref="Place.Path"/>.</param>
/// <param name="Type">The object's type.</param>
/// <param name="Slot">The replaced member, or <see cref="Place.AnyElement"/>. Null if all elements stay where they are.</param>
internal sealed record Write(string Path, ITypeSymbol Type, string? Slot)
{
    /// <summary>For a collection in a member, the type that has the member.</summary>
    public ITypeSymbol? Owner { get; private init; }

    public static Write To(Place changed, string? slot) => new(changed.Path, changed.Type, slot)
    {
        Owner = CollectionCalls.ShapeOf(changed.Type) == CollectionShape.None ? null : changed.Member?.ContainingType,
    };

    public Write Below(string path) => this with { Path = path + Path };

    public bool IsInside(string path) => Path.StartsWith(path, StringComparison.Ordinal);

    public bool Displaces(string path) => Slot is not null && path.StartsWith($"{Path}{Slot}/", StringComparison.Ordinal);
}
