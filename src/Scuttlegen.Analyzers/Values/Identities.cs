using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Values;

/// <summary>
/// Whether every peer gives the same answer to a comparison by identity. Two parts of a state that are equal may be one object on one peer
/// and two on another. But what was just taken
/// out of a collection is in it, an object is itself, and a new object is no other.
/// </summary>
internal sealed class Identities(OriginReader origins, FlowTypes types)
{
    private const int MaxCopies = 3;

    /// <summary>Asks for a member that leads to the comparison.</summary>
    /// <param name="member">The member.</param>
    /// <param name="question">The comparison, and the way there.</param>
    /// <param name="cancellation">Stops it.</param>
    /// <returns>Whether the answer is always the same; else the member's own parameter, or the type of <c>this</c>, on which it depends,
    /// where it does, and whether it is not even known where the compared objects come from.</returns>
    public (bool IsSettled, ISymbol? DependsOn, bool IsDoubtful) Ask(
        ISymbol member, IdentityQuestion question, CancellationToken cancellation)
    {
        if (member is not IMethodSymbol method || origins.FrameOf(method, cancellation) is not { } frame)
            return (false, null, true);
        foreach (var (callee, call) in question.Way)
        {
            if (origins.FrameOf(callee, cancellation, call, frame) is not { } inner)
                return (false, null, true);
            frame = inner;
        }

        var compared = Compared(question.Comparison, frame, cancellation);
        if (compared.IsSettled)
            return (true, null, false);
        // Whatever object a body on the way is called on, its part is that part: next.Update(…), where next is one state after the other.
        for (var given = frame; given.Caller is not null; given = given.Caller)
        {
            if (Compared(question.Comparison, frame, cancellation, given).IsSettled)
                return (true, null, false);
        }

        var dependsOn = compared.All.Select(static origin => origin.First.Member).FirstOrDefault(root => root is not null
            && IsOf(root, method));
        return (false, dependsOn, compared.IsDoubtful);
    }

    private static bool IsOf(ISymbol root, IMethodSymbol method) => root switch
    {
        IParameterSymbol or ILocalSymbol => SymbolEqualityComparer.Default.Equals(root.ContainingSymbol, method)
            || method.MethodKind == MethodKind.LocalFunction,
        INamedTypeSymbol => !method.IsStatic && SymbolEqualityComparer.Default.Equals(root, method.ContainingType.OriginalDefinition),
        _ => false,
    };

    private (bool IsSettled, IEnumerable<Origin> All, bool IsDoubtful) Compared(
        IOperation comparison, Frame frame, CancellationToken cancellation, Frame? given = null)
    {
        if (comparison is IPropertyReferenceOperation or IInvocationOperation { TargetMethod.Name: not ("ReferenceEquals" or "Equals") })
            return LookedUp(comparison, frame, given, cancellation);
        var (left, right) = comparison switch
        {
            IBinaryOperation binary => (binary.LeftOperand, binary.RightOperand),
            IInvocationOperation { Arguments: [var first, var second] } => (first.Value, second.Value),
            IInvocationOperation { Instance: { } instance, Arguments: [var other] } => (instance, other.Value),
            _ => default((IOperation, IOperation)?),
        } ?? default;
        if (left is null || right is null)
            return (false, [], true);
        if (IsOwnUpdate(left, right) || IsOwnUpdate(right, left))
            return (true, [], false);
        var lefts = origins.OriginsOf(left, frame, cancellation, given);
        var rights = origins.OriginsOf(right, frame, cancellation, given);
        var isByReference = IsByReference(comparison, MemberUse.Strip(left)?.Type);
        var open = lefts.SelectMany(one =>
            rights.Where(other => !IsSettled(one, other, isByReference, (comparison, frame))).Select(other => (one, other))).ToList();
        return (open.Count == 0 || AreChosenBetween(open, comparison, frame, given, cancellation), lefts.Concat(rights),
            open.TrueForAll(static pair => IsVague(pair.one) || IsVague(pair.other)));
    }

