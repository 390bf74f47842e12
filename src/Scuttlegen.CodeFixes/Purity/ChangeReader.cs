using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Recognizes the expressions that change a state in place, and hands each to <see cref="WriteBack"/>.</summary>
internal sealed class ChangeReader(CopyScope scope, ExpressionSyntax node)
{
    private readonly PlaceReader _places = new(scope, node);

    private bool IsStatement => scope.OperationOf(node)?.Parent
        is IExpressionStatementOperation or IConditionalAccessOperation { Parent: IExpressionStatementOperation };

    /// <summary>Whether the expression is a change. New lines then make it, and a local holds its result if that is used.</summary>
    public bool Convert() => node is not ParenthesizedExpressionSyntax && scope.Model.GetOperation(node, scope.Plan.Cancellation) switch
    {
        _ when node is AssignmentExpressionSyntax entry && Sharing.IsInitializer(entry) => false,
        IDeconstructionAssignmentOperation { Target: ITupleOperation targets } => AssignAll(targets),
        IAssignmentOperation assignment when node is AssignmentExpressionSyntax syntax => Assign(assignment.Target, syntax),
        IIncrementOrDecrementOperation step => Step(step),
        IInvocationOperation call when CollectionCalls.Changes(call.TargetMethod) => ChangeCollection(call),
        IInvocationOperation call when IsStatement && ReturnsCopy(call) => KeepResult(call),
        IInvocationOperation call => CallHelper(call) || LendList(call),
        _ => false,
    };

    private bool Assign(IOperation target, AssignmentExpressionSyntax assignment)
    {
        if (SlotOf(Attempted(target)) is not { } place)
            return false;
        var right = (ExpressionSyntax)scope.Rewrite(assignment.Right);
        var sign = assignment.OperatorToken.Text.TrimEnd('=');
        var change = sign.Length == 0
            ? Set(place, right.ToString()) with { Stored = (assignment.Right, place), Removed = place.Text }
            : Set(place, Narrow(place, $"{place.Text} {sign} {(right is CollectionExpressionSyntax ? right : right.Operand())}"));
        Apply(change);
        Result(place, place.Text);
        return true;
    }

    private bool AssignAll(ITupleOperation targets)
    {
        var places = targets.Elements.Select(Attempted).Select(SlotOf).OfType<Place>().ToList();
        if (places.Count == 0)
            return false;
        scope.Require(IsStatement && places.Count == targets.Elements.Length);
        var members = places.Select(static place => place.Member?.Name).OfType<string>();
        scope.Require(!places.Exists(place => members.Any((place.Parent!.Text + place.Key).Contains)));
        var names = places.Select((place, index) => scope.NewName(node, $"new{place.Member?.Name ?? $"Item{index + 1}"}", $"{index}"))
            .ToList();
        scope.Emit($"var ({string.Join(", ", names)}) = {scope.TextOf(((AssignmentExpressionSyntax)node).Right)};");
        for (var index = 0; index < places.Count; index++)
            Apply(Set(places[index], names[index]));
        return true;
    }

    private bool Step(IIncrementOrDecrementOperation step)
    {
        if (SlotOf(Attempted(step.Target)) is not { } place)
            return false;
        var value = Narrow(place, $"{place.Text} {(step.Kind == OperationKind.Increment ? '+' : '-')} 1");
        var result = Result(place, step.IsPostfix ? place.Text : value);
        return Apply(Set(place, step.IsPostfix ? value : result));
    }

