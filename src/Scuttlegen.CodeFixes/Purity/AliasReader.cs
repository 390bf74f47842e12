using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Follows the objects that variables are given, and notes where a variable's object is stored.</summary>
internal sealed class AliasReader(CopyScope scope)
{
    public void Read(SyntaxNode node)
    {
        switch (node)
        {
            case VariableDeclaratorSyntax { Initializer.Value: var value }:
                Bind(DeclaredBy(node), value);
                break;
            case SingleVariableDesignationSyntax designation:
                ReadDesignation(designation);
                break;
            case AssignmentExpressionSyntax { Left: IdentifierNameSyntax name } assignment when VariableOf(name) is { } variable:
                Reassign(variable, assignment.IsKind(SyntaxKind.SimpleAssignmentExpression) ? assignment.Right : null);
                break;
            case IdentifierNameSyntax { Parent: ArgumentSyntax } name when Sharing.IsAssigned(name) && VariableOf(name) is { } variable:
                Reassign(variable, null);
                break;
            case IdentifierNameSyntax name when VariableOf(name) is { } list && MayMoveElements(list, name):
                Detach(list, null);
                break;
        }

        if (node is ExpressionSyntax kept && MayBeKept(kept))
            Share(kept);
    }

    /// <summary>After <c>state.Players.Add(player)</c>, changes of the player must be written to the list.</summary>
    public void Store(ExpressionSyntax value, Place home, ExpressionSyntax change)
    {
        var name = value is AssignmentExpressionSyntax assignment ? assignment.Left : value;
        if (VariableOf(name) is not ILocalSymbol { Type.IsValueType: false } local)
            return;
        var isFree = scope.Aliases[local].Home is null && !Sharing.Same(scope.Aliases.RootOf(home.Variable), local);
        Set(local, isFree ? Pin(home, local, change) : null);
    }

    // The keys on the path must still be right in later statements.
    private Place? Pin(Place home, ILocalSymbol local, ExpressionSyntax change)
    {
        var places = new PlaceReader(scope, change, local);
        bool IsConstant(string? key) => key is null || change.DescendantNodes().OfType<ExpressionSyntax>()
            .Any(part => part.ToString() == key && places.IsConstant(scope.OperationOf(part)));

        for (var owner = home.Parent; owner is not null; owner = owner.Parent)
        {
            if (!IsConstant(owner.Key))
                return null;
        }

        if (IsConstant(home.Key))
            return home;
        if (!scope.Searches.TryGetValue(local, out var searched) || searched.Parent!.Text != home.Parent!.Text)
            return places.Keep(home.Parent!, home.Key!);

        // The search found nothing, and the code adds the element.
        if (scope.UsedNames.Contains(searched.Key!))
            scope.Emit($"{searched.Key} = {home.Key};");
        return searched;
    }

    private void ReadDesignation(SingleVariableDesignationSyntax designation)
    {
        var variable = DeclaredBy(designation);
        var outer = designation.Parent!.Ancestors().First(static node => node is not UnaryPatternSyntax);
        if (outer is IsPatternExpressionSyntax test && Sharing.Same(scope.TypeOf(test.Expression), Sharing.TypeOf(variable)))
        {
            Bind(variable, test.Expression);
            return;
        }

        var call = scope.OperationOf(outer)?.Parent as IInvocationOperation;
        if (call is not null && CollectionCalls.Changes(call.TargetMethod))
        {
            scope.Aliases = scope.Aliases.With(variable, Origin.Unshared);
            return;
        }

        var entry = call is { TargetMethod.Name: "TryGetValue" }
            ? new PlaceReader(scope, call.Syntax, variable).Element(call.Instance, call.Arguments[0].Value)
            : null;
        Set(variable, entry is null ? null : entry with { MayBeMissing = true });
    }

    private void Reassign(ISymbol variable, ExpressionSyntax? value)
    {
        var copy = value is WithExpressionSyntax with && Sharing.Same(scope.SymbolOf(with.Expression), variable) ? with : null;
        Detach(variable, copy);
        if (variable is IParameterSymbol)
            scope.Require(scope.IsReducer || !Sharing.Same(scope.ChangedInput, variable));
        if (value is null || variable is IParameterSymbol)
            Set(variable, null);
        else if (copy is null || scope.Aliases[variable].Home is not null)
            Bind(variable, value);
    }

