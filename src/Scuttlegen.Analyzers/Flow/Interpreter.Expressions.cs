using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Flow;

/// <content>Finds the objects that an expression may evaluate to.</content>
internal sealed partial class Interpreter
{
    public Value Eval(IOperation? operation, FlowState state)
    {
        if (operation is null)
            return Value.None;
        _run.Budget.Spend(operation.Kind == OperationKind.Invocation ? 40 : 8);
        if (operation.Kind == OperationKind.Literal || _run.Facts.IsSkipped(operation.Syntax))
            return Value.None;
        // Throws for expressions that are nested too deeply. FlowFixpoint treats that like an exceeded budget.
        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        var value = EvalWhole(operation, state);
        if (value.IsNone || operation.Type is null || !_run.Types.IsScalar(operation.Type))
            return value;
        return Value.None;
    }

    private Value EvalWhole(IOperation operation, FlowState state)
    {
        // What there is most of comes first: each case that is passed over costs a look at the operation's interfaces.
        switch (operation)
        {
            case ILocalReferenceOperation reference:
                return _objects.ReadLocal(reference, state);
            case IParameterReferenceOperation reference:
                return _objects.ReadParameter(reference.Parameter, state);
            case IPropertyReferenceOperation reference:
                return ReadProperty(reference, state);
            case IInvocationOperation call:
                return Calls.Call(call, state);
            case IConversionOperation conversion:
                return Convert(conversion, state);
            case IFieldReferenceOperation reference:
                return ReadField(reference, state);
            case IBinaryOperation binary:
                return Combine(binary, state);
            case ISimpleAssignmentOperation assignment:
                return Assignments.Assign(assignment, state);
            case IInstanceReferenceOperation instance:
                return instance.ReferenceKind == InstanceReferenceKind.ContainingTypeInstance || _implicitReceivers.Count == 0
                    ? Value.Of(_objects.This) : _implicitReceivers.Peek();
            case IEventReferenceOperation reference:
                return ReadEvent(reference, state);
            case IArrayElementReferenceOperation element:
                return ReadElement(element, state);
            case IObjectCreationOperation creation:
                return Create(creation, state);
            case IWithOperation with:
                return Copy(with, state);
            case IAnonymousObjectCreationOperation creation:
                return CreateAnonymous(creation, state);
            case ITypeParameterObjectCreationOperation creation:
                return Initialize(Value.Of(_objects.Make(creation, state)), creation.Initializer, state);
            case IArrayCreationOperation creation:
                return CreateArray(creation, state);
            case IArrayInitializerOperation initializer:
                return Union(initializer.ElementValues, state);
            case ICollectionExpressionOperation collection:
                return Collect(collection, state);
            case IObjectOrCollectionInitializerOperation initializer:
                foreach (var part in initializer.Initializers)
                    Eval(part, state);
                return Value.None;
            case IMemberInitializerOperation initializer:
                var member = Eval(initializer.InitializedMember, state);
                // The object that the member holds may have come from elsewhere.
                if (initializer.Initializer.Initializers is [ISimpleAssignmentOperation { Target: IMemberReferenceOperation set }, ..])
                    _mutations.Change(Value.Of(member.Nodes.Where(node => node.Kind != NodeKind.Fresh)), set.Member, set.Syntax, state);
                Initialize(member, initializer.Initializer, state);
                return Value.None;
            case IParenthesizedOperation parenthesized:
                return Eval(parenthesized.Operand, state);
            case ICompoundAssignmentOperation assignment:
                return Assignments.AssignCompound(assignment, state);
            case ICoalesceAssignmentOperation assignment:
                return Assignments.AssignCoalesced(assignment, state);
            case IIncrementOrDecrementOperation step:
                return Assignments.Step(step, state);
            case IDeconstructionAssignmentOperation assignment:
                return Assignments.AssignDeconstructed(assignment, state);
            case IEventAssignmentOperation assignment:
                return Assignments.AssignEvent(assignment, state);
            case IConditionalOperation conditional:
                return Choose(conditional, state);
            case ICoalesceOperation coalesce:
                return Coalesce(coalesce, state);
            case IConditionalAccessOperation access:
                return Access(access, state);
            case IConditionalAccessInstanceOperation instance:
                return _accessed.TryGetValue(Accessing(instance), out var accessed) ? accessed : Value.None;
            case ISwitchExpressionOperation expression:
                return Select(expression, state);
            case IIsPatternOperation pattern:
                Match(pattern.Pattern, Eval(pattern.Value, state), state);
                return Value.None;
            case ITupleOperation tuple:
                return CreateTuple(tuple, state);
            case IDeclarationExpressionOperation declaration:
                return Eval(declaration.Expression, state);
            case IDelegateCreationOperation creation:
                return Eval(creation.Target, state);
            case IAnonymousFunctionOperation lambda:
                return CreateLambda(lambda, state);
            case IMethodReferenceOperation group:
                return Value.Of(new Callback(group, Eval(group.Instance, state)));
            case ITupleBinaryOperation binary:
                _identities.NoteTupleComparison(binary);
                return EvalChildren(binary, state);
            case IUnaryOperation { OperatorMethod: { } method } unary:
                return Calls.CallOperator(unary, method, [unary.Operand], state);
            case ITranslatedQueryOperation query:
                return Eval(query.Operation, state);
            case IAwaitOperation await:
                return KnownObjects.ElementsAndSelf(Eval(await.Operation, state), state);
            case INameOfOperation or ITypeOfOperation or ISizeOfOperation or ILiteralOperation or IDefaultValueOperation:
                return Value.None;
            case IThrowOperation thrown:
                Eval(thrown.Exception, state);
                return Value.None;
            case IInterpolatedStringOperation text:
                return Interpolate(text, state);
            case IImplicitIndexerReferenceOperation indexer:
                return ReadImplicitIndexer(indexer, state);
            case IInlineArrayAccessOperation access:
                Eval(access.Argument, state);
                return state.Read(Eval(access.Instance, state), null);
            case IDynamicMemberReferenceOperation or IDynamicInvocationOperation or IDynamicIndexerAccessOperation or IDynamicObjectCreationOperation:
                return KnownObjects.ElementsAndSelf(Union(operation.ChildOperations, state), state);
            default:
                return EvalChildren(operation, state);
        }
    }

