using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// Runs calls of members without source. The signature says where objects flow: a result of a type parameter's type comes from the
/// arguments that hold this type. <c>Apis.txt</c> says the rest.
/// </summary>
internal sealed class ExternalCalls(
    Interpreter interpreter, MemberRun run, KnownObjects objects, Mutations mutations, OrderTracker orders, LoopChecker loops)
{
    public Value CallElsewhere(
        IMethodSymbol method, IOperation operation, Value receiver, IOperation? place, ImmutableArray<Value> arguments,
        ImmutableArray<IArgumentOperation> written, FlowState state)
    {
        // The compiler's own members of our types: nothing that this analysis is about.
        if (run.Bodies.IsOurs(method.ContainingType))
            return Value.None;

        var api = new ApiCall(method, operation, receiver, place, arguments, written);
        if (interpreter.Libraries.TryRun(api, state) is { } read)
            return read;
        var flow = run.Apis.FlowOf(api.Member);
        var kinds = flow?.Kinds ?? ApiFlows.None;

        var order = orders.OrderOfInputs(api, state);
        loops.BeginCallbacks(order, api.Member, operation.Syntax);
        RunCallbacks(api, state);
        loops.EndCallbacks(order);
        if (OrderKeys.IsSort(method) && run.Types.IsImmutable(method.ContainingType))
            orders.NoteSort(api, Value.None, method.ContainingType, state);
        if ((kinds & ApiFlows.OrderBound) != 0)
            orders.NoteWritten(api, state);
        loops.NoteFirstWins(api);
        loops.NoteEnqueued(api);
        orders.NoteTies(api, state);
        ChangeInputs(api, flow, state);
        AssignOutputs(api, state);
        var result = orders.Mark(ResultOf(api, kinds, state), api);
        return orders.FollowThrough(api, kinds, order, result, state);
    }

    public Value CreateElsewhere(
        IObjectCreationOperation creation, IMethodSymbol constructor, Node node, ImmutableArray<Value> arguments, FlowState state)
    {
        if (interpreter.Libraries.TryRun(new(constructor, creation, Value.Of(node), null, arguments, creation.Arguments), state) is { })
            return Value.Of(node);
        var api = new ApiCall(constructor, creation, Value.None, null, arguments, creation.Arguments);
        RunCallbacks(api, state);
        var order = orders.OrderOfInputs(api, state);
        orders.NoteTies(api, state);
        var held = Value.None;
        for (var index = 0; index < arguments.Length; index++)
        {
            // What is of a type parameter's type is kept as it is, even if it is a list.
            var isSequence = FlowTypes.IsSequence(constructor.OriginalDefinition.Parameters[index].Type);
            held = held.Or(isSequence && !FlowTypes.IsView(creation.Type)
                ? objects.ElementsOf(arguments[index], constructor.Parameters[index].Type, state) : arguments[index].NodesOnly());
        }

        if (FlowTypes.IsPair(creation.Type))
            return held;
        // A delegate that is kept, by a lazy value say, is kept as it is.
        foreach (var returned in api.Returned)
            held = held.Or(returned.NodesOnly());
        state.Write(node, null, held);
        KeepArguments(api, node, state);
        if (FlowTypes.IsReadOnlyView(creation.Type) && MemberUse.Strip(api.PlaceOf(0))?.Type is { } wrapped && !arguments[0].IsMadeHere
            && ActionCollections.IsWritable(wrapped))
            return Value.Of(node).Or(objects.SeenAs(wrapped, arguments[0], creation.Syntax, state));
        orders.Mark(Value.Of(node), api);
        // The constructor of a map throws if two keys are equal, in any order.
        if (order is not null && node.IsCoarse && constructor.ContainingType.Arity != 2
            && !OrderTracker.IsOnlyAsked(creation.Syntax))
            orders.ReportUse(order, constructor, creation.Syntax);
        if (FlowTypes.IsView(creation.Type))
            return Value.Of(node).Or(held);
        if (order is not null && FlowTypes.IsSequence(creation.Type) && !run.Types.IsKeyed(creation.Type))
            state.SetTaint(node, order.KeptAt(creation.Syntax));
        return Value.Of(node);
    }

    /// <summary>A record of another project keeps its arguments in the properties of the same names.</summary>
    private void KeepArguments(ApiCall api, Node made, FlowState state)
    {
        if (api.Method.ContainingType is not { IsRecord: true } type || !run.Collections.IsHolderElsewhere(type))
            return;
        foreach (var parameter in api.Method.Parameters)
        {
            if (type.GetMembers(parameter.Name) is [IPropertySymbol property])
                mutations.WriteMember(made, property, api.ArgumentOf(parameter.Ordinal), state, replace: true);
        }
    }

    /// <summary>What may be of the type that the signature calls <paramref name="wanted"/>.</summary>
    private Value FlowInto(ApiCall api, ITypeSymbol wanted, FlowState state)
    {
        var parameters = run.Types.ParametersOf(wanted);
        var value = Value.None;
        if (wanted is ITypeParameterSymbol parameter && run.Types.IsScalar(api.Substitute(parameter)))
            return value;
        // What nothing that it is given is declared as, is picked out of that by its type: drawing.Shapes.OfType<Circle>().
        var isCast = !parameters.IsEmpty && !api.Definition.Parameters.Any(parameter => Mentions(parameter.Type, parameters))
            && (api.IsStatic || !Mentions(api.Definition.ContainingType, parameters));
        foreach (var (input, type, _) in api.Inputs())
        {
            if (input.Nodes.IsEmpty)
                continue;
            if (SymbolEqualityComparer.Default.Equals(type, wanted))
                value = value.Or(input.NodesOnly());
            else if (isCast && FlowTypes.IsSequence(type))
                value = value.Or(objects.ElementsOf(input, type, state));
            else if (parameters.IsEmpty || isCast || Mentions(type, parameters))
                value = value.Or(parameters.IsEmpty ? KnownObjects.ElementsAndSelf(input.NodesOnly(), state)
                    : objects.ElementsOf(input, type, state));
        }

        for (var index = 0; index < api.Returned.Length && index < api.Definition.Parameters.Length; index++)
        {
            if (api.Returned[index].IsNone || CodeIn(api.Definition.Parameters[index].Type)?.ReturnType is not { } returned)
                continue;
            if (SymbolEqualityComparer.Default.Equals(returned, wanted))
                value = value.Or(api.Returned[index]);
            else if (Mentions(returned, parameters))
                value = value.Or(objects.ElementsOf(api.Returned[index], returned, state));
        }

        return value;
    }

    private bool Mentions(ITypeSymbol type, ImmutableArray<ITypeParameterSymbol> parameters) =>
        run.Types.ParametersOf(type).Any(mentioned => parameters.Contains(mentioned, SymbolEqualityComparer.Default));

    /// <summary>How code of the type is called: of a delegate, or of an expression that is made into one.</summary>
    private static IMethodSymbol? CodeIn(ITypeSymbol type) => type switch
    {
        INamedTypeSymbol { DelegateInvokeMethod: { } invoke } => invoke,
        INamedTypeSymbol { Name: "Expression", TypeArguments: [INamedTypeSymbol { DelegateInvokeMethod: { } invoke }] } => invoke,
        _ => null,
    };

    private void RunCallbacks(ApiCall api, FlowState state)
    {
        for (var index = 0; index < api.Arguments.Length && index < api.Definition.Parameters.Length; index++)
        {
            var argument = api.Arguments[index];
            if (CodeIn(api.Definition.Parameters[index].Type) is not { } invoke)
            {
                RunImplementations(api, index, state);
                continue;
            }

            foreach (var node in argument.Nodes)
            {
                if (!node.IsItself)
                    continue;
                interpreter.Calls.NoteInvocation(node.Symbol!,
                    invoke.Parameters.Select(parameter => FlowInto(api, parameter.Type, state)).ToImmutableArray(),
                    state);
                api.Returned[index] = api.Returned[index].Or(SourceCalls.ReturnedBy(node));
            }

            // What the first run returns may be given to the next, as an accumulator is.
            var feedsItself = invoke.Parameters.Any(parameter => SymbolEqualityComparer.Default.Equals(parameter.Type, invoke.ReturnType));
            for (var round = 0; round < (feedsItself ? 2 : 1); round++)
            {
                var given = invoke.Parameters.Select(parameter => FlowInto(api, parameter.Type, state)).ToImmutableArray();
                foreach (var callback in argument.Callbacks)
                    api.Returned[index] = api.Returned[index].Or(interpreter.Calls.RunCallback(callback, given, state));
            }
        }
    }

    /// <summary>An object that is handed over as a comparer, say, is called back.</summary>
    private void RunImplementations(ApiCall api, int index, FlowState state)
    {
        if (MemberUse.Strip(api.PlaceOf(index))?.Type is not { } source
            || api.Method.Parameters[index].Type is not INamedTypeSymbol { TypeKind: TypeKind.Interface } target)
            return;
        var isLibraryComparer = target.Name is "IComparer" or "IEqualityComparer" && run.Apis.Libraries.Objects.IsForeign(source);
        if (!isLibraryComparer && !run.Bodies.IsOurs(source))
            return;
        var given = Value.None;
        foreach (var (input, type, _) in api.Inputs())
            given = given.Or(FlowTypes.IsSequence(type) ? objects.ElementsOf(input, type, state) : input.NodesOnly());
        if (isLibraryComparer)
        {
            foreach (var method in target.GetMembers().Select(source.FindImplementationForInterfaceMember).OfType<IMethodSymbol>())
                interpreter.Libraries.TryRun(new(method, api.Operation, api.Arguments[index], null, [given, given], []), state);
            return;
        }

        foreach (var implementation in run.Context.Calls.Dispatch.ReachableThrough(source, target))
            interpreter.Calls.CallSource(implementation, api.Operation, api.Arguments[index], null,
                ((IMethodSymbol)implementation.Symbol).Parameters.Select(_ => given).ToImmutableArray(), [], state);
    }

    private void ChangeInputs(ApiCall api, ApiFlow? flow, FlowState state)
    {
        var kinds = flow?.Kinds ?? ApiFlows.None;
        if ((kinds & ApiFlows.Mutates) != 0)
        {
            foreach (var position in flow!.Mutated.IsEmpty ? [0] : flow.Mutated)
                ChangeInput(api, position, state);
            return;
        }

        if ((kinds & ApiFlows.Reads) != 0 || api.IsStatic || api.Definition.MethodKind == MethodKind.Constructor)
            return;
        // Nothing but a change is to be had from what returns nothing; a copy changes what it is copied to.
        if (api.Definition.ReturnsVoid && !api.Definition.IsInitOnly)
            ChangeInput(api, api.Method.Name == "CopyTo" ? 1 : 0, state);
    }

    /// <summary>Changes one input of a call. The receiver, if there is one, has position 0.</summary>
    private void ChangeInput(ApiCall api, int position, FlowState state)
    {
        var index = api.IsStatic ? position : position - 1;
        var changed = index < 0 ? api.Receiver : api.ArgumentOf(index);
        var place = index < 0 ? api.Place : api.PlaceOf(index);
        var type = MemberUse.Strip(place)?.Type ?? (index < 0 ? api.Method.ContainingType : api.Method.Parameters[index].Type);
        if (run.Types.IsImmutable(type))
            return;
        if (index >= 0 && api.Method.Parameters[index].RefKind is RefKind.Ref)
            changed = changed.Or(interpreter.Assignments.OwnersOf(place, state));
        else if (type is { IsValueType: true } && place is not null && !FlowTypes.IsView(type) && type.Name != "AlternateLookup")
            changed = interpreter.Assignments.OwnersOf(place, state);

        var isSort = OrderKeys.IsSort(api.Method);
        if (isSort)
            orders.NoteSort(api, changed, type, state);
        mutations.Change(changed, api.Member, api.Operation.Syntax, state, commutes: run.Types.IsKeyed(type) || isSort, place: place);
        PutInputs(api, index, changed, state);
    }

    private void PutInputs(ApiCall api, int index, Value changed, FlowState state)
    {
        for (var other = 0; other < api.Arguments.Length && other < api.Definition.Parameters.Length; other++)
        {
            if (other == index)
                continue;
            var type = api.Definition.Parameters[other].Type;
            loops.NotePlaced(api.Arguments[other], api.PlaceOf(other));
            mutations.Put(changed, type is ITypeParameterSymbol || !FlowTypes.IsSequence(type) ? api.Arguments[other].NodesOnly()
                : objects.ElementsOf(api.Arguments[other], api.Method.Parameters[other].Type, state), state);
            mutations.Put(changed, api.Returned[other], state);
        }

        if (api.IsStatic || index < 0)
            return;
        mutations.Put(changed, objects.ElementsOf(api.Receiver, api.Method.ContainingType, state), state);
    }

    private void AssignOutputs(ApiCall api, FlowState state)
    {
        for (var index = 0; index < api.Definition.Parameters.Length; index++)
        {
            var parameter = api.Definition.Parameters[index];
            if (parameter.RefKind is not (RefKind.Out or RefKind.Ref) || api.PlaceOf(index) is not { } place)
                continue;
            var value = FlowInto(api, parameter.Type, state);
            if (parameter.RefKind == RefKind.Ref)
            {
                // Resized or exchanged: what is there afterwards may be another object.
                var node = objects.Make(api.Operation, state, parameter.Type, "ref");
                state.Write(node, null, objects.ElementsOf(api.ArgumentOf(index), parameter.Type, state));
                value = value.Or(Value.Of(node)).Or(api.ArgumentOf(index));
            }

            switch (place)
            {
                case ILocalReferenceOperation or IParameterReferenceOperation or IDeclarationExpressionOperation:
                    interpreter.Assignments.AssignTo(place, run.Types.IsScalar(place.Type) ? Value.None : value, null, api.Operation,
                        state);
                    break;
                case IFieldReferenceOperation or IArrayElementReferenceOperation or IPropertyReferenceOperation:
                    interpreter.Assignments.AssignTo(place, value, null, api.Operation, state);
                    break;
            }
        }
    }

    private Value ResultOf(ApiCall api, ApiFlows kinds, FlowState state)
    {
        var returned = api.Definition.ReturnType;
        if (api.Method.Name == "GetValueRefOrNullRef" && (kinds & ApiFlows.View) != 0)
            return api.ArgumentOf(0);
        if (api.Definition.ReturnsVoid || run.Types.IsScalar(api.Method.ReturnType))
            return Value.None;
        var primary = api.IsStatic ? api.ArgumentOf(0) : api.Receiver;
        var place = api.IsStatic ? api.PlaceOf(0) ?? (api.Operation as IConversionOperation)?.Operand : api.Place;
        if (FlowTypes.IsReadOnlyView(api.Method.ReturnType) && !primary.Nodes.IsEmpty && !primary.IsMadeHere
            && (api.Method.ReturnType.Name != "ImmutableArray" || (kinds & ApiFlows.View) != 0)
            && MemberUse.Strip(place)?.Type is { } viewed && (run.Types.IsMutable(viewed) || ActionCollections.IsWritable(viewed)))
        {
            return primary.NodesOnly().Or(objects.SeenAs(viewed, primary, api.Operation.Syntax, state));
        }

        // Behind a wrapper, what was made here is out of everybody's reach.
        if (api.Method.ReturnType is { Name: "ReadOnlyCollection" or "ReadOnlyDictionary" or "ReadOnlySet" } && primary.IsMadeHere)
        {
            var wrapper = objects.Make(api.Operation, state, api.Method.ReturnType, "wrapper");
            state.SetOriginals(wrapper, primary);
            return Value.Of(wrapper);
        }

        if ((kinds & ApiFlows.View) != 0)
            return primary;
        // A pair stands for what it holds.
        if (FlowTypes.IsPair(api.Method.ContainingType) && !api.IsStatic)
            return primary.NodesOnly();
        // There is nothing in it that could change or be evaluated.
        if (api.Definition is { Name: "Empty", Parameters.IsEmpty: true, ContainingType.Name: nameof(Array) or nameof(Enumerable) })
            return Value.None;
        if (returned is ITypeParameterSymbol)
            return (kinds & ApiFlows.Fresh) != 0 ? Value.Of(objects.Make(api.Operation, state, api.Method.ReturnType))
                : FlowInto(api, returned, state);

        var elements = Value.None;
        var parameters = run.Types.ParametersOf(returned);
        foreach (var parameter in parameters)
            elements = elements.Or(FlowInto(api, parameter, state));
        if (parameters.IsEmpty)
        {
            // Of arguments that the compiler puts into an array, that is gone after the call.
            foreach (var (input, _, from) in api.Inputs())
                elements = elements.Or(from is IArrayCreationOperation { IsImplicit: true } ? state.Read(input, null).NodesOnly()
                    : KnownObjects.ElementsAndSelf(input.NodesOnly(), state));
        }

        if (FlowTypes.IsPair(api.Method.ReturnType))
            return elements;
        var node = objects.Make(api.Operation, state, api.Method.ReturnType, "result", FlowTypes.IsLazySequence(api.Method.ReturnType));
        state.Write(node, null, elements);
        if (IsGrouping(api.Method))
        {
            var group = objects.Make(api.Operation, state, null, "group");
            state.Write(group, null, elements);
            state.Write(node, null, Value.Of(group));
        }

        var result = Value.Of(node);
        if (FlowTypes.IsView(api.Method.ReturnType) || (api.Definition.ReturnsByRef && (kinds & ApiFlows.Fresh) == 0))
            return result.Or(primary.NodesOnly());
        // A fluent method returns what it was called on.
        var isFluent = !api.IsStatic && (kinds & ApiFlows.Fresh) == 0 && !run.Types.IsImmutable(api.Method.ReturnType)
            && !IsCopying(api.Method.Name)
            && SymbolEqualityComparer.Default.Equals(returned.OriginalDefinition, api.Definition.ContainingType);
        return isFluent ? result.Or(primary.NodesOnly()) : result;
    }

    private static bool IsCopying(string name) =>
        name.StartsWith("To", StringComparison.Ordinal) || name.StartsWith("Clone", StringComparison.Ordinal)
            || name.StartsWith("Create", StringComparison.Ordinal)
        || name is "GetRange" or "Slice" or "GetViewBetween" or "FindAll" or "ConvertAll";

    public static bool IsGrouping(IMethodSymbol method) => method.Name is "GroupBy" or "ToLookup" or "Chunk" or "GroupJoin";
}
