using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Counts the code that still compiles when a collection or an object becomes immutable, but no longer changes it.</summary>
internal static class LostChanges
{
    /// <param name="model">The file.</param>
    /// <param name="names">The names of the edited members. A method among them may now return a copy.</param>
    /// <param name="cancellation">Stops the count.</param>
    public static int In(SemanticModel model, IReadOnlyCollection<string> names, CancellationToken cancellation) =>
        model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<ExpressionSyntax>()
            .Count(node => model.GetOperation(node, cancellation) is { } value && IsLost(value, names));

    private static bool IsLost(IOperation value, IReadOnlyCollection<string> names)
    {
        if (value is IInvocationOperation { TargetMethod: { ReturnsVoid: false } method } && names.Contains(method.Name))
            return IsDropped(value) && !method.Parameters.Any(static parameter => parameter.RefKind == RefKind.Ref);
        if (!KnownCollections.IsImmutable(value.Type))
            return false;
        return value.Parent switch
        {
            // new Game { Deck = { 1, 2 } }
            IMemberInitializerOperation => true,
            IConversionOperation { Parent.Parent: IObjectCreationOperation copy }
                when CollectionCalls.ShapeOf(copy.Type) != CollectionShape.None => false,
            IConversionOperation { Type: { } type } when MutableTypes.IsMutable(type) => true,
            _ => value is IInvocationOperation && IsDropped(value),
        };
    }

    private static bool IsDropped(IOperation value) => value.Parent switch
    {
        IConditionalAccessOperation access => access.WhenNotNull == value && IsDropped(access),
        _ => value.Parent is IExpressionStatementOperation or ISimpleAssignmentOperation { Target: IDiscardOperation },
    };
}
