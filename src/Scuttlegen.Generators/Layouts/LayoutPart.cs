using System.Globalization;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Layouts;

/// <summary>A place in an action's bytes: a member, the elements of a collection, a case of a union, or a value of an enum.</summary>
/// <param name="Parent">The part that holds it; <see langword="null"/> for the action itself.</param>
/// <param name="Place">The positions that lead to it, each after a dot. For a value of an enum, the last one is its number.</param>
/// <param name="Name">Its name in the source code.</param>
/// <param name="Type">Its type; <see langword="null"/> for a value of an enum.</param>
/// <param name="Scope">The extractor that has laid out that type.</param>
internal sealed record LayoutPart(LayoutPart? Parent, string Place, string Name, WireType? Type, LayoutExtractor Scope)
{
    /// <summary>Whether bytes that end before it cannot be read.</summary>
    public bool IsRequired { get; init; }

    public WireType? NotNull => (Type as NullableType)?.Inner ?? Type;

    public IEnumerable<LayoutPart> Ancestors()
    {
        for (var part = Parent; part is not null; part = part.Parent)
            yield return part;
    }

    public LayoutPart Child(decimal position, string name, WireType? type) =>
        new(this, $"{Place}.{position.ToString(CultureInfo.InvariantCulture)}", name, type, Scope);
}
