using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Finds the user's code that runs when a value is decoded. It may throw for a value that its author has made in another way, such as by
/// <c>with</c> or <c>default</c>. <see cref="HiddenParts"/> judges the types of other assemblies.
/// </summary>
internal static class CreationCode
{
    public static bool MayThrow(INamedTypeSymbol type, ObjectShape shape, SourceView view)
    {
        foreach (var part in SourceView.HierarchyOf(type).Where(part => view.Shows(part)))
        {
            var isBase = !SymbolEqualityComparer.Default.Equals(part, type);
            var constructors = part.InstanceConstructors.Where(constructor =>
                isBase || SymbolEqualityComparer.Default.Equals(constructor, shape.Constructor));
            if (constructors.Any(RunsCode) || part.GetMembers().Any(RunsCodeWhenSet)) return true;
        }

        return false;
    }

    private static bool RunsCode(IMethodSymbol constructor) => Constructors.DeclarationOf(constructor) switch
    {
        ConstructorDeclarationSyntax => true,
        TypeDeclarationSyntax { BaseList.Types: [PrimaryConstructorBaseTypeSyntax call, ..] } => !PassesOn(constructor, call.ArgumentList),
        _ => false,
    };

    /// <summary>Whether the base constructor gets only parameters, and none needs a conversion.</summary>
    private static bool PassesOn(IMethodSymbol constructor, ArgumentListSyntax given)
    {
        var types = given.Arguments.Select(argument => TypeOfParameter(argument.Expression, constructor.ContainingType)).ToList();
        return constructor.ContainingType.BaseType!.InstanceConstructors.Any(called =>
            called.Parameters.Select(static parameter => parameter.Type).SequenceEqual(types, SymbolEqualityComparer.Default));
    }

    private static bool RunsCodeWhenSet(ISymbol member)
    {
        if (member is not ((IPropertySymbol or IFieldSymbol) and { IsStatic: false })) return false;
        if (member is IPropertySymbol { SetMethod: { IsAbstract: false } setter } && !SourceView.IsCompilerWritten(setter)) return true;
        if (Initializers.Declared(member) is not { } value) return false;
        if (TypeOfParameter(value, member.ContainingType) is { } given)
            return !SymbolEqualityComparer.Default.Equals(given, DataMembers.TypeOf(member));
        return value.DescendantNodesAndSelf().Any(node =>
            node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax or ThrowExpressionSyntax
            || TypeOfParameter(node, member.ContainingType) is not null);
    }

    private static ITypeSymbol? TypeOfParameter(SyntaxNode value, INamedTypeSymbol type) => value is IdentifierNameSyntax name
        ? type.InstanceConstructors.Where(static constructor => Constructors.DeclarationOf(constructor) is TypeDeclarationSyntax)
            .SelectMany(static constructor => constructor.Parameters)
            .FirstOrDefault(parameter => parameter.Name == name.Identifier.ValueText)?.Type
        : null;
}
