using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Runs assignments, and finds the objects that own the place which is written to.</summary>
internal sealed class Assignments(
    Interpreter interpreter, MemberRun run, KnownObjects objects, SummaryBuilder output, StaticAccess statics, Mutations mutations,
    Exits exits, OrderTracker orders, LoopChecker loops, IdentityChecker identities, EscapeChecker escapes)
{
    public Value Assign(ISimpleAssignmentOperation assignment, FlowState state)
    {
        if (assignment.IsRef)
        {
            var owners = OwnersOf(assignment.Value, state);
            if (assignment.Target is ILocalReferenceOperation local)
                state.Set(local.Local, owners);
            return owners;
        }

        var value = interpreter.Eval(assignment.Value, state);
        AssignTo(assignment.Target, value, assignment.Value, assignment, state);
        return value;
    }

    public Value AssignCompound(ICompoundAssignmentOperation assignment, FlowState state)
    {
        var before = interpreter.Eval(assignment.Target, state);
        var by = interpreter.Eval(assignment.Value, state);
        if (assignment.OperatorMethod is { IsStatic: false } inPlace)
            return before.Or(interpreter.Calls.CallMember(inPlace, assignment, before, assignment.Target, [by], [], state));
        if (assignment.OperatorMethod is { } method && run.Bodies.HasSource(method))
            before = interpreter.Calls.CallMember(method, assignment, Value.None, null, [before, by], [], state);
        else if (assignment.OperatorMethod is { } foreign)
            before = interpreter.Libraries.TryRun(new(foreign, assignment, Value.None, null, [before, by], []), state) ?? before;
        if (assignment.Target.Type?.SpecialType == SpecialType.System_String)
            orders.NoteText(assignment.Value, by, state);
        AssignTo(assignment.Target, before.Or(by), assignment.Value, assignment, state);
        return before.Or(by);
    }

    public Value AssignCoalesced(ICoalesceAssignmentOperation assignment, FlowState state)
    {
        var before = interpreter.Eval(assignment.Target, state);
        var present = state.Clone();
        var value = interpreter.Eval(assignment.Value, state);
        AssignTo(assignment.Target, value, assignment.Value, assignment, state);
        state.Join(present);
        return before.Or(value);
    }

    public Value Step(IIncrementOrDecrementOperation step, FlowState state)
    {
        var before = interpreter.Eval(step.Target, state);
        if (step.OperatorMethod is { IsStatic: false } inPlace)
            return before.Or(interpreter.Calls.CallMember(inPlace, step, before, step.Target, [], [], state));
        var after = step.OperatorMethod is { } method && run.Bodies.HasSource(method)
            ? interpreter.Calls.CallMember(method, step, Value.None, null, [before], [], state) : Value.None;
        if (step.OperatorMethod is { } foreign)
            after = interpreter.Libraries.TryRun(new(foreign, step, Value.None, null, [before], []), state) ?? after;
        AssignTo(step.Target, after, step.Target, step, state);
        return before.Or(after);
    }

    public Value AssignDeconstructed(IDeconstructionAssignmentOperation assignment, FlowState state)
    {
        // (a[i], a[j]) = (a[j], a[i]): both sides are tuples, and no tuple is made.
        if (MemberUse.Strip(assignment.Target) is ITupleOperation targets && MemberUse.Strip(assignment.Value) is ITupleOperation values
            && targets.Elements.Length == values.Elements.Length)
        {
            var evaluated = values.Elements.Select(element => interpreter.Eval(element, state)).ToList();
            for (var index = 0; index < evaluated.Count; index++)
                Deconstruct(targets.Elements[index], evaluated[index], values.Elements[index], state);
            return Value.None;
        }

        var value = interpreter.Eval(assignment.Value, state);
        var uses = MemberUses.Of(assignment, run.Bodies.ModelOf(assignment.Syntax.SyntaxTree)).Select(static use => use.Member)
            .OfType<IMethodSymbol>()
            .FirstOrDefault(static method => method.Name == WellKnownMemberNames.DeconstructMethodName);
        if (uses is not null && assignment.Target is ITupleOperation or IDeclarationExpressionOperation { Expression: ITupleOperation })
        {
            var parts = interpreter.Calls.CallDeconstruct(uses, assignment, value, state);
            var elements = ((assignment.Target as ITupleOperation)
                ?? (ITupleOperation)((IDeclarationExpressionOperation)assignment.Target).Expression).Elements;
            for (var index = 0; index < elements.Length; index++)
                Deconstruct(elements[index], index < parts.Length ? parts[index] : KnownObjects.ElementsAndSelf(value, state),
                    assignment.Value, state);
            return value;
        }

        Deconstruct(assignment.Target, value, assignment.Value, state);
        return value;
    }

    public void Deconstruct(IOperation target, Value value, IOperation? source, FlowState state)
    {
        switch (target)
        {
            case IDeclarationExpressionOperation declaration:
                Deconstruct(declaration.Expression, value, source, state);
                break;
            case ITupleOperation tuple:
                var fields = FlowTypes.FieldsOf(tuple.Type);
                for (var index = 0; index < tuple.Elements.Length; index++)
                {
                    var part = index < fields.Length ? state.Read(value, Slots.KeyOf(fields[index])) : Value.None;
                    // A pair of a dictionary's, say, is made of what the dictionary holds. A tuple is not one of its own items.
                    var others = Value.Of(value.Nodes.Where(node => !IsKnownTuple(node, state))).Or(value.CallbacksOnly());
                    Deconstruct(tuple.Elements[index], part.Or(others), null, state);
                }

                break;
            case IConversionOperation conversion:
                Deconstruct(conversion.Operand, value, source, state);
                break;
            case IDiscardOperation:
                break;
            default:
                AssignTo(target, run.Types.IsScalar(target.Type) ? Value.None : value, source, target.Parent ?? target, state);
                break;
        }
    }

    private static bool IsKnownTuple(Node node, FlowState state) =>
        node is { Kind: NodeKind.Fresh, Type.IsTupleType: true } && state.MembersOf(node).Any();

    public Value AssignEvent(IEventAssignmentOperation assignment, FlowState state)
    {
        var handler = interpreter.Eval(assignment.HandlerValue, state);
        if (assignment.EventReference is not IEventReferenceOperation reference)
            return Value.None;
        var accessor = assignment.Adds ? reference.Event.AddMethod : reference.Event.RemoveMethod;
        var isField = run.Bodies.HasSource(reference.Event) && accessor is { IsImplicitlyDeclared: true };
        if (reference.Event.IsStatic)
        {
            if (isField)
                output.Report(EffectCategory.StaticWrite, reference.Event, assignment.Syntax);
            else
                interpreter.Calls.CallMember(accessor, assignment, Value.None, null, [handler], [], state);
            return Value.None;
        }

        var receiver = interpreter.Eval(reference.Instance, state);
        if (isField || !run.Bodies.HasSource(reference.Event))
            mutations.Change(receiver, reference.Event, assignment.Syntax, state);
        else
            interpreter.Calls.CallMember(accessor, assignment, receiver, reference.Instance, [handler], [], state);
        return Value.None;
    }

    /// <summary>Writes a value to a variable, member or element. <paramref name="source"/> is the value's expression, if any.</summary>
    public void AssignTo(IOperation target, Value value, IOperation? source, IOperation whole, FlowState state)
    {
        switch (target)
        {
            case ILocalReferenceOperation { Local: { IsRef: true } local }:
                mutations.Change(state.Find(local) ?? Value.None, local, whole.Syntax, state,
                    run.Updates.IsCommutative(target, source, whole));
                foreach (var node in (state.Find(local) ?? Value.None).Nodes)
                    state.Write(node, null, value);
                break;
            case ILocalReferenceOperation { Local: var local }:
                loops.NoteAssignedInLoops(local, target, source, whole, value, state);
                mutations.SetVariable(local, local.Type, value, state);
                break;
            case IParameterReferenceOperation { Parameter: var parameter }:
                loops.NoteAssignedInLoops(parameter, target, source, whole, value, state);
                AssignParameter(parameter, value, whole, run.Updates.IsCommutative(target, source, whole), state);
                break;
            case IFieldReferenceOperation { Field: { IsStatic: true } field }:
                statics.NoteAssignment(field, whole);
                break;
            case IFieldReferenceOperation reference:
                AssignMember(reference, reference.Instance, reference.Field, value, source, whole, state);
                break;
            case IPropertyReferenceOperation reference:
                AssignProperty(reference, value, source, whole, state);
                break;
            case IArrayElementReferenceOperation element:
                AssignElement(element, value, source, whole, state);
                break;
            case IImplicitIndexerReferenceOperation indexer:
                var indexed = interpreter.Eval(indexer.Instance, state);
                mutations.Change(indexed, indexer.IndexerSymbol, whole.Syntax, state);
                mutations.Put(indexed, value, state);
                break;
            case IConditionalOperation or ICoalesceOperation or IInvocationOperation or IInlineArrayAccessOperation
                or IConditionalAccessOperation:
                var owners = OwnersOf(target, state);
                mutations.Change(owners, ApiOf(target), whole.Syntax, state, run.Updates.IsCommutative(target, source, whole));
                mutations.Put(owners, value, state);
                break;
            case IEventReferenceOperation { Event: var raised } reference:
                if (raised.IsStatic)
                    output.Report(EffectCategory.StaticWrite, raised, whole.Syntax);
                else
                    mutations.Change(interpreter.Eval(reference.Instance, state), raised, whole.Syntax, state);
                break;
            case IConversionOperation conversion:
                AssignTo(conversion.Operand, value, source, whole, state);
                break;
            case ITupleOperation or IDeclarationExpressionOperation:
                Deconstruct(target, value, source, state);
                break;
        }
    }

    private ISymbol ApiOf(IOperation target) => target switch
    {
        IInvocationOperation call => call.TargetMethod,
        _ => target.Type?.OriginalDefinition ?? run.Member,
    };

    private void AssignParameter(IParameterSymbol parameter, Value value, IOperation whole, bool commutes, FlowState state)
    {
        if (parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor } constructor
            && !SymbolEqualityComparer.Default.Equals(constructor, run.Member))
        {
            // A primary constructor's parameter is a field.
            mutations.Change(Value.Of(objects.This), parameter, whole.Syntax, state, commutes);
            mutations.WriteMember(objects.This, parameter, value, state);
            return;
        }

        if (parameter.RefKind is RefKind.Ref or RefKind.Out
            && (parameter.ContainingSymbol is INamedTypeSymbol
                || SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, run.Member)))
            mutations.Change(Value.Of(objects.RootOf(parameter)), parameter, whole.Syntax, state, commutes);
        mutations.SetVariable(parameter, parameter.Type, value, state);
    }

    private void AssignMember(
        IOperation reference, IOperation? instance, ISymbol member, Value value, IOperation? source, IOperation whole, FlowState state)
    {
        var receiver = interpreter.Eval(instance, state);
        var commutes = run.Updates.IsCommutative(reference, source, whole);
        if (instance is { Type.IsValueType: true }
            and not IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver })
        {
            // A struct is part of the place that holds it.
            var owners = OwnersOf(instance, state);
            mutations.Change(owners, member, whole.Syntax, state, commutes);
            if (Operations.RootVariable(instance) is { } variable)
                loops.NoteAssignedInLoops(variable, reference, source, whole, value, state);
            if (IsCopied(receiver, owners))
            {
                WriteToCopy(instance, receiver, member, value, whole, state);
                return;
            }
        }
        else if (instance is not IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver }
            && !Memo.IsFilledBy(member, whole, run.Bodies))
        {
            mutations.Change(receiver, member, whole.Syntax, state, commutes);
        }

        foreach (var node in receiver.Nodes)
        {
            escapes.NoteStored(node, member, source?.Syntax ?? whole.Syntax);
            mutations.WriteMember(node, member, value, state, receiver.Nodes.Length == 1 && !exits.InLoop());
        }
    }

    /// <summary>Whether a struct from elsewhere was copied into a variable of this member, or together with its array.</summary>
    private static bool IsCopied(Value parts, Value owners) =>
        owners.Nodes.All(static owner => owner.Kind == NodeKind.Fresh) && parts.Nodes.Any(static part => part.Kind != NodeKind.Fresh);

    /// <summary>Writes to a member of such a copy. The struct that it was copied from stays as it is.</summary>
    private void WriteToCopy(IOperation place, Value parts, ISymbol member, Value value, IOperation whole, FlowState state)
    {
        if (value.IsNone)
            return;
        var copy = objects.MadeAt(whole.Syntax, "copy of " + place.Type!.Name, place.Type);
        state.SetOriginals(copy, state.OriginalsOf(copy).Or(Value.Of(parts.Nodes.Where(static part => part.Kind != NodeKind.Fresh))));
        var changed = Value.Of(parts.Nodes.Where(static part => part.Kind == NodeKind.Fresh)).Or(Value.Of(copy));
        mutations.WriteMember(changed, member, value, state);
        switch (place)
        {
            case ILocalReferenceOperation { Local: { IsRef: false } local }:
                mutations.SetVariable(local, local.Type, (state.Find(local) ?? Value.None).Or(changed), state);
                break;
            case IParameterReferenceOperation { Parameter: var parameter }:
                mutations.SetVariable(parameter, parameter.Type, objects.ReadParameter(parameter, state).Or(changed), state);
                break;
            case IFieldReferenceOperation { Instance: { Type.IsValueType: true } outer, Field: var field }:
                WriteToCopy(outer, interpreter.Eval(outer, state), field, changed, whole, state);
                break;
            case IFieldReferenceOperation { Instance: { } holder, Field: var field }:
                mutations.WriteMember(interpreter.Eval(holder, state), field, changed, state);
                break;
            default:
                mutations.Put(OwnersOf(place, state), changed, state);
                break;
        }
    }

    private void AssignProperty(IPropertyReferenceOperation reference, Value value, IOperation? source, IOperation whole, FlowState state)
    {
        var property = reference.Property;
        if (property.ReturnsByRef)
        {
            var owners = OwnersOf(reference, state);
            mutations.Change(owners, property, whole.Syntax, state, run.Updates.IsCommutative(reference, source, whole), isElement: true);
            mutations.Put(owners, value, state);
            loops.NoteElementInLoops(owners, reference, reference.Arguments, source, whole, state);
            return;
        }

        var isOurs = run.Bodies.HasSource(property);
        if (isOurs ? BackingFields.IsWrittenDirectly(property) : run.IsDataElsewhere(property))
        {
            if (property.IsStatic)
            {
                statics.NoteAssignment(property, whole);
                return;
            }

            AssignMember(reference, reference.Instance, property, value, source, whole, state);
            return;
        }

        var receiver = interpreter.Eval(reference.Instance, state);
        var arguments = interpreter.Calls.Arguments(reference.Arguments, state);
        if (isOurs)
        {
            if (Operations.SetterOf(property) is { } setter)
                interpreter.Calls.CallMember(setter, whole, receiver, reference.Instance, arguments.Add(value), reference.Arguments, state);
            return;
        }

        if (property.ContainingType.IsReferenceType && Operations.SetterOf(property) is { } accessor
            && interpreter.Libraries.TryRun(new(accessor, whole, receiver, reference.Instance, arguments.Add(value), []), state) is { })
            return;

        // Elsewhere: the object keeps what it is given.
        var changed = reference.Instance is { Type.IsValueType: true } place && !FlowTypes.IsView(place.Type) ? OwnersOf(place, state)
            : receiver;
        if (reference.Instance is not IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver })
            mutations.Change(changed, property, whole.Syntax, state, run.Updates.IsCommutative(reference, source, whole)
                || reference.Instance?.Type is { } type && run.Types.IsKeyed(type), isElement: property.IsIndexer);
        if (property.IsIndexer)
        {
            identities.NoteKey(reference, property, receiver, arguments, state);
            loops.NotePlaced(value, source);
            mutations.Put(receiver, value, state);
            foreach (var argument in arguments)
                mutations.Put(receiver, argument, state);
            loops.NoteElementInLoops(receiver, reference, reference.Arguments, source, whole, state);
        }
        else
        {
            foreach (var node in receiver.Nodes)
                mutations.WriteMember(node, property.OriginalDefinition, value, state);
        }

        if (property.IsStatic)
            output.Report(EffectCategory.StaticWrite, property, whole.Syntax);
    }

    private void AssignElement(IArrayElementReferenceOperation element, Value value, IOperation? source, IOperation whole, FlowState state)
    {
        var array = interpreter.Eval(element.ArrayReference, state);
        foreach (var index in element.Indices)
            interpreter.Eval(index, state);
        mutations.Change(array, element.ArrayReference.Type ?? run.Member, whole.Syntax, state,
            run.Updates.IsCommutative(element, source, whole), isElement: true);
        mutations.Put(array, value, state);
        loops.NoteElementInLoops(array, element, element.Indices, source, whole, state);
    }

    /// <summary>The objects that change when the place is written to; none for a variable of one's own.</summary>
    public Value OwnersOf(IOperation? place, FlowState state)
    {
        switch (place)
        {
            case ILocalReferenceOperation { Local: { IsRef: true } local }:
                return state.Find(local) ?? Value.None;
            case ILocalReferenceOperation { Local: { } local }:
                return run.IsOuter(local) ? Value.Of(objects.RootOf(local)) : Value.None;
            case IParameterReferenceOperation { Parameter: { RefKind: not RefKind.None } parameter }:
                return Value.Of(objects.RootOf(parameter));
            case IParameterReferenceOperation:
                return Value.None;
            case IFieldReferenceOperation { Field: { IsStatic: true } field }:
                return Value.Of(objects.StaticOf(field.OriginalDefinition));
            case IFieldReferenceOperation { Instance: { Type.IsValueType: true } instance }:
                return OwnersOf(instance, state);
            case IFieldReferenceOperation reference:
                return interpreter.Eval(reference.Instance, state);
            case IPropertyReferenceOperation { Property.ReturnsByRef: true } reference:
                interpreter.Calls.Arguments(reference.Arguments, state);
                return run.Bodies.HasSource(reference.Property)
                    ? interpreter.Calls.CallMember(Operations.GetterOf(reference.Property), reference,
                        interpreter.Eval(reference.Instance, state), reference.Instance, [], reference.Arguments, state)
                    : interpreter.Eval(reference.Instance, state);
            case IArrayElementReferenceOperation element:
                return interpreter.Eval(element.ArrayReference, state);
            case IInlineArrayAccessOperation access:
                return OwnersOf(access.Instance, state);
            case IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }:
                return Value.Of(objects.This);
            case IInvocationOperation { TargetMethod.ReturnsByRef: true } call:
                return interpreter.Calls.Call(call, state, asPlace: true);
            case IConditionalOperation conditional:
                interpreter.Eval(conditional.Condition, state);
                return OwnersOf(conditional.WhenTrue, state).Or(OwnersOf(conditional.WhenFalse, state));
            case IConversionOperation { OperatorMethod: null } conversion:
                return OwnersOf(conversion.Operand, state);
            case IParenthesizedOperation parenthesized:
                return OwnersOf(parenthesized.Operand, state);
            case IDeclarationExpressionOperation or IDiscardOperation or null:
                return Value.None;
            default:
                // What is no place is a copy; but the objects that it refers to are the same.
                interpreter.Eval(place, state);
                return Value.None;
        }
    }
}
