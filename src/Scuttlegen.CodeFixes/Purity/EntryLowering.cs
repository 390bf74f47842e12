using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Rewrites lookups in a dictionary, so that the value has a known key when it is changed.</summary>
internal sealed class EntryLowering(CopyScope scope)
{
    public Lowered? Lower(StatementSyntax statement) => LowerSearch(statement) ?? LowerGetOrAdd(statement);

    // `map.First(test).Value` becomes `var key = map.First(test).Key;` and `map[key]`.
    private Lowered? LowerSearch(StatementSyntax statement)
    {
        foreach (var access in Lowered.HeadsOf(statement).OfType<MemberAccessExpressionSyntax>())
        {
            if (SearchedMap(access) is not { } map)
                continue;
            var key = scope.NewName(access, "key");
            return new([statement], [$"var {key} = {access.Expression}.Key;", Lowered.TextWith(statement, access, $"{map}[{key}]")]);
        }

        return null;
    }

    private ExpressionSyntax? SearchedMap(MemberAccessExpressionSyntax access)
    {
        if (scope.OperationOf(access) is not IPropertyReferenceOperation { Property.Name: "Value", Instance: IInvocationOperation search })
            return null;
        if (search.TargetMethod.Name is not ("First" or "Single" or "Last" or "MinBy" or "MaxBy"))
            return null;

        var source = PlaceReader.ReceiverOf(search);
        while (source is IInvocationOperation query && PlaceReader.KeepsEqualElementsInOrder(query.TargetMethod))
            source = PlaceReader.ReceiverOf(query);
        return IsMap(source) && PlaceReader.IsRepeatable(search) ? ((ExpressionSyntax)source!.Syntax).Operand() : null;
    }

    // In `var cart = map.GetValueOrDefault(key) ?? new(); cart.Total++; map[key] = cart;` a new cart is stored before it is changed.
    private Lowered? LowerGetOrAdd(StatementSyntax statement)
    {
        if (Lowered.VariableOf(statement) is not { Initializer.Value: BinaryExpressionSyntax { OperatorToken.Text: "??" } value } variable)
            return null;
        if (value.Right is not (BaseObjectCreationExpressionSyntax or CollectionExpressionSyntax))
            return null;
        if (scope.OperationOf(value.Left) is not IInvocationOperation { TargetMethod.Name: "GetValueOrDefault", Arguments.Length: 2 } call)
            return null;

        var local = (ILocalSymbol)scope.Model.GetDeclaredSymbol(variable, scope.Plan.Cancellation)!;
        var map = PlaceReader.ReceiverOf(call)!;
        var key = call.Arguments[1].Value;
        if (!IsMap(map) || !Sharing.Same(local.Type, call.Type) || !StaysSameEntry(map, key, local))
            return null;

        var name = variable.Identifier.Text;
        var following = Lowered.StatementsAfter(statement);
        var store = SyntaxFactory.ParseStatement($"{map.Syntax}[{key.Syntax}] = {name};");
        var index = following.FindIndex(next => next.IsEquivalentTo(store, topLevel: false));
        var between = following.Take(index).ToList();
        if (index < 0 || TryBlocks.Surround(statement) || between.Exists(next => NoticesEarlierStore(next, map.Type!)))
            return null;

        var mayHoldNull = CollectionTypes.ArgumentsOf(map.Type!)[1].NullableAnnotation != NullableAnnotation.NotAnnotated;
        var orNull = mayHoldNull ? $" || {name} is null" : "";
        List<string> lines =
        [
            $"if (!{map.Syntax}.TryGetValue({key.Syntax}, out var {name}){orNull})",
            "{",
            $"{name} = {value.Right};{statement.GetTrailingTrivia()}".Trim(),
            Lowered.TextOf(following[index]),
            "}",
            .. between.Select(Lowered.TextOf),
        ];
        return new([statement, .. between, following[index]], lines);
    }

    private bool StaysSameEntry(IOperation map, IOperation key, ILocalSymbol local) =>
        map.Syntax.DescendantNodesAndSelf().All(static part => part is NameSyntax or MemberAccessExpressionSyntax or ThisExpressionSyntax)
        && new PlaceReader(scope, key.Syntax, local).IsConstant(key)
        && !scope.UsesOf(local).Any(Sharing.IsAssigned);

    private bool NoticesEarlierStore(StatementSyntax statement, ITypeSymbol map) =>
        scope.OperationOf(statement).DescendantsAndSelf().Any(part => part switch
        {
            IReturnOperation or IBranchOperation => !part.IsImplicit,

            // A view such as map.Keys, a query or a delegate may read the dictionary.
            ILocalReferenceOperation { Local.Type: var type } when IsView(type) => true,
            _ => Sharing.Reaches(part.Type, map),
        });

    private static bool IsView(ITypeSymbol type) =>
        type is { TypeKind: TypeKind.Interface or TypeKind.Delegate } or { Name: "KeyCollection" or "ValueCollection" };

    private static bool IsMap(IOperation? value) => CollectionCalls.ShapeOf(value?.Type) == CollectionShape.Map;
}
