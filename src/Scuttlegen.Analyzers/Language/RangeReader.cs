using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Language;

/// <summary>Works out the <see cref="NumberRange"/> of an expression, through arithmetic, variables and the results of helpers.</summary>
internal sealed class RangeReader
{
    /// <summary>The most operations that are read for one expression. This also ends recursion.</summary>
    private const int MaxSteps = 64;

    private int _steps;

    public static NumberRange RangeOf(IOperation value) => new RangeReader().Read(value);

    private static double? ConstantOf(IOperation value) =>
        value is { Type.SpecialType: >= SpecialType.System_SByte and <= SpecialType.System_Double, ConstantValue.Value: { } number }
            ? Convert.ToDouble(number, CultureInfo.InvariantCulture)
            : null;

    private NumberRange Read(IOperation? value)
    {
        _steps++;
        if (value is null || _steps > MaxSteps)
            return NumberRange.Of(value?.Type);
        if (ConstantOf(value) is { } constant)
            return NumberRange.Of(constant);

        var range = value switch
        {
            IConversionOperation { OperatorMethod: null } conversion => Read(conversion.Operand),
            IBinaryOperation { OperatorMethod: null } binary => OfArithmetic(binary),
            IConditionalOperation choice => OfAny([choice.WhenTrue, choice.WhenFalse]),
            ISwitchExpressionOperation choice => OfAny(choice.Arms.Select(static arm => arm.Value)),
            ILocalReferenceOperation { Local.IsRef: false } => OfVariable(value),

            // Other members can assign to the parameter of a primary constructor.
            IParameterReferenceOperation { Parameter: { RefKind: RefKind.None, ContainingSymbol.Name: not ".ctor" } } => OfVariable(value),
            IInvocationOperation call => OfCall(call),
            _ => NumberRange.Any,
        };
        return range.As(value.Type);
    }

    private NumberRange OfAny(IEnumerable<IOperation?> values) =>
        values.Select(Read).DefaultIfEmpty(NumberRange.Any).Aggregate(static (all, one) => all.Or(one));

    private NumberRange OfArithmetic(IBinaryOperation binary)
    {
        var left = Read(binary.LeftOperand);
        var right = Read(binary.RightOperand);
        return binary.OperatorKind switch
        {
            BinaryOperatorKind.Add => left.Combine(right, static (x, y) => x + y),
            BinaryOperatorKind.Subtract => left.Combine(right, static (x, y) => x - y),
            BinaryOperatorKind.Multiply => left.Combine(right, static (x, y) => x * y),
            BinaryOperatorKind.Divide when right.Min > 0 => left.Combine(right, static (x, y) => x / y) with { IsWhole = false },
            _ => NumberRange.Any,
        };
    }

    private NumberRange OfCall(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (method.Name == "NextDouble" && FlowTypes.IsRuntimeContext(method.ContainingType))
            return new(0, 1 - (1.0 / (1L << 53)));

        var bodies = Bodies.For(call.SemanticModel!.Compilation);
        if (bodies.HasSource(method) && !call.IsVirtual && call.ConstrainedToType is null)
        {
            var operations = bodies.Of(method.OriginalDefinition, CancellationToken.None).SelectMany(static root => root.Descendants());
            return OfAny(operations.OfType<IReturnOperation>().Select(static result => result.ReturnedValue));
        }

        return method.IsStatic && method.ContainingNamespace.FullName() == nameof(System) ? OfMath(call) : NumberRange.Any;
    }

    private NumberRange OfMath(IInvocationOperation call)
    {
        var arguments = call.Arguments
            .Where(static argument => argument.Value.Type?.Name != nameof(MidpointRounding))
            .OrderBy(static argument => argument.Parameter?.Ordinal)
            .Select(argument => Read(argument.Value))
            .ToList();
        return (call.TargetMethod.Name, arguments) switch
        {
            // Clamp ignores a bound that is NaN.
            ("Clamp", [var x, { MayBeNaN: false } min, { MayBeNaN: false } max]) => x.Combine(min, Math.Max).Combine(max, Math.Min),
            ("Min", [var x, var y]) => x.Combine(y, Math.Min),
            ("Max", [var x, var y]) => x.Combine(y, Math.Max),
            ("Abs", [var x]) => x with { Min = 0, Max = x.Magnitude },
            ("Round" or "Floor" or "Ceiling" or "Truncate", [var x]) => Rounded(x, isWhole: true),
            ("Round", [var x, var digits]) => Rounded(x, isWhole: digits.Max == 0),
            _ => NumberRange.Any,
        };

        static NumberRange Rounded(NumberRange x, bool isWhole) => new(Math.Floor(x.Min), Math.Ceiling(x.Max), isWhole, x.MayBeNaN);
    }

    private NumberRange OfVariable(IOperation use)
    {
        var writes = use.Root().Descendants().Where(other => other.Kind == use.Kind && Locals.IsWritten(other));
        switch (writes.Where(other => LoopUpdates.IsSame(other, use)).ToList())
        {
            case []:
                var range = use is ILocalReferenceOperation local ? Read(Locals.OnlyValueOf(local)) : NumberRange.Any;
                return NarrowByBranches(range.As(use.Type), use);
            case [{ Parent: ISimpleAssignmentOperation assignment }] when AlwaysRunsBefore(assignment, use):
                return Read(assignment.Value);
            default:
                return NumberRange.Any;
        }
    }

    // share = Math.Clamp(share, 0, 1); A jump or a call of a local function could get past that.
    private static bool AlwaysRunsBefore(IOperation assignment, IOperation use) =>
        assignment.Parent is IExpressionStatementOperation { Parent: IBlockOperation block }
        && assignment.Syntax.Span.End <= use.Syntax.SpanStart
        && block.Syntax.Contains(use.Syntax)
        && !block.Operations.Any(one => one is ILabeledOperation || (one is ILocalFunctionOperation && one.Syntax.Contains(use.Syntax)));

    // x < 0 ? 0 : x > 255 ? 255 : x
    private static NumberRange NarrowByBranches(NumberRange range, IOperation use)
    {
        for (var inner = use; inner.Parent is { } outer; inner = outer)
        {
            if (outer is IConditionalOperation choice && inner != choice.Condition)
                range = Narrow(range, use, choice.Condition, holds: inner == choice.WhenTrue);
        }

        return range;
    }

    private static NumberRange Narrow(NumberRange range, IOperation use, IOperation condition, bool holds)
    {
        if (condition is not IBinaryOperation test)
            return range;
        if (test.OperatorKind == (holds ? BinaryOperatorKind.ConditionalAnd : BinaryOperatorKind.ConditionalOr))
            return Narrow(Narrow(range, use, test.LeftOperand, holds), use, test.RightOperand, holds);
        if (test.LeftOperand.Kind != use.Kind || !LoopUpdates.IsSame(test.LeftOperand, use))
            return range;
        if (ConstantOf(test.RightOperand) is not { } bound)
            return range;

        var below = range with { Max = Math.Min(range.Max, bound) };
        var above = range with { Min = Math.Max(range.Min, bound) };
        return test.OperatorKind switch
        {
            BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual => holds ? below : above,
            BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual => holds ? above : below,
            _ => range,
        };
    }
}
