using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Dots;

/// <content>Expressions and assignments.</content>
internal sealed partial class PathRun
{
    private readonly Dictionary<ISymbol, Term> _variables = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<object, int> _keys = [];

    private Term Evaluate(IOperation? operation, Scope scope)
    {
        var value = ValueOf(operation, scope);
        return sought == Collision.OfStamps ? DistinctItem.Mark(operation, value) : value;
    }

    private Term ValueOf(IOperation? operation, Scope scope) => --_stepsLeft <= 0 ? Term.Unknown() : operation switch
    {
        null => Term.Unknown(),
        { ConstantValue: { HasValue: true, Value: var value } } =>
            new(value is int or uint or byte or ushort ? Convert.ToInt64(value, CultureInfo.InvariantCulture) : value ?? DBNull.Value),
        IConversionOperation or IDelegateCreationOperation => Evaluate(operation.ChildOperations.First(), scope),
        ILocalReferenceOperation local => Variable(local.Local),
        IParameterReferenceOperation parameter => Variable(parameter.Parameter),
        IInstanceReferenceOperation => scope.Self,
        IFlowCaptureOperation capture => (scope.Captures[capture.Id] = (capture.Value, Evaluate(capture.Value, scope))).Value,
        IFlowCaptureReferenceOperation capture when scope.Captures.TryGetValue(capture.Id, out var held) => held.Value,
        IPropertyReferenceOperation { Property.Name: "Value", Instance: { } of } when CrdtTypes.IsMutation(of.Type) => Evaluate(of, scope),
        IPropertyReferenceOperation { Property.Name: "N", Instance: { } dot } when DotUse.IsDot(dot.Type) => Evaluate(dot, scope),
        IMethodReferenceOperation group => FunctionOf(group, scope),
        IMemberReferenceOperation member => Member(Evaluate(member.Instance, scope), NameOf(member, scope)),
        ICompoundAssignmentOperation change =>
            Assign(change.Target, Compute(change.OperatorKind, change.Target, change.Value, scope), scope),
        IDeconstructionAssignmentOperation { Value: var value } parts when CrdtTypes.IsMutation(value.Type) =>
            Assign(parts.Target, Term.Tuple([Evaluate(value, scope)]), scope),
        IAssignmentOperation assignment => Assign(assignment.Target, Evaluate(assignment.Value, scope), scope),
        IIncrementOrDecrementOperation step => Count(step, scope),
        IBinaryOperation binary => Compute(binary.OperatorKind, binary.LeftOperand, binary.RightOperand, scope),
        IUnaryOperation { OperatorKind: UnaryOperatorKind.Not } not => new(!Holds(Evaluate(not.Operand, scope).Id)),
        IIsPatternOperation test => new(Matches(Evaluate(test.Value, scope), test.Pattern, scope)),
        IIsTypeOperation test when Evaluate(test.ValueOperand, scope).Id is var id => new(Holds((id, test.TypeOperand), id)),
        ITupleOperation tuple => Term.Tuple(tuple.Elements.Select(item => Evaluate(item, scope))),
        IObjectCreationOperation made when DotUse.IsDot(made.Type) => AsDot(Member(Fill(Term.Unknown(), made.Arguments, scope), "N")),
        IObjectCreationOperation made => Fill(Term.Unknown(), made.Arguments, scope),
        IInvocationOperation call => Invoke(call, scope),
        IFlowAnonymousFunctionOperation lambda => Term.Unknown() with
        {
            Call = given =>
                Run(new(scope.Frame, scope.Self, scope.Graph.GetAnonymousFunctionControlFlowGraph(lambda)), lambda.Symbol, given),
        },
        _ => Term.Tuple(operation.ChildOperations.Select(child => Evaluate(child, scope))),
    };

    // An unknown number may come from a mutable object, so two reads of it do not give the same dot.
    private static Term AsDot(Term number) => number.Id is long ? number : Term.Unknown();

