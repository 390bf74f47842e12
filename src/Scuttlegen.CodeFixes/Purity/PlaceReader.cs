using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds the place that an expression reads. Indexes that could change, or that need a search, get a local.</summary>
/// <param name="scope">The method.</param>
/// <param name="site">The node whose statement evaluates the expression.</param>
/// <param name="alias">The local that keeps the object, if the place must stay valid after the statement.</param>
internal sealed class PlaceReader(CopyScope scope, SyntaxNode site, ISymbol? alias = null)
{
    private int _keys;

    public Place? Read(IOperation? value, Inlining? inlining = null) => Find(value, inlining) switch
    {
        { Key: null } place when value!.Syntax.Parent is PostfixUnaryExpressionSyntax { OperatorToken.Text: "!" } =>
            place with { IsForgiven = true },
        var place => place,
    };

    private Place? Find(IOperation? value, Inlining? inlining) => value switch
    {
        IConversionOperation { IsImplicit: true, OperatorMethod: null } conversion => Read(conversion.Operand, inlining),
        ICoalesceOperation { WhenNull.Syntax: ThrowExpressionSyntax } found => Read(found.Value, inlining),
        ILocalReferenceOperation { Local.IsRef: false } local => scope.PlaceOf(local.Local),
        IParameterReferenceOperation input when inlining is not null => Read(inlining.ArgumentFor(input.Parameter), inlining.Outer),
        IParameterReferenceOperation input => scope.PlaceOf(input.Parameter),
        IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance } =>
            inlining is null ? scope.This : inlining.This,
        IArrayElementReferenceOperation { Indices: [var index] } element => Element(element.ArrayReference, index, inlining),
        IArrayElementReferenceOperation cell when alias is null && cell.Indices.All(IsRepeatable) =>
            Read(cell.ArrayReference, inlining)?.At(string.Join(", ", cell.Indices.Select(index => scope.TextOf(index.Syntax, inlining)))),
        IPropertyReferenceOperation { Property.Name: "Value", Instance: ILocalReferenceOperation pair }
            when ElementLoop.IsPair(pair.Local) => scope.Aliases[pair.Local].Home,
        IImplicitIndexerReferenceOperation element => Element(element.Instance, element.Argument, inlining),
        IPropertyReferenceOperation { Arguments: [var key] } element => Element(element.Instance, key.Value, inlining),
        IMemberReferenceOperation member when Sharing.IsStored(member.Member) => Read(member.Instance, inlining)?.Dot(member.Member),
        IPropertyReferenceOperation computed => Lookup(computed.Property, computed.Instance, [], inlining),
        IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: true } call => Search(call, inlining),
        IInvocationOperation call => Lookup(call.TargetMethod, call.Instance, call.Arguments, inlining),
        _ => null,
    };

    public static IOperation? ReceiverOf(IInvocationOperation call)
    {
        var receiver = call.TargetMethod.IsExtensionMethod ? call.Arguments[0].Value : call.Instance;
        return receiver is IConversionOperation { IsImplicit: true } conversion ? conversion.Operand : receiver;
    }

    /// <summary>The dictionary in <c>map.Values</c>.</summary>
    public static IOperation? MapOfValues(IOperation? values) =>
        values is IPropertyReferenceOperation { Property.Name: "Values", Instance: { } map }
        && CollectionCalls.ShapeOf(map.Type) == CollectionShape.Map ? map : null;

    /// <summary>Whether a second evaluation gives the same value, which is not so for a random number.</summary>
    public static bool IsRepeatable(IOperation value) => value.DescendantsAndSelf().All(static part => part switch
    {
        IInvocationOperation { TargetMethod.ContainingType.Name: "String" or "Enumerable" or "Math" } => true,
        IInvocationOperation { TargetMethod.ContainingType.Name: nameof(ImmutableArrayExtensions) } => true,
        IInvocationOperation { TargetMethod.Name: "ToString" or "Exists" or "IndexOf" or "FindIndex" or "GetValueOrDefault" } => true,
        IInvocationOperation call => call.TargetMethod.Name is "Equals" or "Contains" or "ContainsKey" or "Find" or "FindLast",
        _ => part is not (IAssignmentOperation or IIncrementOrDecrementOperation),
    });

    /// <summary>Whether the node is evaluated exactly once when its statement begins, so that it can move before the statement.</summary>
    public bool RunsOnce(SyntaxNode node) => node.Parent switch
    {
        _ when scope.BeginsLine(node) => true,
        AnonymousFunctionExpressionSyntax or QueryBodySyntax or SwitchExpressionArmSyntax or SwitchLabelSyntax => false,
        WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax or LocalFunctionStatementSyntax or null => false,
        StatementSyntax or BaseMethodDeclarationSyntax => true,
        ConditionalAccessExpressionSyntax access when access.Expression != node => false,
        BinaryExpressionSyntax { OperatorToken.Text: "&&" or "||" or "??" } both when both.Left != node => false,
        AssignmentExpressionSyntax { OperatorToken.Text: "??=" } assignment when assignment.Left != node => false,
        var parent => RunsOnce(parent),
    };

    public Place? Element(IOperation? collection, IOperation key, Inlining? inlining = null)
    {
        if (Read(collection, inlining) is not { } owner || key.Type?.Name == "Range")
            return null;
        var shape = CollectionCalls.ShapeOf(owner.Type);
        if (shape is not (CollectionShape.List or CollectionShape.Map))
            return null;

        var fromEnd = key.Syntax is PrefixUnaryExpressionSyntax { OperatorToken.Text: "^" } hat ? hat.Operand : null;
        var text = fromEnd is null ? scope.TextOf(key.Syntax, inlining) : $"{owner.Count} - {scope.TextOf(fromEnd, inlining)}";
        if (alias is null ? IsRepeatable(key) : IsConstant(key, inlining))
            return owner.At(text);
        if (inlining is not null && !IsRepeatable(key))
            return null;

        var element = Keep(owner, text, shape == CollectionShape.Map ? "Key" : "Index");
        if (inlining is null && scope.UsedNames.Contains(element.Key!))
            scope.Replace(key.Syntax, element.Key!);
        return element;
    }

    /// <summary>The element whose index is kept in a new local.</summary>
    public Place Keep(Place collection, string index, string noun = "Index")
    {
        _keys++;
        var name = scope.NewName(site, ElementName(collection) + noun, $"key {_keys}");
        if (scope.UsedNames.Contains(name))
        {
            scope.Require(RunsOnce(site));
            scope.Require(alias is not null || !TryBlocks.Surround(site));
            scope.HasInlineSearch |= alias is null;
            scope.Emit($"var {name} = {index};");
        }

        return collection.At(name);
    }

    public bool IsConstant(IOperation? value, Inlining? inlining = null) => value switch
    {
        { ConstantValue.HasValue: true } => true,
        IConversionOperation conversion => IsConstant(conversion.Operand, inlining),
        IParameterReferenceOperation input when inlining is not null => IsConstant(inlining.ArgumentFor(input.Parameter), inlining.Outer),
        IParameterReferenceOperation input => KeepsValue(input.Parameter),
        ILocalReferenceOperation local => KeepsValue(local.Local),
        IMemberReferenceOperation member => !scope.Plan.IsState(member.Member.ContainingType)
            && CollectionCalls.ShapeOf(member.Instance?.Type) == CollectionShape.None
            && member is not IPropertyReferenceOperation { Property.IsIndexer: true }
            && KeepsValue(member.Member)
            && IsConstant(member.Instance, inlining),
        _ => false,
    };

    // In `var card = state.Columns[i].Cards[j]`, the first index is not the card's.
    private string ElementName(Place collection)
    {
        if (alias is null)
            return "";
        var element = collection.At("0").Type;
        return element.DeclaringSyntaxReferences.IsEmpty || Sharing.Same(element, Sharing.TypeOf(alias)) ? alias.Name : element.Name;
    }

    // A loop's counter does not change while a local of the loop's body exists.
    private bool KeepsValue(ISymbol variable) => scope.UsesOf(variable)
        .Select(static use => use.Parent is MemberAccessExpressionSyntax access && access.Name == use ? access : (SyntaxNode)use)
        .Where(Sharing.IsAssigned)
        .All(use => use.Parent!.Parent is ForStatementSyntax loop && loop.Statement.Span.Contains(alias!.Locations[0].SourceSpan));

    private Place? Lookup(ISymbol lookup, IOperation? instance, ImmutableArray<IArgumentOperation> arguments, Inlining? outer)
    {
        if (lookup.IsVirtual || lookup.IsOverride || outer?.Contains(lookup) == true)
            return null;
        if (!arguments.All(static argument => argument.ArgumentKind == ArgumentKind.Explicit && IsRepeatable(argument)))
            return null;
        var owner = Read(instance, outer);
        if (owner is null && !lookup.IsStatic)
            return null;

        var inlining = new Inlining(lookup, owner, arguments, outer);
        var declaration = scope.Plan.DeclarationOf(lookup);
        if (declaration is null || HidesArgument(declaration, inlining))
            return null;
        if (declaration is MethodDeclarationSyntax { Body.Statements: [ForEachStatementSyntax loop, var last] } && FindsNothing(last))
            return FindByLoop(loop, inlining);
        return ResultOf(declaration) is { } result ? Read(scope.OperationOf(result), inlining) : null;
    }

    // With `Find(p.Friend)`, the test `p => p.Id == id` must not become `p => p.Id == p.Friend`.
    private bool HidesArgument(SyntaxNode lookup, Inlining inlining)
    {
        var passed = inlining.Arguments.Select(argument => scope.TextOf(argument.Value.Syntax, inlining.Outer)).Append(inlining.This?.Text);
        var names = SyntaxFactory.ParseTokens(string.Join(" ", passed)).Select(static token => token.Text).ToList();
        return lookup.DescendantNodes().Any(node => node switch
        {
            ParameterSyntax parameter => parameter.Parent?.Parent != lookup && names.Contains(parameter.Identifier.Text),
            ForEachStatementSyntax loop => names.Contains(loop.Identifier.Text),
            _ => false,
        });
    }

    private static ExpressionSyntax? ResultOf(SyntaxNode? lookup) => lookup switch
    {
        PropertyDeclarationSyntax property => property.ExpressionBody?.Expression,
        MethodDeclarationSyntax { Body.Statements: [ReturnStatementSyntax only] } => only.Expression,
        MethodDeclarationSyntax method => method.ExpressionBody?.Expression,
        _ => null,
    };

    private static bool FindsNothing(StatementSyntax last) =>
        last is ThrowStatementSyntax or ReturnStatementSyntax { Expression: LiteralExpressionSyntax };

    private static StatementSyntax WithoutBraces(StatementSyntax body) => body is BlockSyntax { Statements: [var only] } ? only : body;

    // foreach (var player in Players) if (player.Id == id) return player;
    private Place? FindByLoop(ForEachStatementSyntax loop, Inlining inlining)
    {
        var name = loop.Identifier.Text;
        if (WithoutBraces(loop.Statement) is not IfStatementSyntax { Else: null } test || !IsRepeatable(scope.OperationOf(test.Condition)!))
            return null;
        if (WithoutBraces(test.Statement) is not ReturnStatementSyntax found || found.Expression?.ToString() != name)
            return null;
        var list = Read(scope.OperationOf(loop.Expression), inlining);
        if (list is null || CollectionCalls.ShapeOf(list.Type) != CollectionShape.List)
            return null;
        return Keep(list, $"{Searchable(list)}.FindIndex({name} => {scope.TextOf(test.Condition, inlining)})") with { MayBeMissing = true };
    }

    private Place? Search(IInvocationOperation call, Inlining? inlining)
    {
        var name = call.TargetMethod.Name;
        var found = name switch
        {
            "GetValueOrDefault" when call.Arguments is [_, var key] => Element(ReceiverOf(call), key.Value, inlining),
            "ElementAt" when CollectionCalls.ShapeOf(ReceiverOf(call)?.Type) == CollectionShape.List =>
                Element(ReceiverOf(call), call.Arguments[1].Value, inlining),
            "First" or "FirstOrDefault" or "Single" or "SingleOrDefault" or "Find" or "MinBy" or "MaxBy" => Find(call, "IndexOf", inlining),
            "Last" or "LastOrDefault" or "FindLast" => Find(call, "LastIndexOf", inlining),
            _ => null,
        };
        return found is null ? null : found with { MayBeMissing = name is not ("First" or "Single" or "Last" or "ElementAt") };
    }

    // Filters and stable sorts keep equal elements in order, so the first match is also the first element that equals it.
    private Place? Find(IInvocationOperation call, string indexOf, Inlining? inlining)
    {
        var source = ReceiverOf(call);
        while (source is IInvocationOperation query && KeepsEqualElementsInOrder(query.TargetMethod))
            source = ReceiverOf(query);
        if (source is IInvocationOperation { TargetMethod.Name: "SelectMany" } nested && source == ReceiverOf(call))
            return FindNested(call, nested, inlining);
        var map = MapOfValues(source);
        if (map is null && CollectionCalls.ShapeOf(source?.Type) != CollectionShape.List)
            return null;
        if (!IsRepeatable(call) || Read(map ?? source, inlining) is not { } list)
            return null;

        var searched = map is null ? Searchable(list) : $"{list.Text}.Values.ToList()";

        // The declaration of an alias stays, so Single still throws if there are two matches.
        var isOnlyMatch = alias is not null && call.TargetMethod.Name is "Single" or "SingleOrDefault";
        var isFirstMatch = source == ReceiverOf(call) && (isOnlyMatch || call.TargetMethod.Name is "First" or "FirstOrDefault" or "Find");
        var test = isFirstMatch && call.Syntax is InvocationExpressionSyntax { ArgumentList.Arguments: [var only] }
            ? scope.TextOf(only, inlining)
            : null;
        var index = test is null ? $"{searched}.{indexOf}({scope.TextOf(call.Syntax, inlining)}!)" : $"{searched}.FindIndex({test})";
        if (map is null)
        {
            var element = Keep(list, index);
            return test is null || alias is not null || !RunsOnce(site) ? element : element with { Match = (test, scope.Lines.Count) };
        }

        // If the search finds nothing, the change must throw. An alias is null then, and otherwise ElementAt throws.
        var key = alias is null ? $"ElementAt({index})" : $"ElementAtOrDefault({index})!";
        return Keep(list, $"{list.Text}.Keys.{key}", "Key") with { IsFoundByValue = true };
    }

    // state.Columns.SelectMany(column => column.Cards).First(test)
    private Place? FindNested(IInvocationOperation call, IInvocationOperation nested, Inlining? inlining)
    {
        if (call is not { TargetMethod.Name: "First" or "FirstOrDefault", Arguments: [_, var match] } || !IsRepeatable(call))
            return null;
        if (nested.Arguments is not [_, { Value.Syntax: SimpleLambdaExpressionSyntax { Body: MemberAccessExpressionSyntax body } lambda }])
            return null;
        if (body.Expression.ToString() != lambda.Parameter.ToString() || !Sharing.IsStored(scope.SymbolOf(body)))
            return null;
        if (Read(ReceiverOf(nested), inlining) is not { } owners)
            return null;
        if (new[] { owners.Type, scope.TypeOf(body) }.Any(static type => CollectionCalls.ShapeOf(type) != CollectionShape.List))
            return null;

        var test = scope.TextOf(match.Syntax, inlining);
        var name = scope.NewName(site, "owner");
        var owner = Keep(owners, $"{Searchable(owners)}.FindIndex({name} => {name}.{body.Name}.Any({test}))");
        var list = owner.Dot(scope.SymbolOf(body)!);
        return Keep(list, $"{owner.Key} < 0 ? -1 : {Searchable(list)}.FindIndex({test})");
    }

    private static string Searchable(Place list) => list.Type.GetMembers("FindIndex").IsEmpty ? $"{list.Text}.ToList()" : list.Text;

    public static bool KeepsEqualElementsInOrder(IMethodSymbol query) =>
        query.Name is "Where" or "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending";
}
