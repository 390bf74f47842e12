using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4025: a reducer numbers new items by the state, and other actions can refer to these numbers.</summary>
internal sealed class CountedIdRule() : ReducerRule(Descriptor, needsCrdts: false)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.CountedId,
        "Id from a count changes after a late update",
        "{0} takes an id from '{1}' ({2}), so a late update renumbers the item, and an action such as '{3}' then hits another "
            + "one; use a Guid from 'context[\"id\"].NewGuid()' or from the action; if old logs must replay as they did, do that in a new "
            + "reducer with 'Since'",
        RuleDescriptor.State,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "A late update is ordered before others, which are then reduced again. Their counts change, but their actions do not.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.CountedId));

    public override bool Concerns(EntryKind kind) => kind == EntryKind.Reducer;

    public override void Enter(Frame frame, Reading reading)
    {
        var reducer = frame.Entry.Method;
        if (!Reducers.IsForSharedUpdates(reducer))
            return;
        foreach (var id in frame.Body.Operations.Select(operation => IdIn(operation, reducer.ReturnType)).OfType<IOperation>())
        {
            if (CounterOf(id, frame, reading, []) is { } counter && FindActionWith(id.Type, frame, reading) is { } action)
                reading.Report(Variables.Resolve(id), frame, counter, action.Name);
        }
    }

    /// <summary>The value that an operation uses as the id of an item, or as the key of a new entry.</summary>
    private static IOperation? IdIn(IOperation operation, ITypeSymbol state) => operation switch
    {
        IArgumentOperation { Parent: IObjectCreationOperation, Parameter: { } parameter } given when IsId(parameter, state) => given.Value,
        IArgumentOperation { Parent: IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor }, Parameter: { } next } given
            when IsId(next, state) => given.Value,
        IArgumentOperation { Parameter.Name: "key", Parent: { } use } given when AddsEntry(use) => given.Value,
        ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } given when IsId(target.Member, state) => given.Value,
        _ => null,
    };

    private static bool AddsEntry(IOperation use) =>
        use is IInvocationOperation { TargetMethod.Name: "Add" or "TryAdd" or "SetItem" or "Set" } || Locals.IsWritten(use);

    // 'Id' and 'TodoId' are the id of a TodoItem, but 'OwnerId' is not.
    private static bool IsId(ISymbol member, ITypeSymbol state) => member.Name.EndsWith("Id", StringComparison.OrdinalIgnoreCase)
        && member.ContainingType.Name.IndexOf(member.Name.Substring(0, member.Name.Length - 2), StringComparison.OrdinalIgnoreCase) >= 0
        && !SymbolEqualityComparer.Default.Equals(member.ContainingType, state);

    /// <summary>The name of the state's count, maximum or counter from which a value is computed.</summary>
    private static string? CounterOf(IOperation value, Frame frame, Reading reading, HashSet<IOperation> seen)
    {
        foreach (var (source, inner) in reading.SourcesOf(value, frame).Where(found => seen.Add(found.Operation)))
        {
            var counted = source is IBinaryOperation sum && IsSuccessor(sum) ? sum.LeftOperand : source;
            var name = NameOf(counted);
            if (name is not null && (counted != source || IsCounter(counted, name)) && reading.RootsOf(counted, inner).HasFlag(Roots.State))
                return name;
            if (PartsOf(source).Select(part => CounterOf(part, inner, reading, seen)).OfType<string>().FirstOrDefault() is { } inPart)
                return inPart;
            if (counted != source && IdBehind(counted, inner, reading) is { } last && frame.Pass.Includes(8))
                return last;
        }

        return null;
    }

    private static string? NameOf(IOperation value) =>
        (value as IMemberReferenceOperation)?.Member.Name ?? (value as IInvocationOperation)?.TargetMethod.Name;

    // As in '(Items.LastOrDefault()?.Id ?? 0) + 1'.
    private static string? IdBehind(IOperation value, Frame frame, Reading reading) => reading.SourcesOf(value, frame)
        .Where(static source => NameOf(source.Operation)?.EndsWith("Id", StringComparison.Ordinal) == true)
        .Where(source => reading.RootsOf(source.Operation, source.Frame).HasFlag(Roots.State))
        .Select(static source => NameOf(source.Operation))
        .FirstOrDefault();

    private static bool IsSuccessor(IBinaryOperation sum) =>
        sum is { OperatorKind: BinaryOperatorKind.Add, RightOperand.ConstantValue.Value: 1 or 1L or 1U or 1UL };

    private static bool IsCounter(IOperation value, string name) => name switch
    {
        "Count" or "LongCount" => true,
        "Length" => value is not IMemberReferenceOperation { Instance.Type.SpecialType: SpecialType.System_String },

        // A maximum that is used as it is refers to an item that exists.
        "Max" => value.Parent is not (IArgumentOperation or ISimpleAssignmentOperation),
        "Next" or "NextKey" or "NextNumber" or "Counter" or "IdCounter" => true,
        _ => name.StartsWith("Next", StringComparison.Ordinal) && name.EndsWith("Id", StringComparison.OrdinalIgnoreCase),
    };

    private static IEnumerable<IOperation> PartsOf(IOperation value) => value switch
    {
        IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } or IIncrementOrDecrementOperation => value.ChildOperations,
        IInterpolatedStringOperation or IInterpolationOperation => value.ChildOperations,
        IInvocationOperation { TargetMethod.Name: nameof(ToString), Instance: { } number } => [number],
        IObjectCreationOperation { Arguments: [var only] } => [only.Value],
        _ => [],
    };

    // A number that no other action can carry is only shown, and may change.
    private static ITypeSymbol? FindActionWith(ITypeSymbol? id, Frame frame, Reading reading)
    {
        var reducer = frame.Entry.Method;
        var reducers = Reducers.In(reading.Compilation)
            .Where(Reducers.IsForSharedUpdates)
            .Where(other => SymbolEqualityComparer.Default.Equals(other.ReturnType, reducer.ReturnType))
            .ToLookup(other => SymbolEqualityComparer.Default.Equals(other, reducer), static other => other.Parameters[1].Type);

        // A reducer of an interface also takes the other actions, but they can be told from this one only in an implementation.
        var wide = reducers[false].Concat(reducers[true].Where(own => !SymbolEqualityComparer.Default.Equals(own, frame.Action)));
        var implementations = wide.OfType<INamedTypeSymbol>().Where(static type => type.IsAbstract)
            .SelectMany(Dispatch.For(reading.Compilation).TypesBelow)
            .Where(type => !SymbolEqualityComparer.Default.Equals(type, frame.Action) && frame.Pass.Includes(8));
        return reducers[false].Concat(implementations).FirstOrDefault(action => MemberTypesOf(action).Any(member => Carries(member, id)));
    }

    private static IEnumerable<ITypeSymbol> MemberTypesOf(ITypeSymbol action) => action.GetMembers()
        .Where(static member => member is { IsStatic: false, Kind: SymbolKind.Property or SymbolKind.Field })
        .Select(FirstState.TypeOf)
        .OfType<ITypeSymbol>();

    private static bool Carries(ITypeSymbol member, ITypeSymbol? id) => member.GetMembers("Id").Select(FirstState.TypeOf)
        .Concat((member as INamedTypeSymbol)?.TypeArguments ?? [])
        .Append(member)
        .Contains(id, SymbolEqualityComparer.Default);
}