    private void Bind(ISymbol variable, ExpressionSyntax value)
    {
        if (Sharing.IsScalar(Sharing.TypeOf(variable)))
            return;
        var operation = scope.OperationOf(value);
        var source = operation is ISimpleAssignmentOperation stored ? stored.Target : operation;
        if (new PlaceReader(scope, value, variable).Read(source) is { } home && !Sharing.Same(home.Variable, variable))
        {
            Set(variable, home);
            return;
        }

        var isNew = value is BaseObjectCreationExpressionSyntax or CollectionExpressionSyntax or WithExpressionSyntax
            || operation is IConversionOperation { Operand: IInvocationOperation { TargetMethod.Name: "Clone" }, Type: IArrayTypeSymbol }
            || operation is IInvocationOperation { TargetMethod.Name: "ToList" or "ToArray" or "ToDictionary" or "ToHashSet" };
        ImmutableArray<ITypeSymbol> shared = [.. Sharing.SourcesOf(operation)];
        scope.Aliases = scope.Aliases.With(variable, new Origin(null, shared, isNew || shared.IsEmpty));
    }

    private void Set(ISymbol variable, Place? home)
    {
        var type = Sharing.TypeOf(variable);
        if (Sharing.IsScalar(type))
            return;
        var isAlias = home is not null && (type.IsReferenceType || KnownCollections.IsImmutable(type));
        scope.Aliases = scope.Aliases.With(variable, isAlias ? new Origin(home, []) : Origin.Unknown(variable));
        if (home is { MayBeMissing: true } && scope.IsNewName(home.Key!))
            scope.Searches[variable] = home;
    }

    // As in `all.Add(player)`: both variables may lead to the player afterwards.
    private void Share(ExpressionSyntax value)
    {
        var sources = Sharing.SourcesOf(scope.OperationOf(value)).ToList();
        var names = value.FirstAncestorOrSelf<StatementSyntax>()?.DescendantNodes(static node => node is not BlockSyntax) ?? [];
        foreach (var variable in names.Select(VariableOf).OfType<ILocalSymbol>())
        {
            if (scope.Aliases[variable] is not { Home: null } origin)
                continue;
            var isNew = origin.IsNew && !Sharing.Same(variable, VariableOf(value));
            var shared = origin.Shared.AddRange(sources.Where(source => Sharing.Reaches(variable.Type, source)));
            scope.Aliases = scope.Aliases.With(variable, new Origin(null, shared, isNew));
        }
    }

    /// <summary>Forgets the homes below a variable, except those that a <c>with</c> expression leaves alone.</summary>
    private void Detach(ISymbol variable, WithExpressionSyntax? copy)
    {
        foreach (var below in scope.Aliases.Variables)
        {
            if (scope.Aliases[below].Home is not { } home || !Sharing.Same(home.Variable, variable))
                continue;
            if (copy is null || home.Parent is null || Sharing.MembersSetBy(copy).Contains(home.Path.Split('/')[0]))
                Set(below, null);
        }
    }

    // A list outside the state is still changed in place.
    private bool MayMoveElements(ISymbol list, IdentifierNameSyntax use) => scope.Aliases[list].Home is null
        && MutableTypes.IsMutable(Sharing.TypeOf(list))
        && !CollectionCalls.IsRead(use, scope.Model, scope.Plan.Cancellation);

    private bool MayBeKept(ExpressionSyntax name) => name.Parent switch
    {
        _ when scope.Model.GetTypeInfo(name, scope.Plan.Cancellation).ConvertedType is { Name: "IEnumerable" } => false,
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } =>
            scope.SymbolOf(call) is { Name: "Add" or "TryAdd" or "Insert" or "Push" or "Enqueue" or "SetItem" },
        AssignmentExpressionSyntax assignment => assignment.Right == name,
        _ => name.Parent is ArgumentSyntax or InitializerExpressionSyntax or ExpressionElementSyntax,
    };

    private ISymbol? VariableOf(SyntaxNode name)
    {
        var symbol = name is IdentifierNameSyntax ? scope.SymbolOf(name) : null;
        return symbol is ILocalSymbol or IParameterSymbol && !Sharing.IsScalar(Sharing.TypeOf(symbol)) ? symbol : null;
    }

    private ISymbol DeclaredBy(SyntaxNode node) => scope.Model.GetDeclaredSymbol(node, scope.Plan.Cancellation)!;
}
