using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Language;

/// <summary>Which numbers cannot be negative. Of those only the digits are written, the same in every culture.</summary>
internal static class Signs
{
    private const int MaxDepth = 8;

    public static bool IsNeverNegative(IOperation? expression) => IsNeverNegative(expression, Way.Start);

    private static bool IsNeverNegative(IOperation? expression, Way way)
    {
        if (expression?.Type is not { } type || way.Depth > MaxDepth)
            return false;
        if (IsUnsigned(type))
            return true;
        switch (expression)
        {
            case IConversionOperation { OperatorMethod: null, Operand: { Type: { } from } operand }:
                // An unsigned number may become a negative one; boxing and widening change nothing. A signed one is as little expected to
                // be too large for a cast as for a sum.
                return (expression.Type.IsReferenceType || IsWider(type, from) || (IsSigned(type) && IsSigned(from)))
                    && IsNeverNegative(operand, way.Next);
            case IParenthesizedOperation parenthesized:
                return IsNeverNegative(parenthesized.Operand, way.Next);
        }

        if (!IsSigned(type) && type is not { Name: nameof(TimeSpan), ContainingNamespace.Name: nameof(System) })
            return false;
        if (expression.ConstantValue is { HasValue: true, Value: { } constant })
            return System.Convert.ToInt64(constant, System.Globalization.CultureInfo.InvariantCulture) >= 0;
        return IsByForm(expression, way) || IsGuarded(expression);
    }

