using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Runs calls. A member of this compilation is applied by its summary. A delegate is run where it is called.</summary>
internal sealed partial class SourceCalls(
    Interpreter interpreter, MemberRun run, KnownObjects objects, SummaryBuilder output, StaticAccess statics, Mutations mutations,
    Exits exits,
    OrderTracker orders, LoopChecker loops, IdentityChecker identities, EscapeChecker escapes, RecursionChecker recursion)
{
    private readonly HashSet<IOperation> _running = [];

    public Value Call(IInvocationOperation call, FlowState state, bool asPlace = false)
    {
        var receiver = interpreter.Eval(call.Instance, state);
        var arguments = Arguments(call.Arguments, state);
        if (call.TargetMethod.MethodKind == MethodKind.DelegateInvoke)
            return Invoke(receiver, arguments, call, state);
        identities.NoteEquating(call, receiver, arguments, state);
        if (call.Instance?.Type is { } drawn && FlowTypes.IsRuntimeContext(drawn) && call.TargetMethod.MethodKind == MethodKind.Ordinary)
            loops.NoteDraw(call, isContext: true);
        if (call.TargetMethod is { Name: "ToString", Parameters.Length: 0 } && call.Instance is not null)
            orders.NoteBoxedText(call.Instance, receiver, call.Syntax, null, null);
        var result = CallMember(call.TargetMethod, call, receiver, call.Instance, arguments, call.Arguments, state);
        // A place that is returned by reference is read here.
        return call.TargetMethod.ReturnsByRef && !asPlace ? KnownObjects.ElementsAndSelf(result, state) : result;
    }

    public Value Invoke(Value target, ImmutableArray<Value> arguments, IOperation call, FlowState state)
    {
        var result = Value.None;
        foreach (var callback in target.Callbacks)
        {
            if (callback.Lambda is { } lambda && _running.Contains(lambda) && call is IInvocationOperation invocation
                && !recursion.IsBounded(invocation.Arguments))
                recursion.NoteDescent((MemberUse.Strip(invocation.Instance) as ILocalReferenceOperation)?.Local ?? run.Member, arguments,
                    call.Syntax);
            result = result.Or(RunCallback(callback, arguments, state));
        }

        foreach (var node in target.Nodes)
        {
            if (!node.IsItself)
                continue;
            NoteInvocation(node.Symbol!, arguments, state);
            result = result.Or(ReturnedBy(node));
        }

        return result;
    }

    /// <summary>What a delegate returns that the member was given: only its caller knows.</summary>
    public static Value ReturnedBy(Node given) => Value.Of(given.Step(null));

    private static bool IsReturned(RootPath path) =>
        path is { IsItself: false, Root: IParameterSymbol { Type.TypeKind: TypeKind.Delegate } };

    public void NoteInvocation(ISymbol root, ImmutableArray<Value> arguments, FlowState state)
    {
        var order = exits.UnorderedLoops().FirstOrDefault(static loop => loop.Order is { Root: not null, Member: null })?.Order.Root;
        output.Add(new Invocation(root, [.. arguments.Select(argument => Shape.Of(argument, state))], order));
    }

    /// <summary>The arguments' values in the order of the parameters.</summary>
    public ImmutableArray<Value> Arguments(ImmutableArray<IArgumentOperation> arguments, FlowState state)
    {
        if (arguments.IsDefaultOrEmpty)
            return [];
        var values = new Value[arguments.Max(static argument => argument.Parameter?.Ordinal ?? 0) + 1];
        for (var index = 0; index < values.Length; index++)
            values[index] = Value.None;
        foreach (var argument in arguments)
        {
            var value = interpreter.Eval(argument.Value, state);
            if (argument.Parameter is { } parameter)
                values[parameter.Ordinal] = values[parameter.Ordinal].Or(value);
        }

        return values.ToImmutableArray();
    }

    public Value CallMember(
        IMethodSymbol? method, IOperation operation, Value receiver, IOperation? place, ImmutableArray<Value> arguments,
        ImmutableArray<IArgumentOperation> written, FlowState state)
    {
        if (method is null)
            return Value.None;
        var isVirtual = operation switch
        {
            IInvocationOperation call => call.IsVirtual || (method.IsStatic && (method.IsAbstract || method.IsVirtual)),
            IObjectCreationOperation => false,
            _ => method.IsVirtual || method.IsAbstract || method.IsOverride,
        };
        var use = MemberUse.On(method, place, isVirtual);
        use = use with { Given = GivenArguments.By(operation, run.Callee.Given) };
        // A static slot is used on a type parameter.
        if (((operation as IInvocationOperation)?.ConstrainedToType ?? (operation as IPropertyReferenceOperation)?.ConstrainedToType)
            is { } constrained)
            use = use with { ReceiverType = constrained };
        if (method.MethodKind == MethodKind.Constructor)
        {
            var inside = operation is IInvocationOperation ? SetAgain.In(run.Bodies.Of(run.Member, run.Cancellation), run.Callee.SetAgain)
                : null;
            use = use with { SetAgain = SetAgain.After(operation, inside) };
        }

        return run.Context.Calls.CalleeOf(method, use, run.Callee, run.Cancellation) is { } callee
            ? CallSource(OnKnownType(callee, receiver), operation, receiver, place, arguments, written, state, method)
            : interpreter.External.CallElsewhere(method, operation, receiver, place, arguments, written, state);
    }

    /// <summary>Of the members that may fill a slot, the one that runs if the type of the object is known.</summary>
    private Callee OnKnownType(Callee callee, Value receiver)
    {
        if (callee.Choice is not { } choice || receiver.Nodes.IsEmpty || !run.IsFinal(callee))
            return callee;
        Callee? only = null;
        foreach (var node in receiver.Nodes)
        {
            if (node is not { Kind: NodeKind.Fresh, IsFolded: false, IsAlias: false, HasOtherTypes: false }
                || node.Type is not INamedTypeSymbol { IsAbstract: false } type
                || !run.Types.IsAlone(type) || choice.On(type) is not { } member || (only is { } other && !other.Equals(member)))
                return callee;
            only = member;
        }

        return only!.Value;
    }

    public Value CallSource(
        Callee callee, IOperation operation, Value receiver, IOperation? place, ImmutableArray<Value> arguments,
        ImmutableArray<IArgumentOperation> written, FlowState state,
        IMethodSymbol? constructed = null)
    {
        var target = (IMethodSymbol)callee.Symbol;
        if (callee.Choice is null && target.AssociatedSymbol is IPropertySymbol property && AutoProperties.HasNoBodies(property))
        {
            if (target.MethodKind == MethodKind.PropertyGet)
                return state.Read(receiver, Slots.KeyOf(property));
            mutations.Change(receiver, property, operation.Syntax, state);
            foreach (var node in receiver.Nodes)
                mutations.WriteMember(node, property, arguments.IsEmpty ? Value.None : arguments[arguments.Length - 1], state);
            return Value.None;
        }

        identities.NoteCall(constructed is null ? target : Dispatch.Normalize(constructed), operation.Syntax);
        var summary = run.SummaryOf(callee);
        run.Budget.Spend(8 * summary.Size);
        if (ExtensionBlocks.TakesReceiver(constructed) && !arguments.IsEmpty)
            (receiver, place, arguments) = (arguments[0], written.FirstOrDefault(IsFirst)?.Value, arguments.RemoveAt(0));
        var binding = new Binding(callee, operation, receiver, place, arguments, written, constructed);
        recursion.NoteRecursion(callee, binding);
        foreach (var given in arguments.Add(receiver))
            statics.NoteGiven(given, operation.Syntax);
        if (summary.Draws)
            loops.NoteDraw(operation, isContext: true);
        var isOwnFunction = run.IsOwnFunction(target);
        foreach (var condition in summary.Conditions)
        {
            if (!IsReturned(condition.Root))
                Apply(condition, binding, isOwnFunction ? condition.Site : null, state);
        }

        Store(summary.Stores, binding, operation, state);

        foreach (var invocation in summary.Invocations)
        {
            var called = ValueOf(invocation.Root, binding, state);
            var given = invocation.Arguments.Select((shape, index) => Instantiate(shape, binding, $"call{index}", state))
                .ToImmutableArray();
            var order = invocation.Order is { } enumerated
                ? orders.OrderOf(ValueOf(enumerated, binding, state), binding.PlaceOf(enumerated), state) : null;
            loops.BeginCallbacks(order, target, operation.Syntax);
            var returned = Invoke(called, given, operation, state);
            loops.EndCallbacks(order);
            binding.Returned[invocation.Root] = binding.Returned.TryGetValue(invocation.Root, out var known) ? known.Or(returned)
                : returned;
        }

        // What the delegates returned is known only now.
        if (binding.Returned.Values.Any(static returned => !returned.Nodes.IsEmpty))
        {
            foreach (var condition in summary.Conditions)
            {
                if (IsReturned(condition.Root))
                    Apply(condition, binding, isOwnFunction ? condition.Site : null, state);
            }

            Store(summary.Stores.Where(static store => store.Shape.Mentions(IsReturned)), binding, operation, state);
        }

        foreach (var (variable, shape) in summary.Assigned)
        {
            // A local function that counts up what is around it, and is asked for the count.
            if (!SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, target) && Operations.IsResultUsed(operation)
                && exits.UnorderedLoops().Any(loop => loop.IsOutside(variable)))
                loops.NoteDraw(operation);
            loops.NoteStepped(variable, operation);
            AssignBack(variable, Instantiate(shape, binding, variable.Name + "<", state), binding, state);
        }

        return Instantiate(summary.Returns, binding, "result", state);

        static bool IsFirst(IArgumentOperation argument) => argument.Parameter?.Ordinal == 0;
    }

    private void Store(IEnumerable<StoredValue> stores, Binding binding, IOperation operation, FlowState state)
    {
        foreach (var store in stores)
        {
            var stored = Instantiate(store.Shape, binding, store.Member?.Name + "=", state);
            var into = NodesOf(store.Root, binding, state);
            var isConstructed = binding.Target.MethodKind == MethodKind.Constructor;
            mutations.WriteMember(into, store.Member, stored, state, replace: isConstructed && into.Nodes.Length == 1);
            foreach (var node in into.Nodes)
            {
                if (store.Member is not null)
                    escapes.NoteStored(node, store.Member, SourceOf(store.Shape, binding) ?? operation.Syntax);
                foreach (var (member, _) in store.IsAnyMember ? state.MembersOf(node) : [])
                    mutations.WriteMember(node, member, stored, state);
            }
        }
    }

    /// <summary>The argument that a stored value is.</summary>
    private static SyntaxNode? SourceOf(Shape stored, Binding binding) => stored.RootsInOrder
        .Where(static root => root is { IsItself: true, Root: IParameterSymbol })
        .Select(root => binding.PlaceOf(root.Root)?.Syntax)
        .FirstOrDefault(static place => place is not null);

    private void Apply(Condition condition, Binding binding, SyntaxNode? inner, FlowState state)
    {
        var rest = condition.Trace;
        if (condition.Root.Root is ITypeParameterSymbol parameter)
        {
            if (Substitute(parameter, binding) is { } argument)
                identities.NoteTypeUse(argument, condition.Use, inner
                    ?? binding.Operation.Syntax, new Trace(run.Member, rest), condition.Question?.From(binding.Target, binding.Operation));
            return;
        }

        switch (rest.Effect.Category)
        {
            case EffectCategory.Identity when condition.Question is { } question:
                identities.NoteIdentity(question.From(binding.Target, binding.Operation), inner ?? binding.Operation.Syntax,
                    new Trace(run.Member, rest));
                break;
            case EffectCategory.InputMutation when condition.Root is { IsItself: true, Root: INamedTypeSymbol { IsValueType: true } }
                && Operations.RootVariable(MemberUse.Strip(binding.Place)) is { } variable:
                // A struct in a variable of one's own: a generator, say, that steps with each call.
                if (exits.UnorderedLoops().Any(loop => loop.IsOutside(variable))
                    && (!condition.Commutes || Operations.IsResultUsed(binding.Operation)))
                    loops.NoteDraw(binding.Operation);
                loops.NoteStepped(variable, binding.Operation);
                break;
            case EffectCategory.InputMutation
                when condition.Root is { IsItself: true, Root: INamedTypeSymbol { IsValueType: true } } && IsOwnCopy(binding):
                break;
            case EffectCategory.Culture:
                orders.NoteBoxedText(null, NodesOf(condition.Root, binding, state), inner ?? binding.Operation.Syntax, rest, inner);
                break;
            case EffectCategory.InputMutation:
                if (condition.Root is { IsItself: true, Root: IParameterSymbol { RefKind: RefKind.Ref } counter })
                    loops.NoteStepped(Operations.RootVariable(binding.PlaceOf(counter)), binding.Operation);
                var changed = NodesOf(condition.Root, binding, state);
                if (binding.Callee.Choice is not null && changed.Nodes is [{ Kind: NodeKind.Static }])
                    rest = rest.Uncertain();
                mutations.Change(changed, rest.Effect.Api, binding.Operation.Syntax, state,
                    condition.Commutes && !Operations.IsResultUsed(binding.Operation), rest, inner);
                break;
            // The helper could not see whether its pairs tie, but this caller can.
            case EffectCategory.UnorderedEnumeration when rest is { IsDoubtful: true, Effect.Api: IMethodSymbol filling }
                && Ties.KeyPositionIn(filling) is { } key && Ties.AreIn(binding.PlaceOf(condition.Root.Root), key) is false:
                break;
            case EffectCategory.UnorderedEnumeration when condition.Root.Depth is RootDepth.Itself or RootDepth.Member:
                if (OrderGivenFor(condition.Root, binding, state) is { } order)
                    orders.ReportUse(order, rest.Effect.Api, binding.Operation.Syntax, rest, inner);
                break;
            case EffectCategory.Recursion:
                foreach (var node in NodesOf(condition.Root, binding, state).Nodes)
                {
                    if (node.Kind == NodeKind.Root)
                        output.ReportIf(node, EffectCategory.Recursion, rest.Effect.Api, inner ?? binding.Operation.Syntax, rest);
                }

                break;
        }
    }

    /// <summary>Whether the callee runs on a variable of the compiler's: a loop keeps its enumerator in one.</summary>
    private static bool IsOwnCopy(Binding binding) =>
        binding is { Place: null, Operation: IForEachLoopOperation or ISpreadOperation }
        && binding.Target.Name is "MoveNext" or "get_Current" or "Dispose";

    /// <summary>What stands for a callee's type parameter here; <see langword="null"/> where that cannot be seen.</summary>
    private static ITypeSymbol? Substitute(ITypeParameterSymbol parameter, Binding binding)
    {
        if (binding.Constructed is not { } constructed)
            return null;
        constructed = ExtensionBlocks.AsDeclared(constructed);
        if (parameter.ContainingSymbol is INamedTypeSymbol { IsExtension: true } && constructed.ContainingType.IsExtension)
            return constructed.ContainingType.TypeArguments.ElementAtOrDefault(parameter.Ordinal);
        if (parameter.TypeParameterKind == TypeParameterKind.Method)
            return parameter.Ordinal < constructed.TypeArguments.Length ? constructed.TypeArguments[parameter.Ordinal] : null;
        return Subtypes.Bases(MemberUse.Strip(binding.Place)?.Type as INamedTypeSymbol ?? constructed.ContainingType)
            .FirstOrDefault(type => SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, parameter.ContainingSymbol))
            ?.TypeArguments[parameter.Ordinal];
    }

    private void AssignBack(ISymbol variable, Value value, Binding binding, FlowState state)
    {
        if (variable is IParameterSymbol parameter && SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, binding.Target))
        {
            switch (binding.PlaceOf(parameter))
            {
                case ILocalReferenceOperation { Local: { IsRef: false } local }:
                    mutations.SetVariable(local, local.Type,
                        parameter.RefKind == RefKind.Out ? value : (state.Find(local) ?? Value.None).Or(value), state);
                    break;
                case IDeclarationExpressionOperation { Expression: ILocalReferenceOperation { Local: var declared } }:
                    mutations.SetVariable(declared, declared.Type, value, state);
                    break;
                case IParameterReferenceOperation { Parameter: var outer }:
                    mutations.SetVariable(outer, outer.Type, objects.ReadParameter(outer, state).Or(value), state);
                    break;
                case IFieldReferenceOperation { Instance: { } instance, Field: var field }:
                    foreach (var node in interpreter.Eval(instance, state).Nodes)
                        mutations.WriteMember(node, field, value, state);
                    break;
                case IArrayElementReferenceOperation { ArrayReference: { } array }:
                    mutations.Put(interpreter.Eval(array, state), value, state);
                    break;
            }

            return;
        }

        if (FlowTypes.TypeOf(variable) is { } type)
            mutations.SetVariable(variable, type, (state.Find(variable)
                ?? (variable is IParameterSymbol captured ? objects.ReadParameter(captured, state) : Value.None)).Or(value), state);
    }

    public Value RunCallback(Callback callback, ImmutableArray<Value> arguments, FlowState state)
    {
        if (callback.Method is { } method)
        {
            var use = new MemberUse(method, null, callback.Receiver.IsNone ? null : method.ContainingType,
                method.IsVirtual || method.IsAbstract || method.IsOverride);
            // The place where the method was made a delegate stands for the call.
            var operation = callback.Code;
            return run.Context.Calls.CalleeOf(method, use, run.Callee, run.Cancellation) is { } callee
                ? CallSource(callee, operation, callback.Receiver, null, arguments, [], state, method)
                : interpreter.External.CallElsewhere(method, operation, callback.Receiver,
                    (operation as IMethodReferenceOperation)?.Instance, arguments, [], state);
        }

        var lambda = callback.Lambda!;
        // A lambda that leads back to itself has been run already.
        if (!_running.Add(lambda))
            return Value.None;
        var inner = state.Clone();
        var parameters = lambda.Symbol.Parameters;
        for (var index = 0; index < parameters.Length; index++)
            inner.Set(parameters[index],
                index < arguments.Length && !run.Types.IsScalar(parameters[index].Type) ? arguments[index] : Value.None);
        var exit = new Exit(ExitKind.Function, null, state);
        exits.Push(exit);
        interpreter.Statements.Visit(lambda.Body, inner);
        exits.Pop();
        _running.Remove(lambda);
        inner.Join(exit.State);
        inner.IsUnreachable = false;
        state.Join(inner);
        return lambda.Symbol.ReturnsVoid || run.Types.IsScalar(lambda.Symbol.ReturnType) ? Value.None : exit.Returned;
    }
}