    private bool ChangeCollection(IInvocationOperation call)
    {
        if (StateAt(call.Instance) is not { } place)
            return false;
        var name = call.TargetMethod.Name;
        var arguments = ((InvocationExpressionSyntax)node).ArgumentList.Arguments;
        var texts = arguments.Select(argument => scope.TextOf(argument)).ToList();
        if (name == "Remove" && texts.Count == 2)
        {
            scope.Require(PlaceReader.IsRepeatable(call.Arguments[0]));
            scope.Emit($"{scope.TextOf(arguments[1].Expression)} = {place.Text}.GetValueOrDefault({texts[0]})!;");
            texts.RemoveAt(1);
        }

        if (name == "Add" && CollectionCalls.ShapeOf(place.Type) == CollectionShape.Map)
            new DuplicateKeys(scope, call).Refuse(place, texts[0]);

        var counterpart = CollectionCalls.CounterpartOf(name, string.Join(", ", texts)) ?? $"Except({place.Text}.Where({texts[0]}))";
        if (name == "Remove" && IndexOf(arguments[0].Expression, place) is { } index)
            counterpart = $"RemoveAt({index})";
        var copy = new CollectionCopy(scope, node, place).After(counterpart, $".{name}({string.Join(", ", texts)})");
        var change = ChangeOf(place, call, copy);
        var isConditional = name.StartsWith("Try", StringComparison.Ordinal);
        if (IsStatement && !isConditional)
            return Apply(change);

        scope.Require(call.Arguments.Take(1).All(PlaceReader.IsRepeatable));
        var contains = CollectionCalls.ShapeOf(place.Type) == CollectionShape.Map ? "ContainsKey" : "Contains";
        var result = name switch
        {
            "Pop" or "Dequeue" => Result("taken", $"{place.Text}.Peek()"),
            "TryPop" or "TryDequeue" => TryTake(place, arguments[0].Expression),
            "Add" or "TryAdd" => Result("isAdded", $"!{place.Text}.{contains}({texts[0]})"),
            "Remove" => Result("isRemoved", $"{place.Text}.{contains}({texts[0]})"),
            _ => Result("removed", $"{place.Text}.Count({texts.FirstOrDefault()})"),
        };
        return Apply(change with { Condition = isConditional ? result : null });
    }

    // As a record, the element may equal an earlier one.
    private string? IndexOf(ExpressionSyntax element, Place list)
    {
        if (scope.SymbolOf(element) is not ILocalSymbol { IsForEach: false } local || scope.Aliases[local].Home is not { } home)
            return null;
        var isFound = scope.Model.GetTypeInfo(element, scope.Plan.Cancellation).Nullability.FlowState == NullableFlowState.NotNull;
        return (isFound || !home.MayBeMissing) && home.Parent?.Text == list.Text ? home.Key : null;
    }

    private string TryTake(Place collection, ExpressionSyntax variable)
    {
        scope.Emit($"{scope.TextOf(variable)} = {collection.Text}.FirstOrDefault()!;");
        return Result("isTaken", $"{collection.Count} > 0");
    }

    private Change ChangeOf(Place collection, IInvocationOperation call, string value)
    {
        var arguments = ((InvocationExpressionSyntax)node).ArgumentList.Arguments;
        var first = arguments.Count == 0 ? "" : scope.TextOf(arguments[0]);
        var name = call.TargetMethod.Name;
        var appends = name is "Add" or "AddRange" or "TryAdd";
        var change = new Change(collection, value, [Write.To(collection, appends ? null : Place.AnyElement)]);
        return (CollectionCalls.ShapeOf(collection.Type), name) switch
        {
            (CollectionShape.List, "Add") => change with { Stored = (arguments[0].Expression, collection.At($"{collection.Count} - 1")) },
            (CollectionShape.Map, "Add") or (CollectionShape.List, "Insert") when PlaceReader.IsRepeatable(call.Arguments[0]) =>
                change with { Stored = (arguments.Last().Expression, collection.At(first)) },
            (CollectionShape.List, "Remove") => change with { Removed = first },
            (CollectionShape.List, "RemoveAt") or (CollectionShape.Map, "Remove") => change with { Removed = collection.At(first).Text },
            _ => change,
        };
    }

    private static bool ReturnsCopy(IInvocationOperation call)
    {
        if (PlaceReader.ReceiverOf(call)?.Type is not INamedTypeSymbol type || call.Type is not INamedTypeSymbol result)
            return false;
        if (CrdtTypes.IsMutation(result))
            return true;
        var isImmutable = KnownCollections.IsImmutable(type) || Sharing.IsScalar(type) || CrdtTypes.IsInLibrary(type);
        return isImmutable
            && Sharing.Same(type, result)
            && call.Arguments.All(static argument => argument.Parameter?.RefKind is not (RefKind.Out or RefKind.Ref));
    }

    private bool KeepResult(IInvocationOperation call)
    {
        var receiver = PlaceReader.ReceiverOf(call)!;
        var isChained = false;
        while (receiver is IInvocationOperation inner && ReturnsCopy(inner))
        {
            receiver = PlaceReader.ReceiverOf(inner)!;
            isChained = true;
        }

        var entry = receiver is IPropertyReferenceOperation { Instance.Type.Name: "ORMap", Arguments.Length: 1 } found ? found : null;
        if (_places.Read(entry?.Instance ?? receiver) is not { } place)
            return Refuse();
        var original = entry is null ? place.Text : scope.NewName(node, "entry");
        scope.Replace(receiver.Syntax, original);
        var value = scope.TextOf(node);
        if (entry is not null)
            value = $"{place.Text}.Update({scope.TextOf(entry.Arguments[0].Syntax)}, {original} => {value})";

        scope.ChangesReplay = true;
        var change = isChained ? new Change(place, value, [Write.To(place, Place.AnyElement)]) : ChangeOf(place, call, value);
        if (Sharing.IsScalar(place.Type) && place.Parent is not null)
            change = Set(place, value);
        return Apply(change with { IsDroppedResult = true });
    }