    private static bool IsByForm(IOperation expression, Way way)
    {
        bool Never(IOperation? operand) => IsNeverNegative(operand, way.Next);
        return expression switch
        {
            IPropertyReferenceOperation { Property: { DeclaringSyntaxReferences.IsEmpty: true,
                Name: "Count" or "Length" or "LongLength" or "Day" or "Month" or "Year" or "Hour" or "Minute" or "Second" or "Millisecond"
                    or "DayOfYear" or "Rank" or "ElapsedMilliseconds" or "ElapsedTicks" } } => true,
            IInvocationOperation { TargetMethod: { Name: "Count" or "LongCount", ContainingType.Name: "Enumerable" } or { Name: "Abs", ContainingType: { Name: "Math" or "Int32" or "Int64" } } } => true,
            IPropertyReferenceOperation { Property.ContainingType: { Name: nameof(TimeSpan), ContainingNamespace.Name: nameof(System) }, Instance: { } span } => Never(span),
            IIncrementOrDecrementOperation { Kind: OperationKind.Increment } step => Never(step.Target),
            IFieldReferenceOperation { Field: { Name: "Zero" or "MaxValue", ContainingType.Name: nameof(TimeSpan) } } => true,
            IInvocationOperation { TargetMethod: { Name: "Duration", ContainingType.Name: nameof(TimeSpan) } } => true,
            // Of numbers that are not negative, neither the sum is, nor the largest, nor the smallest.
            IInvocationOperation { TargetMethod: { Name: "Sum" or "Max" or "Min", ContainingType.Name: "Enumerable" } } all =>
                SelectedBy(all) is { } selected && Never(selected),
            IInvocationOperation { TargetMethod: { Name: "Max", ContainingType.Name: "Math" } } max => max.Arguments.Any(argument => Never(argument.Value)),
            IInvocationOperation { TargetMethod: { Name: "Min", ContainingType.Name: "Math" } } min => min.Arguments.All(argument => Never(argument.Value)),
            IInvocationOperation { TargetMethod: { Name: "Clamp", ContainingType.Name: "Math" }, Arguments.Length: 3 } clamp => Never(At(clamp, 1)),
            // The context's draws begin at zero.
            IInvocationOperation { TargetMethod: { Name: "Next" or "NextInt64", ContainingType.Name: "ReplayContext", Parameters.Length: < 2 } } => true,
            IInvocationOperation { TargetMethod: { Name: "Next" or "NextInt64", ContainingType.Name: "ReplayContext" }, Arguments.Length: 2 } draw => Never(At(draw, 0)),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.And } and => Never(and.LeftOperand) || Never(and.RightOperand),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.UnsignedRightShift, RightOperand.ConstantValue: { HasValue: true, Value: > 0 } } => true,
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Remainder or BinaryOperatorKind.RightShift } binary => Never(binary.LeftOperand),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add or BinaryOperatorKind.Multiply or BinaryOperatorKind.Divide or BinaryOperatorKind.IntegerDivide or BinaryOperatorKind.Or or BinaryOperatorKind.ExclusiveOr } binary => Never(binary.LeftOperand) && Never(binary.RightOperand),
            IConditionalOperation conditional => Never(conditional.WhenTrue) && Never(conditional.WhenFalse),
            // items?.Count ?? 0
            ICoalesceOperation { Value: IConditionalAccessOperation { WhenNotNull: var present }, WhenNull: var absent } =>
                Never(present) && Never(absent),
            ILocalReferenceOperation { Local: var local } => IsLocalNever(local, expression, way),
            IFieldReferenceOperation { Field: var field } => IsMemberNever(field, expression, way),
            IPropertyReferenceOperation { Property: { GetMethod: { } getter, IsVirtual: false, IsAbstract: false, IsOverride: false } own }
                => IsResultNever(getter, expression, way) || IsMemberNever(own, expression, way),
            ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Add or BinaryOperatorKind.Multiply
                or BinaryOperatorKind.Divide } step => Never(step.Target) && Never(step.Value),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Subtract } difference =>
                NumberIn(difference.RightOperand) is { } taken && Least(difference.LeftOperand, way.Next) >= taken,
            IInvocationOperation { IsVirtual: false, TargetMethod: var method } => IsResultNever(method, expression, way),
            IParameterReferenceOperation { Parameter: var parameter } =>
                IsIndex(parameter, expression) || IsGivenNever(parameter, expression, way),
            _ => false,
        };
    }

    /// <summary>What a query adds up, or compares, of each element.</summary>
    private static IOperation? SelectedBy(IInvocationOperation query) => query.Arguments switch
    {
        [_, { Value: IDelegateCreationOperation { Target: IAnonymousFunctionOperation projector } }]
            when projector.Body.Operations is [IReturnOperation { ReturnedValue: var selected }] => selected,
        [{ Value: var source }] when Effects.MemberUse.Strip(source) is IInvocationOperation { TargetMethod.Name: "Select" } projection =>
            SelectedBy(projection),
        _ => null,
    };

    /// <summary>Whether a member of this compilation never returns a negative number.</summary>
    private static bool IsResultNever(IMethodSymbol method, IOperation use, Way way)
    {
        if (method.DeclaringSyntaxReferences.IsEmpty || use.SemanticModel is not { } model || !IsSigned(method.ReturnType))
            return false;
        var returned = new Values.Body(Bodies.For(model.Compilation).Of(Dispatch.Normalize(method), CancellationToken.None)).Returned;
        return !returned.IsEmpty && returned.All(value => IsNeverNegative(value, way.Next));
    }

    /// <summary>Whether everything that the compilation ever gives to the member cannot be negative: a count that only goes up.</summary>
    private static bool IsMemberNever(ISymbol member, IOperation use, Way way)
    {
        var definition = member.OriginalDefinition;
        if (way.Members.Contains(definition))
            return true;
        return use.SemanticModel is { Compilation: var compilation } && MemberValues.Of(definition, compilation) is { } values
            && values.All(value => IsNeverNegative(value, way.Next.Through(definition)));
    }

    /// <summary>A number below which the expression never is: at least 19 of <c>items.Length + 19</c>.</summary>
    private static long? Least(IOperation expression, Way way) => MemberUse.Strip(expression) switch
    {
        IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => Least(sum.LeftOperand, way) + Least(sum.RightOperand, way),
        { } other => NumberIn(other) ?? (IsNeverNegative(other, way) ? 0 : null),
        null => null,
    };

    private static long? NumberIn(IOperation expression) =>
        expression.ConstantValue is { HasValue: true, Value: int or long or short or byte } constant
            ? System.Convert.ToInt64(constant.Value, System.Globalization.CultureInfo.InvariantCulture) : null;

    /// <summary>Whether everything that is ever assigned to the variable cannot be negative.</summary>
    /// <param name="local">The variable.</param>
    /// <param name="reference">A use of it.</param>
    /// <param name="way">How the question came here.</param>
    /// <param name="orMissing">Whether the -1 of a search that found nothing counts as well.</param>
    private static bool IsLocalNever(ILocalSymbol local, IOperation reference, Way way, bool orMissing = false)
    {
        bool Never(IOperation value) => IsNeverNegative(value, way.Next) || (orMissing && IsSearch(value));
        var isDeclared = false;
        foreach (var operation in Values.Body.Around(reference).WritesOf(local))
        {
            switch (operation)
            {
                case IVariableDeclaratorOperation declarator:
                    var initializer = declarator.Initializer ?? (declarator.Parent as IVariableDeclarationOperation)?.Initializer;
                    if (initializer is not null ? !Never(initializer.Value) : declarator.Parent is IForEachLoopOperation)
                        return false;
                    isDeclared = true;
                    break;
                case ICompoundAssignmentOperation compound:
                    var keepsSign = compound.OperatorKind
                        is BinaryOperatorKind.Add or BinaryOperatorKind.Multiply or BinaryOperatorKind.Divide;
                    if (orMissing || !keepsSign || !IsNeverNegative(compound.Value, way.Next))
                        return false;
                    break;
                case ISimpleAssignmentOperation assignment:
                    if (!Never(assignment.Value))
                        return false;
                    break;
                case IIncrementOrDecrementOperation step:
                    if (step.Kind == OperationKind.Decrement)
                        return false;
                    break;
                case IArgumentOperation or IDeconstructionAssignmentOperation:
                    return false;
            }
        }

        return isDeclared;
    }

    /// <summary>The argument of a parameter; written with names, arguments may stand in another order.</summary>
    private static IOperation? At(IInvocationOperation call, int ordinal) => call.Arguments.FirstOrDefault(argument => argument.Parameter?.Ordinal == ordinal)?.Value;

    /// <summary>Whether it is the position that a query gives its selector.</summary>
    private static bool IsIndex(IParameterSymbol parameter, IOperation reference)
    {
        if (parameter.Ordinal != 1)
            return false;
        for (var parent = reference.Parent; parent is not null; parent = parent.Parent)
        {
            if (parent is IAnonymousFunctionOperation lambda && lambda.Symbol.Parameters.Contains(parameter, SymbolEqualityComparer.Default))
            {
                return lambda.Parent is IDelegateCreationOperation { Parent: IArgumentOperation { Parent: IInvocationOperation { TargetMethod: { ContainingType.Name: "Enumerable", Name: "Select" or "Where" or "SelectMany" or "TakeWhile" or "SkipWhile" } } } };
            }
        }

        return false;
    }

    /// <summary>Whether no call gives a negative number for the parameter of a constructor that sets a member.</summary>
    private static bool IsGivenNever(IParameterSymbol parameter, IOperation use, Way way) =>
        !way.Members.IsEmpty && use.SemanticModel is { } model && !Locals.IsWritten(parameter, use)
        && MemberValues.GivenTo(parameter, model.Compilation) is { IsEmpty: false } given
        && given.All(value => IsNeverNegative(value, way.Next));

    /// <summary>Whether a condition on the way has excluded negative values.</summary>
    private static bool IsGuarded(IOperation expression) =>
        Guards.Say(expression, expression, (condition, isMet) => Excludes(condition, expression, isMet)) || IsDemanded(expression);

    // ArgumentOutOfRangeException.ThrowIfNegative(count);
    private static bool IsDemanded(IOperation expression)
    {
        for (var (child, parent) = (expression, expression.Parent); parent is not null; (child, parent) = (parent, parent.Parent))
        {
            if (parent is IBlockOperation block && block.Operations.TakeWhile(statement => statement != child).Any(statement =>
                statement is IExpressionStatementOperation { Operation: IInvocationOperation { TargetMethod.Name: "ThrowIfNegative" or "ThrowIfNegativeOrZero", Arguments: [var demanded, ..] } }
                    && LoopUpdates.IsSame(demanded.Value, expression)))
                return true;
        }

        return false;
    }

    private static bool Excludes(IOperation condition, IOperation expression, bool whenTrue)
    {
        if (condition is IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalAnd } and && whenTrue)
            return Excludes(and.LeftOperand, expression, true) || Excludes(and.RightOperand, expression, true);
        if (condition is IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalOr } or && !whenTrue)
            return Excludes(or.LeftOperand, expression, false) || Excludes(or.RightOperand, expression, false);
        if (condition is IIsPatternOperation test)
            return LoopUpdates.IsSame(test.Value, expression) && (whenTrue ? IsMetByNone(test.Pattern) : IsMetByAll(test.Pattern));
        if (condition is not IBinaryOperation binary)
            return false;
        var isLeft = LoopUpdates.IsSame(binary.LeftOperand, expression);
        if (!isLeft && !LoopUpdates.IsSame(binary.RightOperand, expression))
            return false;
        var bound = isLeft ? binary.RightOperand : binary.LeftOperand;
        if (bound.ConstantValue is { HasValue: true, Value: -1 } && expression is ILocalReferenceOperation { Local: var found }
            && IsLocalNever(found, expression, Way.Start, orMissing: true))
        {
            return binary.OperatorKind == (whenTrue ? BinaryOperatorKind.NotEquals : BinaryOperatorKind.Equals)
                || (whenTrue && isLeft && binary.OperatorKind == BinaryOperatorKind.GreaterThan);
        }

        if (!IsNeverNegative(bound, Way.Start with { Depth = MaxDepth - 1 }))
            return false;
        return (binary.OperatorKind, isLeft, whenTrue) switch
        {
            (BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.Equals, true, true) => true,
            (BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual or BinaryOperatorKind.Equals, false, true) => true,
            (BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual, true, false) => true,
            (BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual, false, false) => true,
            _ => false,
        };
    }

    /// <summary>Whether no negative number meets the pattern.</summary>
    private static bool IsMetByNone(IPatternOperation pattern) => pattern switch
    {
        IBinaryPatternOperation { OperatorKind: BinaryOperatorKind.And } both => IsMetByNone(both.LeftPattern) || IsMetByNone(both.RightPattern),
        IBinaryPatternOperation either => IsMetByNone(either.LeftPattern) && IsMetByNone(either.RightPattern),
        INegatedPatternOperation { Pattern: var inner } => IsMetByAll(inner),
        IRelationalPatternOperation { OperatorKind: BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual, Value: var bound } => IsNeverNegative(bound) || (pattern is IRelationalPatternOperation { OperatorKind: BinaryOperatorKind.GreaterThan } && bound.ConstantValue is { HasValue: true, Value: -1 }),
        IConstantPatternOperation { Value: var value } => IsNeverNegative(value),
        _ => false,
    };

    /// <summary>Whether every negative number meets the pattern.</summary>
    private static bool IsMetByAll(IPatternOperation pattern) => pattern switch
    {
        IBinaryPatternOperation { OperatorKind: BinaryOperatorKind.And } both => IsMetByAll(both.LeftPattern) && IsMetByAll(both.RightPattern),
        IBinaryPatternOperation either => IsMetByAll(either.LeftPattern) || IsMetByAll(either.RightPattern),
        INegatedPatternOperation { Pattern: var inner } => IsMetByNone(inner),
        IRelationalPatternOperation { OperatorKind: BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual, Value: var bound } => IsNeverNegative(bound),
        _ => false,
    };

    /// <summary>Whether it is a call that gives a position, or -1.</summary>
    private static bool IsSearch(IOperation? value) =>
        value is IInvocationOperation { TargetMethod: { DeclaringSyntaxReferences.IsEmpty: true, Name: var name } method }
        && name is "IndexOf" or "LastIndexOf" or "IndexOfAny" or "LastIndexOfAny" or "FindIndex" or "FindLastIndex"
        && method.ContainingNamespace.FullName().StartsWith(nameof(System), StringComparison.Ordinal);

    private static bool IsUnsigned(ITypeSymbol type) =>
        type.SpecialType is SpecialType.System_Byte or SpecialType.System_UInt16 or SpecialType.System_UInt32 or SpecialType.System_UInt64 or SpecialType.System_Char or SpecialType.System_UIntPtr || type is { Name: "UInt128", ContainingNamespace.Name: "System" };

    private static bool IsSigned(ITypeSymbol type) => type.SpecialType is SpecialType.System_SByte or SpecialType.System_Int16 or SpecialType.System_Int32 or SpecialType.System_Int64;

    private static bool IsWider(ITypeSymbol to, ITypeSymbol from) => IsSigned(to) && (from.SpecialType, to.SpecialType) switch
    {
        (SpecialType.System_Byte or SpecialType.System_Char or SpecialType.System_UInt16, SpecialType.System_Int32 or SpecialType.System_Int64) => true,
        (SpecialType.System_UInt32, SpecialType.System_Int64) => true,
        (SpecialType.System_SByte, SpecialType.System_Int16 or SpecialType.System_Int32 or SpecialType.System_Int64) => true,
        (SpecialType.System_Int16, SpecialType.System_Int32 or SpecialType.System_Int64) => true,
        (SpecialType.System_Int32, SpecialType.System_Int64) => true,
        var (a, b) => a == b,
    };

    private static bool Same(ISymbol left, ISymbol right) => SymbolEqualityComparer.Default.Equals(left, right);
}
