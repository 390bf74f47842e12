using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Values;

/// <summary>What collections hold: the elements of those that they were made of, and what was added.</summary>
internal sealed partial class OriginReader
{
    private sealed partial class Reading
    {
        /// <summary>What these return holds elements of what they are called on, and no others.</summary>
        private static readonly ImmutableHashSet<string> Keeping =
        [
            "Where", "OrderBy", "OrderByDescending", "ThenBy", "ThenByDescending", "Order", "OrderDescending", "Reverse", "Skip",
            "SkipWhile", "SkipLast", "Take", "TakeWhile", "TakeLast", "Distinct", "DistinctBy", "Cast", "OfType", "AsEnumerable",
            "AsReadOnly", "AsSpan", "AsMemory", "ToList", "ToArray", "ToHashSet", "ToImmutableList", "ToImmutableArray",
            "ToImmutableHashSet", "ToImmutable", "MoveToImmutable", "DrainToImmutable", "ToBuilder", "CreateRange", "ToDictionary",
            "ToImmutableDictionary", "ToImmutableSortedDictionary", "ToFrozenSet", "ToFrozenDictionary", "Remove", "RemoveAt",
            "RemoveAll", "RemoveRange", "Clear", "Sort", "GetRange", "Slice", "FindAll", "Except", "ExceptBy", "Intersect", "IntersectBy",
            "Dequeue", "Pop", "WithComparer", "WithComparers",
        ];

        /// <summary>What these return holds what they are given, too.</summary>
        private static readonly ImmutableHashSet<string> Adding =
        [
            "Add", "Append", "Prepend", "Insert", "SetItem", "Replace", "Enqueue", "Push", "AddRange", "InsertRange", "SetItems",
            "Concat", "Union", "DefaultIfEmpty",
        ];

        /// <param name="sequence">The collection.</param>
        /// <param name="frame">Where it stands.</param>
        /// <param name="choice">What takes an element from it.</param>
        public List<Origin> ElementsOf(IOperation? sequence, Frame frame, IOperation choice)
        {
            var found = new List<Origin>();
            if (MemberUse.Strip(sequence) is ILocalReferenceOperation { Local: var local } && !KnownCollections.IsImmutable(local.Type))
            {
                foreach (var added in AddedTo(local, frame))
                    found.AddRange(added);
            }

            Follow(sequence, frame, isElements: true, (source, inner) => found.AddRange(Held(source, inner, choice, frame)));
            return found;
        }

        private IEnumerable<Origin> Held(IOperation? source, Frame frame, IOperation choice, Frame choosing)
        {
            switch (source)
            {
                case IInvocationOperation call when !reader.IsOurs(call.TargetMethod) && SourceOf(call) is { } kept
                    && !Choosing.Contains(call.TargetMethod.Name) && HeldBy(call, kept, frame, choice, choosing) is { } held:
                    return held;
                case ICollectionExpressionOperation collection:
                    return collection.Elements.SelectMany(element =>
                        element is ISpreadOperation spread ? ElementsOf(spread.Operand, frame, choice) : OriginsOf(element, frame));
                case IArrayCreationOperation { Initializer: { } initializer }:
                    return initializer.ElementValues.SelectMany(element => OriginsOf(element, frame));
                case IObjectCreationOperation { Constructor: { } constructor } creation when !reader.IsOurs(constructor):
                    return creation.Arguments.Where(static argument =>
                        Flow.FlowTypes.IsSequence(argument.Value.Type)).SelectMany(argument =>
                        ElementsOf(argument.Value, frame, choice)).Concat(Initialised(creation, frame));
                case IPropertyReferenceOperation { Instance: { } map, Property.Name: "Values" }
                    when !reader.IsOurs(((IPropertyReferenceOperation)source).Property.GetMethod!):
                    return ElementsOf(map, frame, choice);
                default:
                    return Name(source, frame).SelectMany(owner =>
                        GroupedBy(owner) is { } grouped ? ElementsOf(SourceOf(grouped), owner.Owner!.Frame!, choice)
                        : [Origin.ElementOf(owner, choice, choosing)]);
            }
        }