    private bool CallHelper(IInvocationOperation call)
    {
        var inputs = call.Arguments.Select(static argument => argument.Value).Append(call.Instance);
        if (!inputs.Any(input => MayBeState(input?.Type)) || scope.Plan.CopyOf(call.TargetMethod) is not { } helper)
            return false;
        scope.Require(!helper.Scope.IsRefused);
        if (helper.Scope.ChangedInput is not { } changed)
            return false;

        scope.Plan.AddCall(scope.Method, call.TargetMethod);
        var input = changed is IParameterSymbol parameter ? ArgumentFor(parameter, call) : call.Instance!;
        if (helper.ReturnsInput && !IsStatement)
        {
            scope.Require(IsLastUse(input) && helper.Scope.ElementInputs.Count == 0);
            scope.HasChanges = true;
            return false;
        }

        if (_places.Read(input) is not { } place)
            return Refuse();
        foreach (var element in helper.Scope.ElementInputs)
            PassIndex(ArgumentFor(element.Key, call), place.Dot(element.Value.Parent!.Member!));
        ImmutableArray<Write> writes = [.. helper.Scope.InputWrites.Select(write => write.Below(place.Path))];
        if (!helper.TakesReference)
        {
            if (!input.IsImplicit)
                scope.Replace(input.Syntax, place.Text);
            return Apply(new Change(place, scope.TextOf(node), writes));
        }

        var variable = place.Parent is null ? place.Text : scope.Declare(node, place.Type.Name, place.Text);
        var list = ((InvocationExpressionSyntax)node).ArgumentList;
        if (!input.IsImplicit)
            scope.Replace(input.Syntax, variable);
        if (changed is IMethodSymbol)
            scope.Replacements[list] = ((ArgumentListSyntax)scope.Rewrite(list)).Insert(0, ArgumentOf($"out {variable}"));
        else if (input.Syntax.Parent is ArgumentSyntax passed)
            scope.Replacements[passed] = ArgumentOf($"{passed.NameColon}ref {variable}");
        EmitCall();
        return Apply(new Change(place, variable, writes));
    }

    private void PassIndex(IOperation element, Place list)
    {
        var home = _places.Read(element);
        if (home is { Parent: null })
            home = scope.Aliases[home.Variable].Home;
        if (home?.Parent?.Text == list.Text)
            scope.Replace(element.Syntax, home.Key!);
        else
            Refuse();
    }

    private static IOperation ArgumentFor(IParameterSymbol parameter, IInvocationOperation call) =>
        call.Arguments.First(argument => argument.Parameter!.Ordinal == parameter.Ordinal).Value;

    private static ArgumentSyntax ArgumentOf(string text) => SyntaxFactory.ParseArgumentList($"({text})").Arguments[0];

    private void EmitCall()
    {
        if (IsStatement)
            scope.Emit($"{scope.TextOf(node)};");
        else
            Result("result", scope.TextOf(node));
    }

    // As in `return Advance(state);` and `state = Advance(state);`.
    private bool IsLastUse(IOperation input) => scope.IsReducer && node.Parent switch
    {
        ReturnStatementSyntax or ArrowExpressionClauseSyntax => true,
        AssignmentExpressionSyntax { Left: IdentifierNameSyntax name } => name.ToString() == input.Syntax.ToString()
            && scope.Aliases.Variables.OfType<ILocalSymbol>().All(local => !scope.UsesAfter(local, node.Parent).Any()),
        _ => false,
    };

