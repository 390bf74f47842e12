using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>A <c>foreach</c> over a list or dictionary. To write its elements back, it must run over indexes or keys.</summary>
/// <param name="Variable">The loop's variable.</param>
/// <param name="Home">The place of the current element.</param>
/// <param name="Filter">The condition of a <c>Where</c>, in terms of the variable.</param>
internal sealed record ElementLoop(ISymbol Variable, Place Home, string? Filter)
{
    /// <summary>The loop's query, rewritten to give indexes or keys.</summary>
    public string? Query { get; private init; }

    public string Header => Query is not null || IsOverMap
        ? $"foreach (var {Home.Key} in {Query ?? AllKeys})"
        : $"for (var {Home.Key} = 0; {Home.Key} < {Home.Parent!.Count}; {Home.Key}++)";

    private bool TakesAll => Filter is null && Query is null;

    private bool IsOverMap => CollectionCalls.ShapeOf(Home.Parent!.Type) == CollectionShape.Map;

    private string AllKeys => IsOverMap ? $"{Home.Parent!.Text}.Keys" : $"Enumerable.Range(0, {Home.Parent!.Count})";

    public IEnumerable<string> FirstLines()
    {
        if (!IsPair(Variable))
            yield return $"var {CopyScope.NameOf(Variable)} = {Home.Text};";
        if (Filter is not null)
            yield return $"if ({Negated(Filter)}) continue;";
    }

    /// <summary>Whether this is the variable of <c>foreach (var pair in map)</c>. Its home is the place of <c>pair.Value</c>.</summary>
    public static bool IsPair(ISymbol? variable) => variable is ILocalSymbol { IsForEach: true, Type.Name: "KeyValuePair" };

    /// <summary>In a loop that now runs over keys, <c>pair.Value</c> becomes <c>map[key]</c>.</summary>
    public static void ReplacePair(IdentifierNameSyntax name, CopyScope scope)
    {
        var variable = scope.SymbolOf(name);
        if (!IsPair(variable) || scope.Aliases[variable!].Home is not { } home)
            return;
        if (scope.UsedNames.Contains(home.Key!))
            ReplacePart(name, home, scope);
    }

    public static ElementLoop? Of(CommonForEachStatementSyntax loop, CopyScope scope)
    {
        var cancellation = scope.Plan.Cancellation;
        if (loop is ForEachStatementSyntax each)
            return Of(each, scope.Model.GetDeclaredSymbol(each, cancellation)!, scope);

        // foreach (var (key, value) in map)
        var declared = (((ForEachVariableStatementSyntax)loop).Variable as DeclarationExpressionSyntax)?.Designation;
        if (declared is not ParenthesizedVariableDesignationSyntax { Variables: [var key, SingleVariableDesignationSyntax value] })
            return null;
        var variable = scope.Model.GetDeclaredSymbol(value, cancellation)!;
        var map = new PlaceReader(scope, loop.Expression, variable).Read(scope.OperationOf(loop.Expression));
        if (CollectionCalls.ShapeOf(map?.Type) != CollectionShape.Map || Sharing.TypeOf(variable).IsValueType)
            return null;
        return new(variable, map!.At(key is DiscardDesignationSyntax ? scope.NewName(loop, "key") : key.ToString()), null);
    }

    /// <summary>The loop of <c>list.ForEach(item => …)</c>.</summary>
    public static ElementLoop? Of(InvocationExpressionSyntax call, CopyScope scope)
    {
        if (call.Expression is not MemberAccessExpressionSyntax { Name.Identifier.Text: "ForEach" } access)
            return null;
        if (call.ArgumentList.Arguments is not [{ Expression: SimpleLambdaExpressionSyntax lambda }])
            return null;
        if (lambda.DescendantNodes().OfType<ReturnStatementSyntax>().Any())
            return null;
        return Over(access.Expression, scope.Model.GetDeclaredSymbol(lambda.Parameter, scope.Plan.Cancellation)!, scope);
    }

    // var winners = state.Players.Where(…).ToList(); foreach (var winner in winners) …
    private static ElementLoop? Of(ForEachStatementSyntax loop, ISymbol variable, CopyScope scope)
    {
        var previous = loop.Parent!.ChildNodes().TakeWhile(other => other != loop).LastOrDefault() as LocalDeclarationStatementSyntax;
        var query = previous?.Declaration.Variables.Last();
        var isQuery = query is { Initializer.Value: InvocationExpressionSyntax } && query.Identifier.Text == loop.Expression.ToString();
        if (!isQuery || Over(query!.Initializer!.Value, variable, scope) is not { } filtered || filtered.TakesAll)
            return Over(loop.Expression, variable, scope);
        scope.InlinedUses.Add(loop.Expression);
        return filtered;
    }