    /// <summary>
    /// Whether an immutable collection is compared with what its own update returned: <c>ReferenceEquals(map.SetItem(key, text), map)</c>.
    /// That only asks whether the update changed anything, which depends on values.
    /// </summary>
    private bool IsOwnUpdate(IOperation updated, IOperation collection)
    {
        for (var at = updated; ;)
        {
            at = MemberUse.Strip(at) is ILocalReferenceOperation local ? Locals.OnlyValueOf(local) : at;
            if (MemberUse.Strip(at) is not IInvocationOperation { Instance: { } receiver } update
                || !update.TargetMethod.IsIn("System.Collections.Immutable")
                || update.Arguments.Any(argument => types.IsIdentityCompared(MemberUse.Strip(argument.Value)?.Type)))
                return false;
            if (LoopUpdates.IsSame(receiver, collection))
                return IsFixed(receiver);
            at = receiver;
        }
    }

    /// <summary>Whether the place holds the same wherever the body names it.</summary>
    private static bool IsFixed(IOperation place) => MemberUse.Strip(place) switch
    {
        IMemberReferenceOperation { Instance: { } owner, Member: var member } => !Storage.CanBeSet(member) && IsFixed(owner),
        ILocalReferenceOperation local => Locals.OnlyValueOf(local) is not null,
        IParameterReferenceOperation parameter => !Locals.IsWritten(parameter.Parameter, parameter),
        _ => false,
    };

    /// <summary>
    /// Whether the comparison only decides which of the compared is taken: <c>ReferenceEquals(taken, left) ? right : left</c>. Peers can
    /// disagree where the two are equal, and then either will do.
    /// </summary>
    private bool AreChosenBetween(
        List<(Origin One, Origin Other)> compared, IOperation comparison, Frame frame, Frame? given, CancellationToken cancellation)
    {
        var condition = comparison;
        while (condition.Parent is IUnaryOperation { OperatorKind: UnaryOperatorKind.Not } or IParenthesizedOperation)
            condition = condition.Parent;
        return condition.Parent is IConditionalOperation { Type: not null, WhenTrue: var whenTrue, WhenFalse: { } whenFalse } choice
            && choice.Condition == condition
            && origins.OriginsOf(whenTrue, frame, cancellation, given) is [var first]
            && origins.OriginsOf(whenFalse, frame, cancellation, given) is [var second]
            && compared.TrueForAll(pair => (pair.One.Is(first) && pair.Other.Is(second)) || (pair.One.Is(second) && pair.Other.Is(first)));
    }

    private static bool IsStatic(Origin origin) => origin is { Kind: OriginKind.Root, Member: { IsStatic: true } and not ITypeSymbol };

    // A call may give back another object each time.
    private static bool IsVague(Origin origin) => origin.Kind is OriginKind.Unknown or OriginKind.Returned;

    private bool IsSettled(Origin one, Origin other, bool isByReference, (IOperation Place, Frame Frame) comparing)
    {
        if (IsVague(one) || IsVague(other))
            return false;
        // Two statics hold the same objects in every replay. A static that can change is reported where it is read.
        if (one.Is(other) || (IsStatic(one) && IsStatic(other)))
            return true;
        if (one.Kind == OriginKind.Made || other.Kind == OriginKind.Made)
            return isByReference || IsCopyOf(one, other, comparing, 0) || IsCopyOf(other, one, comparing, 0);
        // Elements of one collection are taken to be different, as a search for one of them takes them to be. Who compares each with each,
        // or one place with another, is looking for equal ones.
        return one.IsAmong(other) && !(IsPassing(one, comparing) && IsPassing(other, comparing)) && !(one.IsByPlace && other.IsByPlace);
    }

    /// <summary>Whether it stands for each element in turn while the two are compared. What a loop that is over has left is one
    /// that was chosen.</summary>
    private static bool IsPassing(Origin element, (IOperation Place, Frame Frame) comparing)
    {
        if (element.Rounds is not { } rounds)
            return false;
        var (place, running) = comparing;
        while (running != element.Frame)
        {
            if (running is not { Call: { } call, Caller: { } caller })
                return false;
            (place, running) = (call, caller);
        }

        return place.Syntax.SyntaxTree == rounds.SyntaxTree && rounds.Span.Contains(place.Syntax.Span);
    }