    /// <summary>A method such as <c>Shuffle(state.Deck)</c> gets a copy of the list, which then takes the list's place.</summary>
    private bool LendList(IInvocationOperation call)
    {
        var lent = call.Arguments.Where(MayBeChanged)
            .Select(static argument => argument.Value is IConversionOperation conversion ? conversion.Operand : argument.Value)
            .Where(list => CollectionCalls.ShapeOf(list.Type) != CollectionShape.None && IsOfState(list))
            .ToList();
        if (lent.Count == 0)
            return false;
        if (lent is not [var only] || StateAt(only) is not { } place || CollectionCalls.ShapeOf(place.Type) != CollectionShape.List)
            return Refuse();
        scope.Require(!call.ChildOperations.Except([only]).SelectMany(Sharing.SourcesOf)
            .Any(type => scope.Plan.IsState(type) && Sharing.Reaches(type, place.Type)));
        var conversion = place.Type is IArrayTypeSymbol ? "ToArray" : "ToList";
        var copy = scope.Declare(node, place.Member?.Name ?? "copy", $"{place.Text}.{conversion}()");
        scope.Replace(only.Syntax, copy);
        EmitCall();
        return Apply(new Change(place, copy, [Write.To(place, Place.AnyElement)]));
    }

    private bool MayBeChanged(IArgumentOperation argument)
    {
        if (argument.Parameter?.OriginalDefinition is not { ContainingSymbol: IMethodSymbol method } parameter)
            return false;
        if (!MutableTypes.IsMutable(parameter.Type) && parameter.Type.Name is not ("Span" or "Array"))
            return false;
        return method.DeclaringSyntaxReferences.IsEmpty
            ? method.ReturnsVoid
            : !CollectionCalls.OnlyReads(parameter, scope.Model.Compilation, scope.Plan.Cancellation);
    }

    private bool MayBeState(ITypeSymbol? type) => scope.Plan.IsState(type)
        || (type is INamedTypeSymbol or IArrayTypeSymbol && CollectionTypes.ArgumentsOf(type).Any(MayBeState));

    // The compiler wraps a target that cannot be assigned.
    private static IOperation Attempted(IOperation target) =>
        target is IInvalidOperation && target.ChildOperations.ToList() is [var only] ? only : target;

    /// <summary>The assigned member or element, if it belongs to a state.</summary>
    private Place? SlotOf(IOperation target) => target switch
    {
        ILocalReferenceOperation or IParameterReferenceOperation => null,
        IMemberReferenceOperation { Instance: IInstanceReferenceOperation } when scope.Method.MethodKind == MethodKind.Constructor => null,
        IMemberReferenceOperation { Instance: ILocalReferenceOperation or IParameterReferenceOperation, Instance.Type.IsValueType: true } =>
            null,
        IPropertyReferenceOperation { Property.IsIndexer: false } property when !Sharing.IsStored(property.Property) => Unreadable(target),
        IInvocationOperation => Unreadable(target),
        _ => StateAt(target),
    };

    private Place? StateAt(IOperation? value) => IsOfState(value) ? _places.Read(value) ?? Unreadable(value) : null;

    private Place? Unreadable(IOperation? value)
    {
        scope.Require(!IsOfState(value));
        return null;
    }

    private bool IsOfState(IOperation? value) => value switch
    {
        null => false,
        IMemberReferenceOperation { Instance: { } owner } when scope.Plan.IsState(owner.Type) => true,
        IParameterReferenceOperation input => scope.IsReducer || scope.Aliases[input.Parameter].Home is not null,
        ILocalReferenceOperation local => scope.Aliases[local.Local] switch
        {
            { Home: { } home } => scope.Aliases.PathOf(local.Local).Any(char.IsLetter) || !scope.Aliases[home.Variable].IsNew,
            var origin => !origin.IsNew && origin.MayShare(local.Local.Type),
        },
        IConditionalAccessInstanceOperation => IsOfState(scope.OperationOf(value.Syntax)),
        _ => IsOfState(value.ChildOperations.FirstOrDefault()),
    };

    private static Change Set(Place place, string value) =>
        new(place, value, [Write.To(place.Parent!, place.Member?.Name ?? Place.AnyElement)]);

    // The sum of two bytes is an int.
    private static string Narrow(Place place, string value) =>
        place.Type.SpecialType is >= SpecialType.System_Char and <= SpecialType.System_UInt16 ? $"({place.Type})({value})" : value;

    private string Result(Place place, string value) => Result(place.Member?.Name ?? "value", value);

    private string Result(string name, string value)
    {
        if (IsStatement)
            return value;
        var local = scope.Declare(node, name, value);
        scope.Replace(node, local);
        return local;
    }

    private bool Apply(Change change)
    {
        scope.Require(_places.RunsOnce(node) && !new EarlierReads(scope, node).WouldSee(change));
        scope.Require(change.IsDroppedResult || !TryBlocks.Surround(node) || TryBlocks.FailsAlike(node, scope));
        new WriteBack(scope, node).Apply(change);
        return true;
    }

    private bool Refuse()
    {
        scope.Require(false);
        return false;
    }
}
