using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Symbols;

/// <summary>Which properties only hold what they were given. Source shows that by its syntax, and metadata by an attribute.</summary>
internal static class AutoProperties
{
    /// <summary>Whether the property holds a value, and neither accessor runs code of the user's. It may be in another assembly.</summary>
    public static bool IsAuto(IPropertySymbol property)
    {
        var definition = property.OriginalDefinition;
        if (definition.IsIndexer || definition.IsAbstract || definition.GetMethod is null) return false;
        if (definition.DeclaringSyntaxReferences.IsEmpty && !definition.IsImplicitlyDeclared) return HasGeneratedAccessors(definition);
        return HasField(definition) && definition.DeclaringSyntaxReferences.All(IsPlainAndWhole);
    }

    /// <summary>Whether the source gives no accessor a body. That also holds for abstract properties, and in anonymous types.</summary>
    public static bool HasNoBodies(IPropertySymbol property)
    {
        if (property.ContainingType is { IsAnonymousType: true }) return true;
        var definition = property.OriginalDefinition.PartialImplementationPart ?? property.OriginalDefinition;
        return !property.IsIndexer && definition.DeclaringSyntaxReferences is [var first, ..] && IsPlain(first.GetSyntax());
    }

    /// <summary>Whether the compiler wrote the accessors of a property in another assembly.</summary>
    public static bool HasGeneratedAccessors(IPropertySymbol property) =>
        property.GetMethod is { } getter && IsCompilerGenerated(getter) && IsCompilerGenerated(property.SetMethod ?? getter);

    /// <summary>Whether the compiler writes a field for the property. Its accessors may still have bodies that use it.</summary>
    public static bool HasField(IPropertySymbol property)
    {
        foreach (var member in property.ContainingType.GetMembers())
        {
            if (member is IFieldSymbol field && SymbolEqualityComparer.Default.Equals(field.AssociatedSymbol, property)) return true;
        }

        return false;
    }

    public static bool IsCompilerGenerated(ISymbol member) =>
        member.GetAttributes().Any(static data => data.AttributeClass.Is("System.Runtime.CompilerServices", "CompilerGeneratedAttribute"));

    /// <summary>
    /// Whether a <c>with</c> on the type only copies what it holds. A record that is not sealed may have a derived one, with any copy
    /// constructor.
    /// </summary>
    public static bool IsCopiedPlainly(ITypeSymbol type) =>
        type is INamedTypeSymbol { IsSealed: true } and ({ IsRecord: true } or { IsValueType: true })
        && !type.WithBases().TakeWhile(static part => part is { IsRecord: true, IsValueType: false }).Any(HasOwnCopyConstructor);

    private static bool HasOwnCopyConstructor(INamedTypeSymbol record) => record.InstanceConstructors.Any(constructor =>
        constructor is { IsImplicitlyDeclared: false, Parameters: [var copied] }
        && SymbolEqualityComparer.Default.Equals(copied.Type, record)
        && !IsCompilerGenerated(constructor));

    /// <summary>Whether a declaration has no bodies, and leaves none to another part.</summary>
    public static bool IsPlainAndWhole(SyntaxReference reference) =>
        reference.GetSyntax() is var declaration
        && IsPlain(declaration)
        && !(declaration is PropertyDeclarationSyntax property && property.Modifiers.Any(SyntaxKind.PartialKeyword));

    private static bool IsPlain(SyntaxNode declaration) => declaration switch
    {
        PropertyDeclarationSyntax { ExpressionBody: null, AccessorList.Accessors: var accessors } =>
            accessors.All(static accessor => accessor is { Body: null, ExpressionBody: null }),
        _ => declaration is ParameterSyntax,
    };
}