    /// <summary>Whether it is a copy of the other, or of such a copy, and whether the members that were replaced are still the same has one
    /// answer.</summary>
    private bool IsCopyOf(Origin copy, Origin original, (IOperation Place, Frame Frame) comparing, int depth) => depth < MaxCopies
        && copy is { Kind: OriginKind.Made, Choice: IWithOperation { Initializer.Initializers: var changes } with, Frame: { } frame }
        && changes.All(change => change is ISimpleAssignmentOperation { Target: IMemberReferenceOperation { Member: var member },
            Value: { Type: var type } value }
            && (!types.IsIdentityCompared(type)
                || origins.OriginsOf(value, frame, CancellationToken.None).All(made =>
                IsSettled(made, Origin.MemberOf(original, member.OriginalDefinition), isByReference: true, comparing))))
        && origins.OriginsOf(with.Operand, frame, CancellationToken.None).All(origin => origin.Is(original) || origin.Is(copy)
            || IsCopyOf(origin, original, comparing, depth + 1));

    /// <summary>Whether all that is looked for was taken from the collection, or made just now.</summary>
    private (bool IsSettled, IEnumerable<Origin> All, bool IsDoubtful) LookedUp(
        IOperation lookup, Frame frame, Frame? given, CancellationToken cancellation)
    {
        var (instance, arguments, method) = lookup switch
        {
            IInvocationOperation call => (call.Instance, call.Arguments, call.TargetMethod),
            IPropertyReferenceOperation indexer => (indexer.Instance, indexer.Arguments, null),
            _ => (null, [], null),
        };
        var collection = instance ?? arguments.FirstOrDefault()?.Value;
        var wanted = arguments.Select(static argument => argument.Value).FirstOrDefault(value => value != collection);
        if (method is not null && collection is not null && Gathering.Contains(method.Name))
        {
            return (AreDifferent(collection) || AreOfOne(lookup, method, [collection, .. wanted is null ? [] : new[] { wanted }],
                (frame, given), cancellation), [], false);
        }

        if (collection is null || wanted is null || (method is not null && KeyComparison.KeyOfQuery(method) is not null))
            return (false, [], false);
        if (origins.OriginsOf(collection, frame, cancellation, given) is { Count: > 0 } made && made.TrueForAll(one => HasComparer(one, [])))
            return (true, [], false);
        var held = origins.ElementsOf(collection, frame, cancellation, given);
        var isSequence = method is not null && FlowTypes.IsSequence(method.OriginalDefinition.Parameters[instance is null ? 1 : 0].Type);
        var looked = isSequence ? origins.ElementsOf(wanted, frame, cancellation, given)
            : origins.OriginsOf(wanted, frame, cancellation, given);
        if (MemberUse.Strip(collection) is ILocalReferenceOperation { Local: var local } && types.IsKeyed(local.Type)
            && looked.Exists(one => IsPassing(one, (lookup, frame)) && LooksForEqual(lookup, local, one.Rounds!, frame)))
            return (false, looked, false);
        var isByReference = IsByReference(lookup, MemberUse.Strip(wanted)?.Type);
        var open = looked.Where(one => !held.Exists(one.IsAmong) && !(isByReference && one.Kind == OriginKind.Made)).ToList();
        return (open.Count == 0, looked.Concat(held), open.TrueForAll(IsVague));
    }

    /// <summary>Whether the map or set was made with a comparer, which says itself what is equal.</summary>
    private bool HasComparer(Origin collection, HashSet<IOperation> seen)
    {
        if (collection is not { Kind: OriginKind.Made, Choice: { } choice, Frame: { } frame } || !seen.Add(choice))
            return collection.Kind == OriginKind.Made;
        var (source, arguments) = choice switch
        {
            IObjectCreationOperation creation => (null, creation.Arguments),
            IInvocationOperation call => (call.Instance, call.Arguments),
            _ => (null, []),
        };
        return arguments.Any(static argument => argument.Parameter?.Type.Name == "IEqualityComparer"
                && MemberUse.Strip(argument.Value) is not (ILiteralOperation or IDefaultValueOperation
                    or IPropertyReferenceOperation { Property.ContainingType.Name: "EqualityComparer" }))
            || (source is not null && types.IsUnordered(source.Type) && origins.OriginsOf(source, frame, CancellationToken.None).All(one => HasComparer(one, seen)));
    }

    /// <summary>What these return, or leave, has one of those that are equal: how many that are, shows.</summary>
    private static readonly ImmutableHashSet<string> Gathering = ["Distinct", "ToHashSet", "Union", "UnionWith"];

