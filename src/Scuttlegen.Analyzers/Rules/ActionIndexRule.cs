using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4026: an action selects an item by its index, in a list whose items other updates move.</summary>
internal sealed class ActionIndexRule() : ReducerRule(Descriptor, needsCrdts: false)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.ActionIndex,
        "Index in an action can hit another item",
        "{0} uses an index from its action in '{1}' ({2}), so it hits another item if a late update adds or removes one; give "
            + "each item a Guid, and put that id into the action; if old logs must replay as they did, do that in a new action "
            + "whose reducer has 'Since'",
        RuleDescriptor.State,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "An index is valid only in the list that its author saw.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ActionIndex));

    public override bool Concerns(EntryKind kind) => kind == EntryKind.Reducer;

    public override void Enter(Frame frame, Reading reading)
    {
        if (!Marks.IsForSharedUpdates(frame.Entry.Method))
            return;
        if (IsInListMethod(frame, reading))
            return;

        var lists = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var index in frame.Body.Operations.OfType<IArgumentOperation>().Where(SelectsItem))
        {
            if ((reading.RootsOf(index.Value, frame) & ~Roots.Fresh) != Roots.Action)
                continue;
            if (ListOf(index.Parent!, frame, reading, []) is { } list && lists.Add(list) && IsRearranged(list, frame.Entry.Method, reading))
                reading.Report(index.Value, frame, list);
        }
    }

    // The caller's frame checks a call of the user's own list type. Inside that type, all lists would seem to be the same member.
    private static bool IsInListMethod(Frame frame, Reading reading) =>
        frame.Call is IInvocationOperation call
        && call.Arguments.Any(SelectsItem)
        && frame.Method.ContainingType.AllInterfaces.Any(static type => type.SpecialType == SpecialType.System_Collections_IEnumerable)
        && ListOf(call, frame.Caller!, reading, []) is not null;

    // SCUT4010 reports indexes into CRDTs.
    private static bool SelectsItem(IArgumentOperation argument) =>
        argument.Parameter is { Name: "index", ContainingSymbol.Name: "RemoveAt" or "RemoveRange" or "SetItem" or "ElementAt" or "this[]" }
        && !CrdtTypes.IsInLibrary(argument.Parameter.ContainingType);

    /// <summary>The member of the state on which an operation works, also through copies such as <c>ToBuilder()</c>.</summary>
    private static ISymbol? ListOf(IOperation use, Frame frame, Reading reading, HashSet<IOperation> seen)
    {
        if (!seen.Add(use) || use.ChildOperations.FirstOrDefault() is not { } receiver)
            return null;
        return reading.SourcesOf(receiver, frame)
            .Select(source => source.Operation switch
            {
                IInvocationOperation or IArgumentOperation => ListOf(source.Operation, source.Frame, reading, seen),
                IMemberReferenceOperation list when reading.RootsOf(list, source.Frame).HasFlag(Roots.State) => list.Member,
                _ => null,
            })
            .FirstOrDefault(static list => list is not null);
    }

    // The cells of a game board stay in their places.
    private static bool IsRearranged(ISymbol list, IMethodSymbol reducer, Reading reading) => Marks.ReducersIn(reading.Compilation)
        .Where(other => SymbolEqualityComparer.Default.Equals(other.ReturnType, reducer.ReturnType) && Marks.IsForSharedUpdates(other))
        .Select(other => reading.Values.FrameOf(other, reading.Cancellation))
        .OfType<Frame>()
        .SelectMany(entry => reading.CallsFrom(entry).Select(static call => call.Frame).Prepend(entry).Distinct())
        .SelectMany(frame => frame.Body.Operations.Where(MovesItems).Select(change => ListOf(change, frame, reading, [])))
        .Contains(list, SymbolEqualityComparer.Default);

    private static bool MovesItems(IOperation operation) => operation switch
    {
        IInvocationOperation call => call.TargetMethod.Name
            is "Add" or "AddRange" or "Append" or "Prepend" or "Insert" or "InsertRange"
            or "Remove" or "RemoveAt" or "RemoveAll" or "RemoveRange" or "Sort" or "Reverse",
        _ => operation is ISpreadOperation { Parent: ICollectionExpressionOperation { Elements.Length: > 1 } },
    };
}
