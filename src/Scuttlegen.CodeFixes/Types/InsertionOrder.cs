using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds code that picks elements of a dictionary or set by position. From a sorted collection, it would pick others.</summary>
internal static class InsertionOrder
{
    private static readonly HashSet<string> Picks =
    [
        "First", "FirstOrDefault", "Last", "LastOrDefault", "ElementAt", "ElementAtOrDefault", "Take", "TakeLast", "TakeWhile", "Skip",
        "SkipLast", "SkipWhile", "IndexOf", "FindIndex", "Index", "Zip", "Chunk", "Reverse",
    ];

    private static readonly HashSet<string> KeepsOrder =
        ["Select", "SelectMany", "Where", "Distinct", "Concat", "Except", "ToList", "ToArray", "ToImmutableList", "ToImmutableArray"];

    public static bool IsNeededBy(ISymbol member, Compilation compilation, CancellationToken cancellation) =>
        References.To(member, compilation, cancellation)
            .Select(found => found.Model.GetOperation(found.Use, cancellation))
            .OfType<IOperation>()
            .Any(static use => IsPickedFrom(use, []));

    private static bool IsPickedFrom(IOperation sequence, HashSet<IOperation> seen)
    {
        if (!seen.Add(sequence))
            return false;
        if (Variables.AssignedFrom(sequence) is ILocalSymbol local)
            return Locals.UsesOf(local, sequence).Any(use => IsPickedFrom(use, seen));

        var user = sequence.Parent is IArgumentOperation argument ? argument.Parent : sequence.Parent;
        return user is not null && (IsPick(user) || (PassesOrderOn(user) && IsPickedFrom(user, seen)));
    }

    private static bool IsPick(IOperation user) => user switch
    {
        IInvocationOperation call => Picks.Contains(call.TargetMethod.Name) && !IsSearch(call),
        IPropertyReferenceOperation { Property.Parameters: [{ Name: "index" }] } => true,
        _ => user is IArrayElementReferenceOperation or IImplicitIndexerReferenceOperation,
    };

    // 'First(player => player.Name == name)' looks for one element, wherever it is. 'First(seat => seat.IsFree)' picks one of many.
    private static bool IsSearch(IInvocationOperation call) => call.Arguments
        .Where(static argument => argument.Parameter?.Name == "predicate")
        .SelectMany(static argument => argument.Descendants().OfType<IBinaryOperation>())
        .Any(static test => test is { OperatorKind: BinaryOperatorKind.Equals, RightOperand.ConstantValue.HasValue: false });

    private static bool PassesOrderOn(IOperation user) => user switch
    {
        IInvocationOperation call => KeepsOrder.Contains(call.TargetMethod.Name),
        IPropertyReferenceOperation view => view.Property.Name is "Keys" or "Values",
        _ => user is IConversionOperation or ISpreadOperation or ICollectionExpressionOperation,
    };
}