    /// <summary>
    /// Whether only objects of one collection are gathered, for another reason than to find equal ones among them. These objects are
    /// assumed to be different. But an object may be gathered twice if it was searched for, or if it is in two parts of the collection.
    /// Then the result must be a set that is only searched.
    /// </summary>
    private bool AreOfOne(
        IOperation gathering, IMethodSymbol method, IOperation[] sequences, (Frame Frame, Frame? Given) at, CancellationToken cancellation)
    {
        var gathered = sequences.SelectMany(sequence => origins.ElementsOf(sequence, at.Frame, cancellation, at.Given)).ToList();
        if (gathered.Count == 0 || gathered.Exists(one => one.Kind != OriginKind.Element || !one.IsAmong(gathered[0])))
            return false;
        var isEachOnce = gathered is [{ Choice: var choice }] && Array.IndexOf(sequences, choice) >= 0;
        return !isEachOnce || (method is { Name: "ToHashSet", TypeArguments: [var type] }
            && (type is { TypeKind: TypeKind.Class, IsRecord: false } || IsOnlySearched(gathering, at.Frame)));
    }

    private static readonly ImmutableHashSet<string> Searching =
        ["Contains", "Remove", "Add", "Overlaps", "SetEquals", "IsSubsetOf", "IsSupersetOf"];

    /// <summary>Whether nobody counts or enumerates what a new set holds.</summary>
    private static bool IsOnlySearched(IOperation set, Frame frame)
    {
        var user = set.Parent;
        while (user is IConversionOperation or IParenthesizedOperation)
            user = user.Parent;
        return user is IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } }
            ? IsOnlySearched(local, frame) : IsSearch(user);
    }

    private static bool IsOnlySearched(ILocalSymbol set, Frame frame) => frame.Body.Operations.All(part =>
        part is not ILocalReferenceOperation reference || !SymbolEqualityComparer.Default.Equals(reference.Local, set)
        || IsSearch(reference.Parent));

    private static bool IsSearch(IOperation? user) => user switch
    {
        IInvocationOperation { Instance: not null, TargetMethod.Name: var name } => Searching.Contains(name),
        IMethodReferenceOperation { Method.Name: var name } => Searching.Contains(name),
        _ => false,
    };

    /// <summary>
    /// Whether a loop through the elements of a collection asks a set or map that it fills whether an equal element came before.
    /// </summary>
    private static bool LooksForEqual(IOperation lookup, ILocalSymbol filled, SyntaxNode rounds, Frame frame) => lookup switch
    {
        IInvocationOperation { TargetMethod.Name: "TryAdd" } => true,
        IInvocationOperation { TargetMethod: { Name: "Add", ContainingType.Arity: 1 } } add =>
            add.Parent is not IExpressionStatementOperation || !IsOnlySearched(filled, frame),
        IInvocationOperation { TargetMethod.Name: not "Add" } =>
            frame.Body.Operations.Any(part => rounds.Span.Contains(part.Syntax.Span) && FilledBy(part) is { } local
                && SymbolEqualityComparer.Default.Equals(local, filled)),
        _ => false,
    };

    private static ILocalSymbol? FilledBy(IOperation operation) => operation switch
    {
        IInvocationOperation { TargetMethod.Name: "Add", Instance: ILocalReferenceOperation { Local: var set } } => set,
        ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Instance: ILocalReferenceOperation { Local: var map } } } => map,
        _ => null,
    };

    /// <summary>Whether the elements come out of a set, which has each of them once.</summary>
    private bool AreDifferent(IOperation sequence) => MemberUse.Strip(sequence) switch
    {
        IInvocationOperation { TargetMethod: { Name: "Where" or "Skip" or "Take" or "Reverse" or "AsEnumerable" or "ToList" or "ToArray",
            ContainingType.Name: nameof(Enumerable) } } chosen =>
            AreDifferent(chosen.Arguments[0].Value),
        IInvocationOperation { TargetMethod: var method } ordered when OrderKeys.IsOrdering(method) =>
            AreDifferent(ordered.Arguments[0].Value),
        { Type: INamedTypeSymbol { Arity: 1 } set } => types.IsKeyed(set),
        _ => false,
    };

    private static bool IsByReference(IOperation comparison, ITypeSymbol? type) => comparison switch
    {
        IInvocationOperation { TargetMethod.Name: "ReferenceEquals" } => true,
        IBinaryOperation { OperatorMethod: null } => true,
        // Of immutable arrays, the arrays behind them are compared.
        IBinaryOperation => type is { Name: "ImmutableArray" },
        _ => type is { TypeKind: TypeKind.Class, IsRecord: false } or { Name: "ImmutableArray" },
    };
}