        // A group has elements of what was grouped.
        private static IInvocationOperation? GroupedBy(Origin group) =>
            group is { Kind: OriginKind.Element,
                Owner: { Kind: OriginKind.Made,
                Choice: IInvocationOperation { TargetMethod: { Name: "GroupBy" or "Chunk"
                or "ToLookup", TypeArguments.Length: <= 2 } } call } } ? call : null;

        private IEnumerable<Origin>? HeldBy(IInvocationOperation call, IOperation source, Frame frame, IOperation choice, Frame choosing)
        {
            switch (call.TargetMethod.Name)
            {
                case "Select" or "ConvertAll":
                    return Lambda(call) is { } lambda ? ReturnedBy(lambda).SelectMany(returned => OriginsOf(returned, frame))
                        : [Origin.Unknown];
                case "SelectMany" when call.Arguments.Length <= 2:
                    return Lambda(call) is { } flattened ? ReturnedBy(flattened).SelectMany(returned => ElementsOf(returned, frame, choice))
                        : [Origin.Unknown];
                // Each element, with each of those that it leads to.
                case "SelectMany" when LambdasOf(call).LastOrDefault() is { } joining:
                    return ReturnedBy(joining).SelectMany(returned => OriginsOf(returned, frame));
                case var name when Keeping.Contains(name):
                    return ElementsOf(source, frame, choice);
                case var name when Adding.Contains(name):
                    return ElementsOf(source, frame, choice).Concat(Given(call, source, frame));
                case "Create" or "CreateBuilder":
                    return call.Arguments.SelectMany(argument => Given(argument.Value, frame));
                default:
                    return null;
            }
        }

