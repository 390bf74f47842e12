using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Finds the code that gives a property or field its first value.</summary>
internal static class Initializers
{
    /// <summary>The expression that a new instance assigns to a member that is no parameter; <see langword="null"/> if none does.</summary>
    /// <param name="member">A member that this compilation declares.</param>
    /// <param name="constructor">The constructor that creates the instance.</param>
    /// <param name="isHidden">Whether constructors assign the member in a way that no single expression describes.</param>
    public static ExpressionSyntax? Of(ShapeMember member, IMethodSymbol? constructor, out bool isHidden)
    {
        var holder = member.Field?.Symbol ?? member.Symbol;
        var own = Constructors.DeclarationOf(constructor) as ConstructorDeclarationSyntax;
        var assignments = own is null ? [] : AssignmentsIn(own, member.Symbol, holder).ToList();
        if (assignments is [{ Left: not TupleExpressionSyntax } only] && only.IsKind(SyntaxKind.SimpleAssignmentExpression)
            && (only.Parent == own!.ExpressionBody || only.Parent?.Parent == own.Body))
        {
            isHidden = false;
            return only.Right;
        }

        // The constructor may call another one, of its own type or of a base type.
        var callsSibling = own?.Initializer.IsKind(SyntaxKind.ThisConstructorInitializer) == true;
        var called = new List<IMethodSymbol>();
        foreach (var type in (constructor?.ContainingType).WithBases())
        {
            if (callsSibling || !SymbolEqualityComparer.Default.Equals(type, constructor!.ContainingType))
                called.AddRange(type.InstanceConstructors);
        }

        isHidden = assignments.Count > 0 || called.Select(Constructors.DeclarationOf)
            .OfType<ConstructorDeclarationSyntax>().Any(other => AssignmentsIn(other, member.Symbol, holder).Any());
        return isHidden ? null : Declared(holder);
    }

    /// <summary>The expression after the <c>=</c> in the declaration of a property or field.</summary>
    public static ExpressionSyntax? Declared(ISymbol symbol) => symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() switch
    {
        VariableDeclaratorSyntax field => field.Initializer?.Value,
        PropertyDeclarationSyntax property => property.Initializer?.Value
            ?? (symbol.OriginalDefinition is IPropertySymbol { PartialImplementationPart: { } other } ? Declared(other) : null),
        _ => null,
    };

    private static IEnumerable<AssignmentExpressionSyntax> AssignmentsIn(SyntaxNode constructor, ISymbol member, ISymbol holder) =>
        constructor.DescendantNodes().OfType<AssignmentExpressionSyntax>()
            .Where(assignment => assignment.Parent is not InitializerExpressionSyntax)
            .Where(assignment => Constructors.Assigns(assignment, member.Name) || Constructors.Assigns(assignment, holder.Name));
}