    private static ElementLoop? Over(ExpressionSyntax elements, ISymbol variable, CopyScope scope)
    {
        var source = scope.OperationOf(elements);
        var steps = new List<IInvocationOperation>();
        while (source is IInvocationOperation step && KeepsElements(step.TargetMethod))
        {
            steps.Insert(0, step);
            source = PlaceReader.ReceiverOf(step);
        }

        var map = IsPair(variable) ? source : PlaceReader.MapOfValues(source);
        if (new PlaceReader(scope, elements, variable).Read(map ?? source) is not { } collection)
            return null;
        if (CollectionCalls.ShapeOf(collection.Type) != (map is null ? CollectionShape.List : CollectionShape.Map))
            return null;
        var home = collection.At(scope.NewName(elements, variable.Name + (map is null ? "Index" : "Key"), "loop"));
        var holdsElement = IsPair(variable) || Sharing.Same(home.Type, Sharing.TypeOf(variable));
        if (!home.Type.IsReferenceType || !holdsElement)
            return null;
        return new ElementLoop(variable, home, null).WithSteps(steps, scope);
    }

    private static bool KeepsElements(IMethodSymbol step) => step.DeclaringSyntaxReferences.IsEmpty
        && (PlaceReader.KeepsEqualElementsInOrder(step) || step.Name is "Take" or "Skip" or "TakeLast" or "ToList" or "ToArray");

    private ElementLoop? WithSteps(List<IInvocationOperation> steps, CopyScope scope)
    {
        var queries = steps.FindAll(static step => step.TargetMethod.Name is not ("ToList" or "ToArray"));
        if (queries.Count == 0)
            return this;
        if (queries is [{ TargetMethod.Name: "Where", Arguments: [_, var test] }]
            && FilterOf(test.Value.Syntax, isSnapshot: steps.Count > 1, scope) is { } filter)
        {
            return this with { Filter = filter };
        }

        var calls = steps.ConvertAll(step => CallForKeys(step, scope));
        return calls.Contains(null) ? null : this with { Query = AllKeys + string.Concat(calls) };
    }

    // OrderBy(player => player.Score) becomes OrderBy(index => state.Players[index].Score).
    private string? CallForKeys(IInvocationOperation step, CopyScope scope)
    {
        if (!step.Arguments.Skip(1).All(PlaceReader.IsRepeatable))
            return null;
        var arguments = step.Arguments.Skip(1).Select(argument => scope.TextOf(argument.Value.Syntax)).ToList();
        if (PlaceReader.KeepsEqualElementsInOrder(step.TargetMethod))
        {
            if (step.Arguments[1].Value.Syntax is not SimpleLambdaExpressionSyntax lambda)
                return null;
            arguments[0] = $"{Home.Key} => {BodyOf(lambda, Home.Text, scope)}";
        }

        return $".{step.TargetMethod.Name}({string.Join(", ", arguments)})";
    }

    private static void ReplacePart(SyntaxNode pair, Place home, CopyScope scope)
    {
        if (pair.Parent is MemberAccessExpressionSyntax { Name.Identifier.Text: "Key" or "Value" } part)
            scope.Replace(part, part.Name.Identifier.Text == "Key" ? home.Key! : home.Text);
    }

    private string? FilterOf(SyntaxNode test, bool isSnapshot, CopyScope scope)
    {
        if (test is not SimpleLambdaExpressionSyntax { ExpressionBody: { } condition } lambda)
            return null;

        // ToList tested all elements before the body ran. So the test must not depend on what the body changes elsewhere.
        var parameter = scope.Model.GetDeclaredSymbol(lambda.Parameter, scope.Plan.Cancellation)!;
        var places = new PlaceReader(scope, test, Variable);
        var inputs = scope.OperationOf(condition)!.DescendantsAndSelf()
            .Where(static part => part is ILocalReferenceOperation or IParameterReferenceOperation or IInstanceReferenceOperation)
            .Where(part => part.Syntax.ToString() != parameter.Name)
            .Select(static part => part.Parent as IMemberReferenceOperation ?? part);
        if (isSnapshot && !inputs.All(input => places.IsConstant(input)))
            return null;
        return BodyOf(lambda, CopyScope.NameOf(Variable), scope);
    }

    private string BodyOf(SimpleLambdaExpressionSyntax lambda, string element, CopyScope scope)
    {
        var uses = scope.UsesOf(scope.Model.GetDeclaredSymbol(lambda.Parameter, scope.Plan.Cancellation)!).ToList();
        if (IsPair(Variable))
            uses.ForEach(use => ReplacePart(use, Home, scope));
        else
            uses.ForEach(use => scope.Replace(use, element));
        var text = scope.TextOf(lambda.Body);
        uses.ForEach(use => scope.Replacements.Remove(use.Parent!));
        uses.ForEach(use => scope.Replacements.Remove(use));
        return text;
    }

    private static string Negated(string condition) => Microsoft.CodeAnalysis.CSharp.SyntaxFactory.ParseExpression(condition) switch
    {
        PrefixUnaryExpressionSyntax { OperatorToken.Text: "!" } not => not.Operand.ToString(),
        BinaryExpressionSyntax { OperatorToken.Text: "==" } equal => $"{equal.Left} != {equal.Right}",
        BinaryExpressionSyntax { OperatorToken.Text: "!=" } unequal => $"{unequal.Left} == {unequal.Right}",
        var other => $"!{other.Operand()}",
    };
}