        /// <summary>What a mutable collection is given after it was made.</summary>
        private IEnumerable<IEnumerable<Origin>> AddedTo(ILocalSymbol local, Frame frame)
        {
            foreach (var operation in frame.Body.Operations)
            {
                switch (operation)
                {
                    case IInvocationOperation { Instance: { } instance, TargetMethod.Name: "Add" or "AddRange" or "Insert" or "InsertRange"
                        or "Enqueue" or "Push" or "AddFirst" or "AddLast" or "TryAdd" or "UnionWith" } call when IsLocal(instance, local):
                        yield return Given(call, instance, frame);
                        break;
                    case ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property.IsIndexer: true,
                        Instance: { } instance, Arguments: var keys }, Value: var value } when IsLocal(instance, local):
                        yield return OriginsOf(value, frame).Concat(keys.SelectMany(key => Given(key.Value, frame)));
                        break;
                    case ISimpleAssignmentOperation { Target: IArrayElementReferenceOperation { ArrayReference: var array },
                        Value: var value } when IsLocal(array, local):
                        yield return OriginsOf(value, frame);
                        break;
                }
            }
        }

        private IEnumerable<Origin> Initialised(IObjectCreationOperation creation, Frame frame) =>
            creation.Initializer is null ? [] : creation.Initializer.Initializers.SelectMany(part => part switch
        {
            IInvocationOperation add => add.Arguments.SelectMany(argument => Given(argument.Value, frame)),
            ISimpleAssignmentOperation { Value: var value } => OriginsOf(value, frame),
            _ => [Origin.Unknown],
        });

        private IEnumerable<Origin> Given(IInvocationOperation call, IOperation source, Frame frame) =>
            call.Arguments.Where(argument => argument.Value != source).SelectMany(argument => Given(argument.Value, frame));

        // Indices and keys lead to no object that is compared by identity, or are of another type than what is looked for.
        private List<Origin> Given(IOperation value, Frame frame) => MemberUse.Strip(value) switch
        {
            null or { Type: null or { SpecialType: not (SpecialType.None or SpecialType.System_Object) } }
                or { Type.TypeKind: TypeKind.Enum } => [],
            { Type: var type } given when Flow.FlowTypes.IsSequence(type) => ElementsOf(given, frame, given),
            { } given => OriginsOf(given, frame),
        };

        private static bool IsLocal(IOperation instance, ILocalSymbol local) =>
            MemberUse.Strip(instance) is ILocalReferenceOperation reference
            && SymbolEqualityComparer.Default.Equals(reference.Local, local);
    }

    // ---- sequences and their lambdas ---------------------------------------------------------------------------------------------

    /// <summary>The collection that a method of the platform is called on.</summary>
    private static IOperation? SourceOf(IInvocationOperation call) =>
        call.Instance ?? (call.Arguments.Length > 0
        && Flow.FlowTypes.IsSequence(call.Arguments[0].Value.Type) ? call.Arguments[0].Value : null);

    private static IAnonymousFunctionOperation? LambdaWith(IParameterSymbol parameter, IOperation reference)
    {
        for (var at = reference.Parent; at is not null; at = at.Parent)
        {
            if (at is IAnonymousFunctionOperation lambda && lambda.Symbol.Parameters.Contains(parameter, SymbolEqualityComparer.Default))
                return lambda;
        }

        return null;
    }

    /// <summary>The collection whose elements the lambda is given one after the other; <see langword="null"/> where it is given something
    /// else.</summary>
    private IOperation? SequenceFor(IAnonymousFunctionOperation lambda, IParameterSymbol parameter)
    {
        IOperation delegated = lambda;
        while (delegated.Parent is IDelegateCreationOperation or IConversionOperation or IParenthesizedOperation)
            delegated = delegated.Parent;
        return delegated.Parent is IArgumentOperation { Parent: IInvocationOperation call } && !IsOurs(call.TargetMethod)
            && (parameter.Ordinal == 0 || call.TargetMethod.Name == "Aggregate")
            && call.TargetMethod.Name is not ("Zip" or "Join" or "GroupJoin" or "Sort")
                && !(call.TargetMethod.Name == "Aggregate" && call.Arguments.Length != 2)
            ? SourceOf(call)
            : null;
    }

    /// <summary>
    /// Of a query over the parts of elements, what gives the parts that the lambda joins to their element; else <see langword="null"/>.
    /// </summary>
    private static IAnonymousFunctionOperation? PartsFor(IAnonymousFunctionOperation lambda, IParameterSymbol parameter) =>
        parameter.Ordinal == 1 && lambda.Parent is IDelegateCreationOperation { Parent: IArgumentOperation { Parent: IInvocationOperation { TargetMethod.Name: "SelectMany" } call } }
            && LambdasOf(call).ToList() is [var parts, var joining] && joining == lambda ? parts : null;

    private static IAnonymousFunctionOperation? Lambda(IInvocationOperation call) => LambdasOf(call).FirstOrDefault();

    private static IEnumerable<IAnonymousFunctionOperation> LambdasOf(IInvocationOperation call) =>
        call.Arguments.Select(static argument =>
            MemberUse.Strip(argument.Value)).OfType<IDelegateCreationOperation>().Select(static creation =>
            creation.Target).OfType<IAnonymousFunctionOperation>();

    private static IEnumerable<IOperation> ReturnedBy(IAnonymousFunctionOperation lambda) =>
        lambda.Body.Descendants().OfType<IReturnOperation>()
        .Where(returned => returned.ReturnedValue is not null && IsOwnReturn(returned, lambda)).Select(static returned =>
            returned.ReturnedValue!);

    private static bool IsOwnReturn(IOperation returned, IAnonymousFunctionOperation lambda)
    {
        var at = returned.Parent;
        while (at is not (null or IAnonymousFunctionOperation or ILocalFunctionOperation))
            at = at.Parent;
        return at == lambda;
    }
}
