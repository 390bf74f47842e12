using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Guards;

/// <summary>A comparison or a lookup, seen from one of its operands.</summary>
/// <param name="Whole">The comparison.</param>
/// <param name="Value">The operand.</param>
/// <param name="Other">The other side of the comparison, or the collection that is searched.</param>
/// <param name="IsOrder">Whether it asks which one is greater, and not whether they are equal.</param>
internal sealed record Check(IOperation Whole, IOperation Value, IOperation Other, bool IsOrder = false)
{
    /// <summary>Whether a match speaks against the action, as in a check that an id is still free.</summary>
    public bool RefusesMatch
    {
        get
        {
            var refuses = Whole is IBinaryOperation { OperatorKind: BinaryOperatorKind.NotEquals };
            for (var part = Whole; part.Parent is { } parent; part = parent)
            {
                refuses ^= parent is IUnaryOperation { OperatorKind: UnaryOperatorKind.Not }
                    || (parent is IConditionalOperation choice && choice.Condition == part && IsRefusal(choice.WhenTrue))
                    || (parent is ISwitchExpressionArmOperation arm && arm.Guard == part && IsRefusal(arm.Value));
            }

            return refuses;
        }
    }

    public static IEnumerable<Check> In(IOperation operation) => operation switch
    {
        IBinaryOperation { OperatorKind: >= BinaryOperatorKind.Equals and <= BinaryOperatorKind.GreaterThan } binary =>
            Both(new(binary, binary.LeftOperand, binary.RightOperand, binary.OperatorKind >= BinaryOperatorKind.LessThan)),
        IIsPatternOperation test =>
            test.Pattern.DescendantsAndSelf().OfType<IConstantPatternOperation>().Select(constant =>
                new Check(test, (constant.Parent as IPropertySubpatternOperation)?.Member ?? test.Value, constant.Value)),
        IInvocationOperation call when OperandsOf(call) is [var first, var second, ..] => call.TargetMethod.Name switch
        {
            "Equals" => Both(new(call, first, second)),
            "Compare" or "CompareTo" => Both(new(call, first, second, IsOrder: true)),
            "Contains" or "ContainsKey" or "TryGetValue" or "GetValueOrDefault" => [new(call, second, first)],
            _ when GuardRule.IsOfRuntime(call.TargetMethod.ContainingType, "AccessControl") => [new(call, second, first)],
            _ => [],
        },
        IPropertyReferenceOperation { Instance: { } map, Arguments: [var key] } => [new(operation, key.Value, map)],
        _ => [],
    };

    private static Check[] Both(Check check) => [check, check with { Value = check.Other, Other = check.Value }];

    private static List<IOperation> OperandsOf(IInvocationOperation call) =>
        [.. call.ChildOperations.Select(static operand => (operand as IArgumentOperation)?.Value ?? operand)];

    /// <summary>A guard refuses with <see langword="false"/>, an exception or a reason. A reason that may be null is no refusal.</summary>
    private static bool IsRefusal(IOperation? branch) => MemberUse.Strip(branch) switch
    {
        IBlockOperation { Operations: [.., var last] } => IsRefusal(last),
        IReturnOperation exit => IsRefusal(exit.ReturnedValue),
        IThrowOperation or { ConstantValue.Value: false } => true,
        IObjectCreationOperation { Type: { } made } => IsReason(made),
        IInvocationOperation call => IsReason(call.TargetMethod.ReturnType),
        IFieldReferenceOperation read => IsReason(read.Field.Type),
        IPropertyReferenceOperation read => IsReason(read.Property.Type),
        _ => false,
    };

    private static bool IsReason(ITypeSymbol type) => type.NullableAnnotation != NullableAnnotation.Annotated
        && type.AllInterfaces.Append(type).Any(static one => one.Name == "IReason");
}
