using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Finds the compiler's symbols for names in IL. Safe for use by many threads.</summary>
internal sealed class SymbolFinder(Compilation compilation)
{
    private readonly ConcurrentDictionary<IlType, ITypeSymbol?> _types = new();
    private readonly ConcurrentDictionary<IlField, ISymbol> _fields = new();

    public ITypeSymbol? TypeOf(IlType type) => type.IsUnknown ? null : _types.GetOrAdd(type, FindType);

    /// <summary>The field or its automatic property. A private field has no symbol, so a property is made up for it.</summary>
    public ISymbol MemberOf(IlField field) => _fields.GetOrAdd(field, key =>
        TypeOf(key.Owner)?.GetMembers(key.SourceName).FirstOrDefault(IsVisibleData)
        ?? compilation.CreateAnonymousTypeSymbol([compilation.ObjectType], [$"{key.Owner.Name}.{key.Name}"])
            .GetMembers().OfType<IPropertySymbol>().Single());

    private static bool IsVisibleData(ISymbol member) =>
        member is IFieldSymbol or IPropertySymbol && member.DeclaredAccessibility != Accessibility.Private;

    private ITypeSymbol? FindType(IlType type)
    {
        if (type is { Name: IlType.ArrayName or "[,]", Arguments: [var element] })
            return compilation.CreateArrayTypeSymbol(TypeOf(element) ?? compilation.ObjectType);
        IEnumerable<INamespaceOrTypeSymbol> found = [compilation.GlobalNamespace];
        foreach (var part in type.Name.Split('.'))
        {
            found = found.SelectMany(outer => outer.GetMembers(part.Split('`')[0])).OfType<INamespaceOrTypeSymbol>()
                .Where(inner => inner.MetadataName == part);
        }

        var named = found.OfType<INamedTypeSymbol>().OrderByDescending(one => one.ContainingAssembly?.Name == type.Assembly)
            .ThenByDescending(static one => one.DeclaredAccessibility).FirstOrDefault();
        return named is { Arity: > 0 } && named.Arity == type.Arguments.Length
            ? named.Construct([.. type.Arguments.Select((argument, index) => TypeOf(argument) ?? named.TypeParameters[index])])
            : named;
    }
}
