using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <content>Calls that the compiler writes: operators, deconstruction, enumerators and disposal.</content>
internal sealed partial class SourceCalls
{
    public Value CallOperator(IOperation operation, IMethodSymbol method, ImmutableArray<IOperation> operands, FlowState state,
        ImmutableArray<Value> evaluated = default)
    {
        var values = evaluated.IsDefault ? operands.Select(operand => interpreter.Eval(operand, state)).ToImmutableArray() : evaluated;
        return CallMember(method, operation, Value.None, null, values, [], state);
    }

    public ImmutableArray<Value> CallDeconstruct(IMethodSymbol method, IOperation operation, Value value, FlowState state)
    {
        var definition = Dispatch.Normalize(method);
        var isExtension = definition.IsStatic;
        if (!run.Bodies.HasSource(definition))
        {
            interpreter.Libraries.TryRun(new ApiCall(method, operation, value, null, isExtension ? [value] : [], []), state);
            // A record's own, or a pair's.
            return definition.Parameters.Select(parameter =>
                method.ContainingType.GetMembers(parameter.Name).OfType<IPropertySymbol>().FirstOrDefault() is { } property
                    ? state.Read(value, Slots.KeyOf(property)).Or(FlowTypes.IsPair(method.ContainingType) ? value : Value.None)
                    : KnownObjects.ElementsAndSelf(value, state))
                .ToImmutableArray();
        }

        var summary = run.SummaryOf(new Callee(definition));
        var arguments = isExtension ? ImmutableArray.Create(value) : [];
        var binding = new Binding(new Callee(definition), operation, isExtension ? Value.None : value, null, arguments, []);
        foreach (var condition in summary.Conditions)
        {
            if (condition.Root.Root is not IParameterSymbol { RefKind: RefKind.Out })
                Apply(condition, binding, null, state);
        }

        var parts = ImmutableArray.CreateBuilder<Value>();
        foreach (var parameter in definition.Parameters)
        {
            if (parameter.RefKind != RefKind.Out)
                continue;
            var assigned = summary.Assigned.FirstOrDefault(pair => SymbolEqualityComparer.Default.Equals(pair.Variable, parameter));
            parts.Add(assigned.Shape is null ? Value.None : Instantiate(assigned.Shape, binding, parameter.Name, state));
        }

        return parts.ToImmutable();
    }

    /// <summary>Runs what the compiler calls on a value: enumerators, disposal, formatting.</summary>
    public Value RunImplicit(IOperation operation, Value receiver, FlowState state)
    {
        var result = Value.None;
        foreach (var use in MemberUses.Of(operation, run.Bodies.ModelOf(operation.Syntax.SyntaxTree)))
        {
            if (use.Member is IMethodSymbol method && run.Context.Calls.CalleeOf(method, use, run.Callee, run.Cancellation) is { } callee)
                result = result.Or(CallSource(callee, operation, receiver, null, [], [], state));
            else
                RunInLibrary(use, operation, receiver, state);
        }

        return result;
    }

    private void RunInLibrary(MemberUse use, IOperation operation, Value receiver, FlowState state)
    {
        var type = use.ReceiverType ?? use.Member.ContainingType;
        if (run.Apis.Libraries.Objects.IsForeign(type)
            && (type.FindImplementationForInterfaceMember(use.Member) ?? use.Member) is IMethodSymbol method)
            interpreter.Libraries.TryRun(new ApiCall(method, operation, receiver, null, [], []), state);
    }

    public Value RunEnumerator(IOperation operation, Value collection, FlowState state)
    {
        // What an enumerator of ours changes is the enumerator, which the loop keeps to itself: not the collection that made it.
        var uses = MemberUses.Of(operation, run.Bodies.ModelOf(operation.Syntax.SyntaxTree))
            .Where(static use => use.Member is IMethodSymbol).ToList();
        var enumerator = default(Value);
        foreach (var use in uses.Where(IsGetEnumerator))
        {
            if (run.Context.Calls.CalleeOf((IMethodSymbol)use.Member, use, run.Callee, run.Cancellation) is { } callee)
                enumerator = (enumerator ?? Value.None).Or(CallSource(callee, operation, collection, null, [], [], state));
            else
                RunInLibrary(use, operation, collection, state);
        }

        var result = enumerator ?? Value.None;
        var receiver = enumerator ?? collection;
        // What one step puts aside, the next may return.
        for (var round = 0; round < (enumerator is null ? 1 : 2); round++)
        {
            foreach (var use in uses.Where(static use => !IsGetEnumerator(use)))
            {
                if (run.Context.Calls.CalleeOf((IMethodSymbol)use.Member, use, run.Callee, run.Cancellation) is { } callee)
                    result = result.Or(CallSource(callee, operation, receiver, null, [], [], state));
            }
        }

        var enumerated = collection.Or(result);
        if (ReferenceEquals(enumerated, collection))
            return collection;
        // Current is what an enumerator of ours returns; what it returns is among the elements.
        var node = objects.MadeAt(operation.Syntax, "elements", null);
        state.Write(node, null, enumerated);
        return enumerated.Or(Value.Of(node));

        static bool IsGetEnumerator(MemberUse use) => use.Member.Name is "GetEnumerator" or "GetAsyncEnumerator";
    }

    public void Dispose(IOperation resources, Value value, FlowState state)
    {
        if (resources is IVariableDeclarationGroupOperation group)
        {
            foreach (var declarator in group.Declarations.SelectMany(static declaration => declaration.Declarators))
                value = value.Or(state.Find(declarator.Symbol) ?? Value.None);
        }

        if (resources.Parent is { } statement)
            RunImplicit(statement, value, state);
    }

    /// <summary>A record's own <c>==</c> runs the <c>Equals</c> of what it holds, which may change it.</summary>
    public void NoteChangedByComparison(IBinaryOperation binary, Value left, Value right, FlowState state)
    {
        if (binary.OperatorMethod is not { IsImplicitlyDeclared: true })
            return;
        foreach (var call in run.Facts.Calls)
        {
            if (call.Named is not null || call.Site != binary.Syntax)
                continue;
            foreach (var condition in run.SummaryOf(call.Callee).Conditions)
            {
                if (condition.Trace.Effect.Category == EffectCategory.InputMutation)
                    mutations.Change(state.Inside(left.Or(right)), condition.Trace.Effect.Api, binary.Syntax, state, rest: condition.Trace);
            }
        }
    }
}
