using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Applies writes to objects and variables, and reports changes of objects that the member did not create.</summary>
internal sealed class Mutations(MemberRun run, SummaryBuilder output, StaticAccess statics, LoopChecker loops)
{
    public void SetVariable(ISymbol variable, ITypeSymbol type, Value value, FlowState state)
    {
        var scalar = run.Types.IsScalar(type);
        if (!scalar)
            state.Set(variable, value);
        if (run.IsOuter(variable))
            output.Assigned(variable, scalar ? Value.None : value, state);
    }

    public void Put(Value container, Value value, FlowState state) => WriteMember(container, null, value, state);

    public void WriteMember(Node node, ISymbol? member, Value value, FlowState state, bool replace = false) =>
        WriteMember(Value.Of(node), member, value, state, replace);

    public void WriteMember(Value holders, ISymbol? member, Value value, FlowState state, bool replace = false)
    {
        var key = member is null ? null : Slots.KeyOf(member);
        // To look at all that a value leads to takes the most time of all, so it is done once for all objects.
        var shape = default(Shape);
        foreach (var node in holders.Nodes)
        {
            state.Write(node, key, value, replace && node.Kind == NodeKind.Fresh && key is not null);
            if (node.Kind != NodeKind.Root || value.IsNone)
                continue;
            shape ??= Shape.Of(value, state);
            if (!shape.IsNone)
                output.Add(new StoredValue(node.Path!, key, shape));
        }
    }

    /// <summary>Notes that objects change.</summary>
    /// <param name="changed">The objects.</param>
    /// <param name="api">By what.</param>
    /// <param name="site">Where.</param>
    /// <param name="state">What is known here.</param>
    /// <param name="commutes">Whether several such changes come to the same in whatever order they happen.</param>
    /// <param name="rest">Where it happens further down.</param>
    /// <param name="isElement">Whether it is an element, whose place tells more about loops.</param>
    /// <param name="inner">The place to name instead of <paramref name="site"/>: in a local function of this member.</param>
    /// <param name="place">The expression that leads to them, where one does.</param>
    public void Change(
        Value changed, ISymbol api, SyntaxNode site, FlowState state, bool commutes = false, Trace? rest = null, SyntaxNode? inner = null,
        bool isElement = false, IOperation? place = null)
    {
        NoteChange(changed);
        loops.NoteChangedInCallback(changed, site, state);
        foreach (var node in changed.Nodes)
        {
            switch (node.Kind)
            {
                case NodeKind.Root when rest is null ? CanChange(node.Path!, api) : CanChange(node.Path!, rest.Effect):
                    output.ReportIf(node, EffectCategory.InputMutation, api, inner ?? site, rest, commutes);
                    break;
                case NodeKind.Static:
                    statics.NoteChange(node.Symbol!, api, site, rest, inner, isOnly: changed.Nodes.Length == 1);
                    break;
                case NodeKind.Fresh when !isElement:
                    if (state.TaintOf(node) is { IsEmpty: true } order)
                        state.SetTaint(node, order with { IsEmpty = false });
                    loops.NoteChangedInLoops(node, rest?.Effect.Api ?? api, site, commutes, place, state);
                    break;
            }
        }
    }

    /// <summary>Notes a change that the code of a library shows.</summary>
    public void ChangeInLibrary(Value changed, Effect effect)
    {
        NoteChange(changed);
        foreach (var path in changed.Nodes.Select(static node => node.Path).OfType<RootPath>())
        {
            var isContext = path.Root is IParameterSymbol parameter && FlowTypes.IsRuntimeContext(parameter.Type);
            if (!isContext && CanChange(path, effect))
                output.Add(new Condition(path, effect.Sink, new Trace(run.Member, effect)));
        }
    }

    private void NoteChange(Value changed) => run.Note(changed.Nodes.Any(static node => node.Kind == NodeKind.Static)
        ? LibraryUse.ChangesObject | LibraryUse.ChangesStatic
        : LibraryUse.ChangesObject);

    private bool CanChange(RootPath path, Effect effect) =>
        effect.ChangedType is { } changed ? MayBe(path, changed) : effect.Inside.Length > 0 || CanChange(path, effect.Api);

    /// <summary>Whether the types along a path allow it to end at an object of the wanted type.</summary>
    public bool MayBe(RootPath path, ITypeSymbol wanted)
    {
        return LeadsThere(path.Root) && LeadsThere(path.Member ?? path.Root);

        bool LeadsThere(ISymbol start) =>
            FlowTypes.TypeOf(start) is not { TypeKind: not TypeKind.Delegate } type || run.Context.Reach.CanLeadTo(type, wanted);
    }

    private bool CanChange(RootPath path, ISymbol api)
    {
        var type = FlowTypes.TypeOf(path.Member ?? path.Root);
        // What a delegate returns, its type does not tell.
        if (path.IsItself || type is null or { TypeKind: TypeKind.Delegate })
            return true;
        // A member is kept as its definition has it. What stands for a type parameter there, the type of the whole tells.
        return run.Context.Reach.CanChange(type, api, isEmpty: false)
            && (run.Types.ParametersOf(type).IsEmpty || FlowTypes.TypeOf(path.Root) is not { } whole
                || run.Context.Reach.CanChange(whole, api, isEmpty: false));
    }
}
