using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Everything that instances of a type hold: the fields of the type and of its base types, those that the compiler makes included. A codec
/// that accounts for each of these loses nothing.
/// </summary>
internal sealed class InstanceStorage
{
    /// <summary>The name that stands for what an inline array holds beside its field.</summary>
    public const string Items = "its items";

    private readonly SourceView? _view;

    private InstanceStorage(List<StoredField> fields, INamedTypeSymbol? unseen, SourceView? view)
    {
        _view = view;
        Fields = fields;
        Unseen = unseen;
    }

    public IReadOnlyList<StoredField> Fields { get; }

    /// <summary>A type in the hierarchy whose private fields cannot be known: reference assemblies leave those of classes out.</summary>
    public INamedTypeSymbol? Unseen { get; }

    /// <param name="type">The type.</param>
    /// <param name="view">The source that may be used; by default all that there is.</param>
    public static InstanceStorage Of(INamedTypeSymbol type, SourceView? view = null)
    {
        var fields = new List<StoredField>();
        INamedTypeSymbol? unseen = null;
        foreach (var part in type.WithBases())
        {
            if (part.SpecialType is SpecialType.System_Object or SpecialType.System_ValueType) break;
            if (part.DeclaringSyntaxReferences.Length > 0) AddDeclared(part, fields);
            else if (!MetadataFields.TryAdd(part, fields)) unseen ??= part;

            // An editor has the source of a class whose reference assembly has only its visible fields.
            if (view is { } build && part is { IsValueType: false, DeclaringSyntaxReferences.Length: > 0 } && !build.IsOwn(part))
            {
                fields.RemoveAll(field => !build.IsOwn(field.Owner) && field.Owner.DeclaringSyntaxReferences.Length > 0
                    && !build.Has(field.Symbol as IFieldSymbol));
                unseen ??= part;
            }

            if (ItemsOf(part) is { } items) fields.Add(items);
        }

        return new InstanceStorage(fields, unseen, view);
    }

    /// <summary>
    /// The field that a member stands for, or <see langword="null"/> if it converts between its value and what is stored: then neither
    /// accessor passes the value on as it is.
    /// </summary>
    public StoredField? ShownBy(ISymbol member)
    {
        if (member is not IPropertySymbol property) return Of(member);
        if (property.DeclaringSyntaxReferences.Length == 0 || _view?.Shows(property) == false)
            return Of(member) ?? MetadataFields.BackingField(property);
        var code = AccessorCode.Of(property);
        if ((code.Returned ?? code.Assigned) is not { } name) return null;
        if (name == AccessorCode.Overridden) return property.OverriddenProperty is { } overridden ? ShownBy(overridden) : null;
        if (name == AccessorCode.OwnField) return Of(member);
        return Fields.FirstOrDefault(f => f.Symbol is IFieldSymbol && f.Name == name
            && SymbolEqualityComparer.Default.Equals(f.Owner, property.ContainingType)
            && SymbolEqualityComparer.Default.Equals(f.Type, property.Type));
    }

    /// <summary>
    /// The member for which the compiler made the field. Of a partial property, some compilers name the part that implements it.
    /// </summary>
    public static ISymbol? OwnerOf(IFieldSymbol field) =>
        field.AssociatedSymbol is IPropertySymbol { PartialDefinitionPart: { } definition } ? definition : field.AssociatedSymbol;

    private StoredField? Of(ISymbol member) => Fields.FirstOrDefault(f => SymbolEqualityComparer.Default.Equals(f.Symbol, member));

    private static void AddDeclared(INamedTypeSymbol type, List<StoredField> fields)
    {
        foreach (var member in type.GetMembers())
        {
            switch (member)
            {
                case IFieldSymbol { IsStatic: false, IsConst: false } field:
                    var symbol = OwnerOf(field) ?? CapturedBy(field, type) ?? field;
                    fields.Add(new StoredField(field.Name, type, symbol, field.Type, IsExempt(field)));
                    break;
                case IEventSymbol { IsStatic: false, IsAbstract: false } @event when DeclarationOf(@event) is { } declaration:
                    // Its field is no member, so neither are the attributes of that field.
                    fields.Add(new StoredField(@event.Name, type, @event, @event.Type, declaration.AttributeLists.Any(IsExempt)));
                    break;
            }
        }
    }

    private static EventFieldDeclarationSyntax? DeclarationOf(IEventSymbol @event) =>
        @event.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax().Parent?.Parent as EventFieldDeclarationSyntax;

    /// <summary>The parameter of a primary constructor that members go on using, if the compiler made the field for it.</summary>
    private static ISymbol? CapturedBy(IFieldSymbol field, INamedTypeSymbol type) => field.IsImplicitlyDeclared
        ? type.InstanceConstructors.SelectMany(c => c.Parameters).FirstOrDefault(p => field.Name == StoredField.OfParameter(p.Name))
        : null;

    /// <summary>An inline array has one field, and repeats it.</summary>
    private static StoredField? ItemsOf(INamedTypeSymbol type)
    {
        const string Namespace = "System.Runtime.CompilerServices";
        var attribute = type.GetAttributes().FirstOrDefault(a => a.AttributeClass.Is(Namespace, "InlineArrayAttribute"));
        return attribute?.ConstructorArguments.FirstOrDefault().Value is > 1 ? new StoredField(Items, type, null, null) : null;
    }

    private static bool IsExempt(IFieldSymbol field) =>
        field.GetAttributes().Any(a => a.AttributeClass.Is("System", "NonSerializedAttribute"));

    private static bool IsExempt(AttributeListSyntax list) =>
        list.Target?.Identifier.IsKind(SyntaxKind.FieldKeyword) == true
        && list.Attributes.Any(a => a.Name.GetLastToken().ValueText is "NonSerialized" or "NonSerializedAttribute");
}