    private Term Variable(ISymbol symbol) => _variables.TryGetValue(symbol, out var value) ? value : _variables[symbol] = Term.Unknown();

    private Term Member(Term owner, string name) => owner.Members.TryGetValue(name, out var value) ? value : new((KeyOf(owner), name));

    private string KeyOf(Term key) => $"[{(_keys.TryGetValue(key.Id, out var index) ? index : _keys[key.Id] = _keys.Count)}]";

    private string NameOf(IMemberReferenceOperation member, Scope scope) =>
        member is IPropertyReferenceOperation { Arguments: [_, ..] keys }
            ? string.Concat(keys.Select(key => KeyOf(Evaluate(key.Value, scope))))
            : ((member.Member as IFieldSymbol)?.CorrespondingTupleField ?? member.Member).Name;

    private Term Fill(Term owner, IEnumerable<IArgumentOperation> arguments, Scope scope) => arguments
        .Where(static argument => argument is { ArgumentKind: ArgumentKind.Explicit, Parameter: not null })
        .Aggregate(owner, (filled, argument) => filled.With(argument.Parameter!.Name, Evaluate(argument.Value, scope)));

    private Term Count(IIncrementOrDecrementOperation step, Scope scope)
    {
        var before = Evaluate(step.Target, scope);
        var after = before.Id is long number ? new Term(number + (step.Kind == OperationKind.Increment ? 1 : -1)) : Term.Unknown();
        Assign(step.Target, after, scope);
        return step.IsPostfix ? before : after;
    }

    private Term Compute(BinaryOperatorKind kind, IOperation left, IOperation right, Scope scope) =>
        new((kind, Evaluate(left, scope).Id, Evaluate(right, scope).Id) switch
        {
            (BinaryOperatorKind.Add, long x, long y) => x + y,
            (BinaryOperatorKind.Subtract, long x, long y) => x - y,
            (BinaryOperatorKind.Multiply, long x, long y) => x * y,
            (BinaryOperatorKind.Equals, var x, var y) => AreEqual(x, y),
            (BinaryOperatorKind.NotEquals, var x, var y) => !AreEqual(x, y),
            (BinaryOperatorKind.LessThan, var x, var y) => IsLess(x, y),
            (BinaryOperatorKind.GreaterThan, var x, var y) => IsLess(y, x),
            (BinaryOperatorKind.LessThanOrEqual, var x, var y) => !IsLess(y, x),
            (BinaryOperatorKind.GreaterThanOrEqual, var x, var y) => !IsLess(x, y),
            _ => new object(),
        });

    private Term Assign(IOperation target, Term value, Scope scope, bool isWhole = true)
    {
        switch (target)
        {
            case IDeclarationExpressionOperation declared:
                return Assign(declared.Expression, value, scope);
            case ILocalReferenceOperation { Local.IsRef: false } local:
                return _variables[local.Local] = value;
            case IParameterReferenceOperation parameter:
                return _variables[parameter.Parameter] = value;
            case IFlowCaptureReferenceOperation capture when scope.Captures.TryGetValue(capture.Id, out var held):
                scope.Captures[capture.Id] = (held.Source, value);
                return isWhole ? Assign(held.Source, value, scope) : value;
            case ITupleOperation tuple:
                for (var index = 0; index < tuple.Elements.Length; index++)
                    Assign(tuple.Elements[index], Member(value, $"Item{index + 1}"), scope);
                break;
            case IMemberReferenceOperation { Instance: { } owner and (IFlowCaptureReferenceOperation or ILocalReferenceOperation) } member:
                var changed = DotUse.IsDot(owner.Type)
                    ? member.Member.Name == "N" ? AsDot(value) : Term.Unknown()
                    : Evaluate(owner, scope).With(NameOf(member, scope), value);
                Assign(owner, changed, scope, isWhole: false);
                break;

            // Aliases are not followed, so the path ends before it reads a stale number.
            case IMemberReferenceOperation or ILocalReferenceOperation:
                _stepsLeft = 0;
                break;
        }

        return value;
    }
}
