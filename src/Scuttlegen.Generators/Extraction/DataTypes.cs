using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>A type of the compilation whose data is part of an action or a state.</summary>
/// <param name="Holder">The member that leads to it; <see langword="null"/> for the action or state itself.</param>
internal sealed record DataType(INamedTypeSymbol Type, ISymbol? Holder);

/// <summary>
/// The types of a compilation that the data of an action or a state is made of. They are found from declarations alone, whether or not
/// the type can be laid out. What has a codec is not looked into.
/// </summary>
internal sealed class DataTypes
{
    private readonly Compilation _compilation;
    private readonly HashSet<ITypeSymbol> _known = new(SymbolEqualityComparer.Default);
    private readonly List<DataType> _found = [];

    private DataTypes(Compilation compilation) => _compilation = compilation;

    public static IReadOnlyList<DataType> Of(ITypeSymbol root, Compilation compilation)
    {
        var types = new DataTypes(compilation);
        types.Visit(root, holder: null);
        return types._found;
    }

    /// <summary>
    /// What an instance holds by the declarations of this very type, in ordinal order: fields, auto-properties, events, parameters of the
    /// primary constructor, and the base type as <c>:Name</c>. A partial property counts even if the part that implements it is not
    /// there.
    /// </summary>
    public static IReadOnlyList<(string Name, ISymbol Member)> DataOf(INamedTypeSymbol type)
    {
        var data = new SortedDictionary<string, ISymbol>(StringComparer.Ordinal);
        foreach (var member in type.GetMembers())
        {
            var declared = member switch
            {
                IFieldSymbol { IsStatic: false, AssociatedSymbol: { } declaredWith } => declaredWith,
                IFieldSymbol { IsStatic: false, IsImplicitlyDeclared: false } => member,
                IPropertySymbol { IsStatic: false, IsPartialDefinition: true, SetMethod: not null } property => property,
                _ => null,
            };
            if (declared is { Name.Length: > 0 }) data[declared.Name] = declared;
        }

        if (type.BaseType is { SpecialType: SpecialType.None, TypeKind: not TypeKind.Error } parent)
            data[":" + TypeNames.Metadata(parent)] = parent;

        // A record declares properties for them; others keep those that their members use.
        foreach (var parameter in type.IsRecord ? [] : PrimaryParameters(type))
        {
            if (parameter.Name.Length > 0 && !data.ContainsKey(parameter.Name)) data[parameter.Name] = parameter;
        }

        return [.. data.Select(d => (d.Key, d.Value))];
    }

    private static ImmutableArray<IParameterSymbol> PrimaryParameters(INamedTypeSymbol type) =>
        type.InstanceConstructors
            .FirstOrDefault(c => c.DeclaringSyntaxReferences.Any(r => r.GetSyntax() is TypeDeclarationSyntax))?.Parameters ?? [];

    private void Visit(ITypeSymbol? type, ISymbol? holder)
    {
        if (type is IArrayTypeSymbol array) Visit(array.ElementType, holder);
        if (type is not INamedTypeSymbol { TypeKind: not TypeKind.Delegate } named
            || (named.TypeKind == TypeKind.Error && !CrdtTypes.IsDelta(named))) return;
        foreach (var argument in named.TypeArguments) Visit(argument, holder);
        var definition = named.OriginalDefinition;
        if (!SymbolEqualityComparer.Default.Equals(definition.ContainingAssembly, _compilation.Assembly)
            || !TypeNames.IsNamed(definition)
            || (holder is not null && DeclaredCodecs.In(_compilation).Contains(named))
            || !_known.Add(definition)) return;

        _found.Add(new DataType(definition, holder));
        if (holder is not null && LayoutExtractor.HasOwnCodec(definition)) return;
        Visit(definition.BaseType, holder);
        foreach (var (_, member) in DataOf(definition))
        {
            if (member is IPropertySymbol property && Attributes.IsLocalSlice(property)) continue;
            Visit(TypeOf(member), member);
        }

        foreach (var @case in Unions.PossibleCases(definition)) Visit(@case, holder ?? definition);
    }

    private static ITypeSymbol? TypeOf(ISymbol member) => member switch
    {
        IPropertySymbol property => property.Type,
        IFieldSymbol field => field.Type,
        IParameterSymbol parameter => parameter.Type,
        _ => null,
    };
}
