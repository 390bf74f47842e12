using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Finds mutable objects, lazy values and unordered sequences in a reducer's result.</summary>
internal sealed class EscapeChecker(MemberRun run, KnownObjects objects, SummaryBuilder output)
{
    private readonly Dictionary<(Node Node, ISymbol Member), SyntaxNode> _storedAt = [];

    /// <summary>Remembers where a member of an object got its value. A finding names that place.</summary>
    public void NoteStored(Node holder, ISymbol member, SyntaxNode site) => _storedAt[(holder, Slots.KeyOf(member))] = site;

    /// <summary>Marks a value, or its elements, if a conversion hides that they are or hold a collection of an action.</summary>
    public Value NoteConversion(Value value, ITypeSymbol? source, ITypeSymbol? target, SyntaxNode site, FlowState state)
    {
        if (value.Nodes.IsEmpty || source is null || target is null || !Hides(target)
            || SymbolEqualityComparer.Default.Equals(source, target)
            || run.Collections.Find(source) is not { Type: INamedTypeSymbol held } || !MutableTypes.IsMutable(held))
            return value;
        var isCollection = ActionCollections.Contains(source);
        if (FlowTypes.IsSequence(source) && FlowTypes.IsSequence(target) && FlowTypes.ElementTypeOf(source) is { } element
            && FlowTypes.ElementTypeOf(target) is { } seen && !SymbolEqualityComparer.Default.Equals(element, seen)
            && run.Collections.Find(element) is { Type: INamedTypeSymbol inner } && ActionCollections.IsWritable(inner))
        {
            var view = objects.MadeAt(site, "elements kept as", target);
            state.Write(view, null, objects.SeenAs(inner, state.Read(value, null), site, state, "element kept as"));
            return value.Or(Value.Of(view));
        }

        var isHidden = isCollection || target.SpecialType == SpecialType.System_Object;
        return isHidden && !value.IsMadeHere ? value.Or(objects.SeenAs(held, value, site, state)) : value;
    }

    /// <summary>Notes what an entry point returns that must not be part of a state.</summary>
    public void NoteEscapes(Value returned, FlowState state)
    {
        if (!run.Context.Entries.IsReducer((IMethodSymbol)run.Member))
            return;
        var reached = state.Reach(returned);
        var strays = StrayObjects.Among(reached, state, run);
        foreach (var node in reached)
        {
            if (state.TaintOf(node) is { Root: null, IsEmpty: false } order)
            {
                // Of a set behind an interface, nobody may ever see an order. A list that was made of one shows it.
                output.Report(
                    EffectCategory.UnorderedEnumeration, order.Api, order.Site, order.Rest, order.Advice, isDoubtful: !order.IsKept,
                    target: order.Name);
            }

            if (node.Kind != NodeKind.Fresh)
                continue;
            foreach (var (member, value) in state.MembersOf(node))
            {
                var declared = member is null ? FlowTypes.ElementTypeOf(node.Type)
                    : member is IParameterSymbol ? null : FlowTypes.TypeOf(member);
                if (member is null && declared is INamedTypeSymbol { Name: "KeyValuePair", TypeArguments: [_, var entry] }
                    && (run.Collections.Find(entry) is not null
                        || (Hides(entry) && value.Nodes.Any(held => ActionCollections.IsWritable(held.Type)))))
                    declared = entry;
                // A member that says itself that it can be changed is told once, where it is declared.
                if (declared is { TypeKind: TypeKind.Interface } && member is not null && MutableTypes.IsMutable(declared)
                    && StateTypes.For(run.Context.Compilation).Exposes(member))
                    continue;
                var isKept = declared is { TypeKind: TypeKind.Interface } && member is not null
                    && run.Context.Statics.IsKeptInside(member, run.Cancellation);
                var stored = member is not null && _storedAt.TryGetValue((node, Slots.KeyOf(member)), out var site) ? site : null;
                if (declared is not null && (stored is not null || !IsStoredByOtherReducer(node, value)))
                    NoteEscape(declared, value, isKept, stored, PlaceIn(member), strays.Contains(node));
                if (declared is not null && !node.IsFolded && (stored ?? node.Site) is { } place)
                    NoteKeptPart(declared, member, value, place);
            }
        }
    }

    /// <summary>Reports a part of an action that is stored under its own type, and is or holds a mutable collection.</summary>
    private void NoteKeptPart(ITypeSymbol declared, ISymbol? member, Value value, SyntaxNode site)
    {
        if (value.Nodes.Any(static node => node.IsFolded || node.IsAlias)
            || run.Collections.Find(declared) is not (INamedTypeSymbol held, var holder)
            || !value.Nodes.Any(node => LeadsFromActionTo(node, held)))
            return;
        // SCUT4002 reports a mutable type where this project declares the member.
        if (MutableTypes.IsMutable(held) && ((holder ?? member) is not { } owner || run.Bodies.IsOurs(owner.ContainingType)))
            return;
        output.Report(EffectCategory.EscapingMutable, held, site, advice: "store an immutable copy",
            target: $"'{MemberNames.Of(held)}' in {PlaceIn(holder ?? member)}");
    }

