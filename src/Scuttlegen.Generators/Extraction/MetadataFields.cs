using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// The instance fields of types of other assemblies. The compiler does not import private ones, so they are read from the metadata itself.
/// </summary>
internal static class MetadataFields
{
    // FieldAttributes.NotSerialized, by a name that is not obsolete.
    private const FieldAttributes NotSerialized = (FieldAttributes)0x80;

    /// <summary>Adds the fields of one type.</summary>
    /// <returns>Whether these are all: its assembly may leave some out.</returns>
    public static bool TryAdd(INamedTypeSymbol type, List<StoredField> fields)
    {
        if (type.ContainingModule?.GetMetadata() is not { } module) return false;
        var handle = MetadataTokens.EntityHandle(type.OriginalDefinition.MetadataToken);
        if (handle.Kind != HandleKind.TypeDefinition) return false;
        var reader = module.GetMetadataReader();
        foreach (var field in reader.GetTypeDefinition((TypeDefinitionHandle)handle).GetFields().Select(reader.GetFieldDefinition))
        {
            if ((field.Attributes & FieldAttributes.Static) != 0) continue;
            var name = reader.GetString(field.Name);
            var symbol = SymbolOf(type, name);
            var known = (symbol as IFieldSymbol)?.Type ?? (symbol as IPropertySymbol)?.Type;
            fields.Add(new StoredField(name, type, symbol, known, IsExempt: (field.Attributes & NotSerialized) != 0));
        }

        return type.IsValueType || !IsReferenceAssembly(type.ContainingAssembly);
    }

    /// <summary>
    /// Whether callers can give instances of a type more than its encoded members show: by a constructor, by a method that is called for
    /// what it does, or, if there are no such members, by one that makes an instance. Otherwise its private fields can only be worked out
    /// from these members.
    /// </summary>
    public static bool MayBeGiven(INamedTypeSymbol type, IReadOnlyList<ShapeMember> members, SourceView view)
    {
        var showsNothing = !members.Any(member => IsSame(member.Symbol.ContainingType));
        var methods = type.GetMembers().OfType<IMethodSymbol>().Where(method => view.Has(method) && !SourceView.IsCompilerWritten(method));
        return methods.Any(method => method switch
        {
            { MethodKind: MethodKind.Constructor } => !IsSame(method.Parameters.FirstOrDefault()?.Type) && !method.Parameters.All(IsShown),
            { MethodKind: MethodKind.Ordinary, ReturnsVoid: true } =>
                method is { IsStatic: false, IsReadOnly: false } && method.Parameters.All(p => p.RefKind != RefKind.Out),
            { MethodKind: MethodKind.Ordinary } => showsNothing && IsSame(method.ReturnType),
            _ => false,
        });

        bool IsSame(ITypeSymbol? other) => SymbolEqualityComparer.Default.Equals(other, type);
        bool IsShown(IParameterSymbol given) =>
            members.Any(member => string.Equals(member.Symbol.Name, given.Name, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>The field of a property whose getter the compiler wrote, which reference assemblies leave out.</summary>
    public static StoredField? BackingField(IPropertySymbol property) => property.GetMethod is { } get && SourceView.IsCompilerWritten(get)
        ? new StoredField(StoredField.OfProperty(property.Name), property.ContainingType, property, property.Type)
        : null;

    // Of structs the compiler imports private fields too, those of properties under names of their own.
    private static ISymbol? SymbolOf(INamedTypeSymbol type, string field)
    {
        if (field.IndexOf('>') is not (> 0 and var end))
            return type.GetMembers(field).FirstOrDefault(member => member is IFieldSymbol or IEventSymbol);
        var name = field.Substring(1, end - 1);
        return field == StoredField.OfProperty(name) ? type.GetMembers(name).OfType<IPropertySymbol>().FirstOrDefault() : null;
    }

    private static bool IsReferenceAssembly(IAssemblySymbol assembly) =>
        assembly.GetAttributes().Any(a => a.AttributeClass.Is("System.Runtime.CompilerServices", "ReferenceAssemblyAttribute"));

    /// <summary>Whether metadata shows an auto-property that is not among the members.</summary>
    public static bool HidesMembers(INamedTypeSymbol type, IReadOnlyList<ShapeMember> members) =>
        type.DeclaringSyntaxReferences.Length == 0
        && SourceView.HierarchyOf(type).SelectMany(static part => part.GetMembers()).Any(member =>
            member is IPropertySymbol { IsStatic: false, DeclaredAccessibility: Accessibility.Public } property
            && BackingField(property) is not null && !members.Any(known => known.Symbol.Name == property.Name));
}
