using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>Finds why a type that has a layout still gets no codec. Each result is a reason and its way out.</summary>
internal sealed class ValueLimits(Compilation compilation)
{
    private readonly SourceView _view = new(compilation.Assembly);

    /// <summary>Finds a type that generated code cannot name.</summary>
    public string? FindUnnamed(IEnumerable<ITypeSymbol> types) => types
        .SelectMany(RuntimeTypes.PartsOf)
        .OfType<INamedTypeSymbol>()
        .Where(static type => type.TypeKind != TypeKind.Error)
        .Select(FindUnnamed)
        .FirstOrDefault(static found => found is not null);

    /// <summary>Finds data that a codec would lose, in this project or in another one.</summary>
    public string? FindLoss(IEnumerable<(INamedTypeSymbol Type, ObjectShape Shape)> shapes) => shapes
        .Where(static laidOut => !TypeNames.IsTuple(laidOut.Type))
        .Select(laidOut => FindLoss(laidOut.Type, laidOut.Shape) ?? CompareWithOtherProjects(laidOut.Type, laidOut.Shape))
        .FirstOrDefault(static found => found is not null);

    public string? FindUnnamed(INamedTypeSymbol type)
    {
        if (type.IsAnonymousType)
            return "an anonymous type has no name; use a record or a tuple";

        if (!IsAccessible(type))
        {
            var needed = _view.IsOwn(type) ? "internal or public" : "public";
            return $"generated code cannot reach '{type.Name}'; make it {needed}";
        }

        if (NeedsAlias(type))
            return $"only an extern alias reaches '{type.Name}'; pass a codec to ValueCodec.Provide";

        return null;
    }

    private bool IsAccessible(INamedTypeSymbol type) =>
        !type.IsFileLocal && compilation.IsSymbolAccessibleWithin(type.OriginalDefinition, compilation.Assembly);

    private bool NeedsAlias(INamedTypeSymbol type)
    {
        if (compilation.GetMetadataReference(type.ContainingAssembly) is not { } reference)
            return false;

        var aliases = reference.Properties.Aliases;
        return !aliases.IsEmpty && !aliases.Contains(MetadataReferenceProperties.GlobalAlias);
    }

    private string? FindLoss(INamedTypeSymbol type, ObjectShape shape)
    {
        var mayConvert = shape.Converts || shape.Members.Any(HasUnseenSetter);
        if (mayConvert)
            return $"accessors of '{type.Name}' may convert its data, so it may read back as another value; {CodecAdvice.For(type)}";

        if (shape.Members.FirstOrDefault(IsLocalSlice) is { } local)
            return $"'{local.Symbol.Name}' is a local slice, which is never sent; use a type without it";

        // All values would have equal bytes.
        if (IsEmptyPartial(type, shape))
            return $"'{type.Name}' is partial and has no data, so another source generator probably adds that; {CodecAdvice.For(type)}";

        return null;
    }

    private bool IsEmptyPartial(INamedTypeSymbol type, ObjectShape shape)
    {
        // An action or a case of a union may well be empty.
        var isPlain = SourceView.HierarchyOf(type).Count == 1 && Attributes.FindKind(type) is null;
        return isPlain
            && shape.Members.Count == 0
            && _view.IsOwn(type)
            && DeclaredCodecs.IsPartial(type);
    }

    /// <summary>Other projects may refuse a type, and then use this codec. But they must not accept it with other bytes.</summary>
    private string? CompareWithOtherProjects(INamedTypeSymbol type, ObjectShape shape)
    {
        if (!TypeNames.IsPublic(type))
            return null;

        var outside = ObjectShape.Of(type, LibraryCrdts.FindCodecBase(compilation)!, compilation, allMembers: true);
        if (outside.IsRefused)
            return null;
        if (NamesOf(outside) == NamesOf(shape))
            return null;

        return $"this project sees the members [{NamesOf(shape)}] of '{type.Name}', and other projects see [{NamesOf(outside)}]; "
            + $"make its members and its constructor public, or {CodecAdvice.For(type)}";
    }

    private bool HasUnseenSetter(ShapeMember member) =>
        member is { IsAssigned: true, SetsField: false, Symbol: IPropertySymbol property }
        && !_view.Shows(property)
        && !AutoProperties.IsAuto(property);

    private static bool IsLocalSlice(ShapeMember member) => member.Symbol is IPropertySymbol property && Attributes.IsLocalSlice(property);

    private static string NamesOf(ObjectShape shape) => string.Join(", ", shape.Members.Select(static member => member.Symbol.Name));
}
