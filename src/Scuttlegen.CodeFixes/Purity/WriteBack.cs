using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes a changed copy back along its whole path, and updates the other variables that would have seen the change.</summary>
internal sealed class WriteBack(CopyScope scope, ExpressionSyntax node)
{
    private Aliases Aliases => scope.Aliases;

    public void Apply(Change change)
    {
        scope.HasChanges = true;
        scope.Changes.Add(node);
        var variable = change.Target.Variable;
        if (IsWorkingCopy(change))
            scope.Aliases = Aliases.With(variable, Origin.Unshared);

        var chain = Aliases.ChainOf(variable).ToList();
        var writes = change.Writes.Select(write => write.Below(Aliases.PathOf(variable))).ToList();
        CheckRoot(chain.Last(), writes, change.IsDroppedResult);
        if (change.Value != change.Target.Text)
            scope.Emit((change.Condition is null ? "" : $"if ({change.Condition}) ") + Assignment(change.Target, change.Value));
        foreach (var link in chain.Take(chain.Count - 1))
            scope.Emit(Assignment(Aliases[link].Home!, CopyScope.NameOf(link)));
        foreach (var other in Aliases.Variables.Except(chain, SymbolEqualityComparer.Default))
            Update(other, chain.Last(), writes, change);
        if (change.Stored is var (value, home))
            new AliasReader(scope).Store(value, home, node);
    }

    // After `var list = state.Items; list.Add(1);` the author may store the list, perhaps in another member.
    private bool IsWorkingCopy(Change change) =>
        change is { IsDroppedResult: true, Target: { Parent: null, Variable: ILocalSymbol local } }
        && (Sharing.IsScalar(local.Type) || scope.UsesAfter(local, node).Any(static use =>
            use.Parent is AssignmentExpressionSyntax or ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax }));

    private string Assignment(Place place, string value)
    {
        if (place.Parent is not { } owner)
            return $"{place.Text} = {value};";
        if (place.Member is not null)
            scope.CopiedMembers.Add(place.Member);
        if (IsChangedInPlace(owner))
            return $"{place.Text} = {value};";

        scope.Require(!scope.Plan.IsHeldTwice(owner.Type));

        // `from with` would begin a query.
        var original = owner.Text == "from" ? "@from" : owner.Operand;
        return Assignment(owner, place.Member is null
            ? new CollectionCopy(scope, node, owner).WithElement(place, value)
            : $"{original} with {{ {CopyScope.NameOf(place.Member)} = {value} }}");
    }

    private bool IsChangedInPlace(Place owner) => owner switch
    {
        { Parent: not null } => false,
        { Variable: IMethodSymbol method } => method.MethodKind == MethodKind.Constructor,
        _ => Aliases[owner.Variable].IsNew && MutableTypes.IsMutable(owner.Type),
    };

    private void CheckRoot(ISymbol root, List<Write> writes, bool isDroppedResult)
    {
        if (root is IMethodSymbol { MethodKind: MethodKind.Constructor })
            return;
        if (root is ILocalSymbol || scope.IsReducer)
        {
            // Otherwise the change would end in a variable that nothing reads.
            var isReturned = scope.Method.ReturnsVoid && root is IParameterSymbol { Ordinal: 0 };
            scope.Require(isReturned || scope.UsesAfter(root, node).Any(use => !isDroppedResult || !BeginsStatement(use)));
            var isShared = writes.Exists(write => MayShare(root, write));
            scope.Require(!isShared || scope.IsReducer || scope.Plan.IsState(scope.Method.ReturnType));
        }

        if (root is ILocalSymbol)
            return;
        if (scope.IsReducer && root is IParameterSymbol { Ordinal: > 0 })
            return;
        scope.ChangedInputs.Add(root);
        scope.Require(scope.ChangedInputs.Count == 1);
        scope.ChangedInput ??= root;
        scope.InputWrites.UnionWith(writes);
    }

    private static bool BeginsStatement(SyntaxNode use) =>
        use.FirstAncestorOrSelf<StatementSyntax>() is ExpressionStatementSyntax statement && statement.SpanStart == use.SpanStart;

    private bool MayShare(ISymbol root, Write write)
    {
        var isOwnObject = Aliases[root].IsNew && write.Path.Length == 0;
        return !isOwnObject && Aliases[root].MayShare(write.Type);
    }

    private void Update(ISymbol other, ISymbol root, List<Write> writes, Change change)
    {
        var otherRoot = Aliases.RootOf(other);
        if (!Sharing.Same(otherRoot, root))
        {
            var shared = writes.Where(write => MayShare(root, write) && MayHold(other, write));
            scope.Require(!shared.Any(write => IsObserved(other, write) || IsSeenByCaller(other, root)));
            return;
        }

        var home = Aliases[other].Home!;
        var path = Aliases.PathOf(other);
        if (writes.Exists(write => write.Displaces(path)))
        {
            scope.Require(!writes.Exists(write => write.IsInside(path) && IsObserved(other, write)));
            var isRemoved = change.Removed == home.Text || (change.Removed == other.Name && home.Parent?.Text == change.Target.Text);
            scope.Aliases = Aliases.With(other, isRemoved ? Origin.Unshared : Origin.Unknown(other));
        }
        else if (writes.Exists(write => write.IsInside(path) && IsObserved(other, write)))
        {
            if (ElementLoop.IsPair(other))
                scope.Use(home.Text);
            else
                scope.Emit($"{GuardOf(home, other)}{CopyScope.NameOf(other)} = {home.Text};");
        }
    }

    private bool MayHold(ISymbol variable, Write write)
    {
        var type = Sharing.TypeOf(variable);
        var element = CollectionCalls.ShapeOf(type) == CollectionShape.None ? type : CollectionTypes.ArgumentsOf(type).Last();

        // A card's list of tags is not the board's log, though both have the same type.
        var hasOwnCollections = scope.Plan.IsState(element) && !Sharing.Reaches(write.Type, element);
        if (write.Owner is not null && hasOwnCollections && !Sharing.Reaches(type, write.Owner))
            return false;
        var isOtherObject = Aliases[variable].IsNew && Sharing.Same(type, write.Type);
        return !isOtherObject && Sharing.Reaches(type, write.Type) && Aliases[Aliases.RootOf(variable)].MayShare(write.Type);
    }

    private bool IsSeenByCaller(ISymbol variable, ISymbol root) => !scope.IsReducer && root is ILocalSymbol && variable is not ILocalSymbol;

    // A variable is also needed to write back the aliases below it.
    private bool IsObserved(ISymbol variable, Write write)
    {
        if (variable is IMethodSymbol)
            return true;
        if (!scope.Model.LookupSymbols(node.SpanStart, name: variable.Name).Contains(variable, SymbolEqualityComparer.Default))
            return false;
        return scope.UsesAfter(variable, node).Any(use => Sharing.Observes(use, write, scope))
            || Aliases.Variables.Any(below => Sharing.Same(Aliases[below].Home?.Variable, variable) && IsObserved(below, write));
    }

    private static string GuardOf(Place home, ISymbol variable) => home switch
    {
        { MayBeMissing: false } => "",
        { IsFoundByValue: true } => $"if ({CopyScope.NameOf(variable)} is not null) ",
        _ when CollectionCalls.ShapeOf(home.Parent!.Type) == CollectionShape.Map => $"if ({home.Parent.Text}.ContainsKey({home.Key})) ",
        _ => $"if ({home.Key} >= 0) ",
    };
}