    private Value EvalChildren(IOperation operation, FlowState state)
    {
        foreach (var child in operation.ChildOperations)
            Statements.Visit(child, state);
        return Value.None;
    }

    private Value Union(IEnumerable<IOperation> operations, FlowState state)
    {
        var value = Value.None;
        foreach (var operation in operations)
            value = value.Or(Eval(operation, state));
        return value;
    }

    private Value Combine(IBinaryOperation binary, FlowState state)
    {
        var left = Eval(binary.LeftOperand, state);
        if (binary.OperatorKind is BinaryOperatorKind.ConditionalAnd or BinaryOperatorKind.ConditionalOr)
        {
            var otherwise = state.Clone();
            Eval(binary.RightOperand, otherwise);
            state.Join(otherwise);
            return Value.None;
        }

        var right = Eval(binary.RightOperand, state);
        _identities.NoteComparison(binary, left, right);
        Calls.NoteChangedByComparison(binary, left, right, state);
        if (binary.OperatorMethod is { } method)
            return Calls.CallOperator(binary, method, [binary.LeftOperand, binary.RightOperand], state, [left, right]);
        if (binary.Type?.SpecialType == SpecialType.System_String)
        {
            _orders.NoteText(binary.LeftOperand, left, state);
            _orders.NoteText(binary.RightOperand, right, state);
        }

        // Delegates are added.
        return left.Or(right);
    }

    private Value Interpolate(IInterpolatedStringOperation text, FlowState state)
    {
        foreach (var part in text.Parts)
        {
            if (part is IInterpolationOperation { Expression: { } expression } hole)
            {
                var value = Eval(expression, state);
                _orders.NoteText(expression, value, state);
                Calls.RunImplicit(hole, value, state);
            }
            else
            {
                EvalChildren(part, state);
            }
        }

        return Value.None;
    }

    private Value Convert(IConversionOperation conversion, FlowState state)
    {
        var value = Eval(conversion.Operand, state);
        if (conversion.OperatorMethod is { } method)
            return Calls.CallOperator(conversion, method, [conversion.Operand], state, [value]);
        var source = conversion.Operand.Type;
        value = _escapes.NoteConversion(value, source, conversion.Type, conversion.Syntax, state);
        // From here on its type no longer says that it is unordered.
        if (_run.Types.IsUnordered(source) && !_run.Types.IsUnordered(conversion.Type)
            && (FlowTypes.IsOpen(conversion.Type) || FlowTypes.IsSequence(conversion.Type)))
        {
            var view = _objects.MadeAt(conversion.Syntax, "seen as", source);
            state.Write(view, null, _objects.ElementsOf(value, source, state));
            state.SetTaint(view,
                new Taint(source!.OriginalDefinition, conversion.Syntax, null, null, IsEmpty: _statics.IsMadeEmpty(conversion.Operand))
                {
                    Collection = conversion.Operand.Syntax,
                });
            return value.Or(Value.Of(view));
        }

        // Boxed, its type no longer says how it becomes text.
        if (conversion.Type is { SpecialType: SpecialType.System_Object or SpecialType.System_ValueType } or { TypeKind: TypeKind.Interface } && CultureTypes.IsFormatted(source) && !Signs.IsNeverNegative(conversion.Operand))
            return Value.Of(_objects.MadeAt(conversion.Syntax, "boxed", source)).Or(value);
        // From here on its type no longer says that it can be changed.
        if (_run.Types.IsMutable(source)
            && conversion.Type is { TypeKind: TypeKind.Interface } or { SpecialType: SpecialType.System_Object } && !value.Nodes.IsEmpty
            && !value.Nodes.All(static node => node.Kind == NodeKind.Fresh))
            return value.Or(_objects.SeenAs(source!, value, conversion.Syntax, state));

        // Boxed or copied, a struct is another object that holds the same.
        return value;
    }
}
