using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds out whether a compilation creates objects of a class.</summary>
internal sealed class CreatedTypes
{
    private readonly Compilation _compilation;

    // The types that a 'new' without a type creates. To find them, each such place has to be bound.
    private readonly Lazy<HashSet<ISymbol?>?> _createdWithoutName;

    public CreatedTypes(Compilation compilation)
    {
        _compilation = compilation;
        var creations = compilation.SyntaxTrees
            .SelectMany(static tree => MemberValues.CreationsIn(tree).OfType<ImplicitObjectCreationExpressionSyntax>());
        _createdWithoutName = new(() =>
            ProjectSearch.Limit(creations) is { } few ? new(few.Select(TypeAt), SymbolEqualityComparer.Default) : null);
    }

    /// <summary>
    /// Whether the program creates an object of the class or of a subclass. A serializer may create one wherever the class is a type
    /// argument, stands in a <c>typeof</c>, or is the type of a property or parameter, so these places count too. A collection expression
    /// may create any sequence.
    /// </summary>
    public bool MayBeCreated(INamedTypeSymbol type) =>
        type.IsGenericType
        || FlowTypes.IsSequence(type)
        || _compilation.SyntaxTrees.SelectMany(tree => Statics.NamesIn(tree, type.Name))
            .Any(name => MayCreate(name) && SymbolEqualityComparer.Default.Equals(TypeAt(name), type))
        || _createdWithoutName.Value?.Contains(type) != false;

    private ISymbol? TypeAt(SyntaxNode place)
    {
        var named = Bodies.For(_compilation).ModelOf(place.SyntaxTree).GetSymbolInfo(place).Symbol;
        return named is IMethodSymbol constructor ? constructor.ContainingType : named;
    }

    private static bool MayCreate(IdentifierNameSyntax name)
    {
        var user = name.Parent;
        while (user is QualifiedNameSyntax or AliasQualifiedNameSyntax or NullableTypeSyntax or ArrayTypeSyntax)
            user = user.Parent;
        return user is ObjectCreationExpressionSyntax or TypeArgumentListSyntax or TypeOfExpressionSyntax or BaseTypeSyntax
            or PropertyDeclarationSyntax or ParameterSyntax or UsingDirectiveSyntax;
    }
}