    private bool LeadsFromActionTo(Node node, ITypeSymbol collection) =>
        node.Path is { Root: IParameterSymbol { Type: var action } } path
        && ActionCollections.IsAction(action) && run.Collections.Find(action) is not null
        && run.Context.Reach.From([FlowTypes.TypeOf(path.Member ?? path.Root) ?? action], isEmpty: false)
            .Contains(collection, SymbolEqualityComparer.Default);

    /// <summary>Whether another reducer has made both an object and the value in it. That reducer reports the value itself.</summary>
    private bool IsStoredByOtherReducer(Node holder, Value value) =>
        holder.Site is InvocationExpressionSyntax call
        && value.Callbacks.IsEmpty
        && value.Nodes.Any(static held => held.Kind == NodeKind.Fresh)
        && value.Nodes.All(held => held.Kind != NodeKind.Fresh || held.Site == call)
        && run.Bodies.ModelOf(call.SyntaxTree).GetSymbolInfo(call, run.Cancellation).Symbol is IMethodSymbol called
        && !SymbolEqualityComparer.Default.Equals(called, run.Member)
        && run.Bodies.HasSource(called)
        && run.Context.Entries.IsReducer(called);

    private static string PlaceIn(ISymbol? member) => member is { ContainingType: { IsTupleType: false, IsAnonymousType: false } type }
        ? $"'{type.Name}.{member.Name}'" : "the state";

    // What the type does not say, a cast brings back.
    private static bool Hides(ITypeSymbol declared) => declared.TypeKind is TypeKind.Interface or TypeKind.Dynamic
        || declared.SpecialType == SpecialType.System_Object || (declared.IsAbstract && declared.TypeKind == TypeKind.Class);

    /// <summary>
    /// Whether a member of the declared type cannot hold the object. Deep members are not told apart, so an object can seem to be in the
    /// member beside its own.
    /// </summary>
    private bool IsMisplaced(Node node, ITypeSymbol declared) =>
        node is { IsFolded: false, HasOtherTypes: false, IsAlias: false, Type: { TypeKind: not TypeKind.Interface } type }
        && Hides(declared) && IsClosed(declared) && IsClosed(type) && !run.Context.Compilation.HasImplicitConversion(type, declared);

    private static bool IsClosed(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => IsClosed(array.ElementType),
        INamedTypeSymbol named => named.TypeArguments.All(IsClosed) && (named.ContainingType is not { } outer || IsClosed(outer)),
        _ => false,
    };

    /// <param name="declared">The type of the member or element.</param>
    /// <param name="value">What it holds.</param>
    /// <param name="isKept">Whether nobody gets to that through the member.</param>
    /// <param name="stored">Where it was put there.</param>
    /// <param name="place">The member, as a message names it.</param>
    /// <param name="isStray">Whether the object with that member is one of the <see cref="StrayObjects"/>.</param>
    private void NoteEscape(ITypeSymbol declared, Value value, bool isKept, SyntaxNode? stored, string place, bool isStray)
    {
        foreach (var callback in value.Callbacks)
        {
            output.Report(EffectCategory.EscapingLazy, declared, stored ?? callback.Code.Syntax,
                advice: "call it first, and store the result",
                target: NameOf(declared));
        }

        foreach (var node in value.Nodes)
        {
            if (node is not { Kind: NodeKind.Fresh, Site: { } made, Type: { } type } || IsMisplaced(node, declared))
                continue;
            if (node.IsLazy || type is INamedTypeSymbol { Name: "Lazy" or "Task" or "ValueTask" or "IEnumerator", Arity: 1 })
            {
                var advice = type is INamedTypeSymbol { Name: "Lazy" or "Task" or "ValueTask" } ? "store its result" : "";
                output.Report(
                    EffectCategory.EscapingLazy, type, stored ?? made, advice: advice, isDoubtful: node.IsFolded, target: NameOf(type),
                    madeInHelper: node.MadeInHelper);
            }
            else if ((run.Types.IsMutable(type) || ActionCollections.IsWritable(type)) && (!isKept || node.IsAlias)
                // A member of a mutable type of its own is a matter of the state's type.
                && (Hides(declared) || (FlowTypes.IsReadOnlyView(declared) && node.IsAlias)))
            {
                output.Report(EffectCategory.EscapingMutable, type, stored ?? made,
                    advice: run.Bodies.IsOurs(type) ? "make its members init-only"
                        : MutableTypes.FindIn(type) is var (_, instead) ? $"use {instead}" : "", isDoubtful: node.IsFolded || isStray,
                    target: NameOf(type), madeInHelper: node.MadeInHelper);
            }
        }

        string NameOf(ITypeSymbol type) => $"'{MemberNames.Of(type)}' in {place}";
    }
}
