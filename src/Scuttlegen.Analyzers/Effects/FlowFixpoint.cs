using System.Collections.Immutable;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// Finds out what the members of one strongly connected component do with objects. The members of a cycle of calls are run again as long
/// as a callee turns out to do more. Callers of a slot learn about each of its members at once, so most members are run only once.
/// </summary>
/// <param name="context">What is shared by all members.</param>
/// <param name="factsOf">What a member's own source says.</param>
/// <param name="recursion">Which calls lead back.</param>
/// <param name="finished">The summaries of other components.</param>
/// <param name="budget">
/// The budget of the detailed analysis. It is <see langword="null"/> for the quick analysis, whose work is linear in the size of the code:
/// summaries are shortened, each run has a budget of its own, and a cycle gets a fixed number of rounds.
/// </param>
/// <param name="cancellation">Stops it.</param>
internal sealed class FlowFixpoint(
    FlowContext context, Func<Callee, MethodFacts> factsOf, RecursiveCalls recursion, Func<Callee, FlowSummary?> finished, Budget? budget,
    CancellationToken cancellation)
{
    private const int QuickRounds = 3;
    private const int QuickStepsPerOperation = 200;

    private readonly Dictionary<Callee, FlowSummary> _flows = [];
    private readonly HashSet<Callee> _unfinished = [];

    /// <summary>How many members were run and how many summaries were asked for.</summary>
    public int Steps { get; private set; }

    public FlowSummary Of(Callee callee)
    {
        Steps++;
        // A delegate may be called on less than what is known where it is made. Then its choice is not in the call graph.
        return _flows.TryGetValue(callee, out var unfinished) ? unfinished
            : finished(callee) ?? (callee.Choice is { } choice ? Join(choice) : FlowSummary.Nothing);
    }

    /// <summary>Summarizes a component. All its other callees must be finished.</summary>
    /// <exception cref="BudgetExceededException">The detailed analysis has used up its budget.</exception>
    public void Solve(List<Callee> component, bool isCycle)
    {
        if (!isCycle)
        {
            _flows.Add(component[0], component[0].Choice is { } only ? Join(only) : Run(component[0]));
            return;
        }

        var order = SourceOrder.CalleesFirst(component, callee => CalleesOf(callee));
        _unfinished.UnionWith(order);
        var callers = CallersIn(order);
        var choices = new Dictionary<Callee, SlotSummary>();
        foreach (var callee in order)
        {
            _flows.Add(callee, FlowSummary.Nothing);
            if (callee.Choice is not { } choice)
                continue;
            choices.Add(callee, new SlotSummary(choice.Slot, context.Types));
            // Members that are not in the cycle.
            foreach (var member in choice.Members.Where(member => !callers.ContainsKey(member)))
                Add(choices[callee], member, Of(member));
            _flows[callee] = ForCallers(choices[callee].Summary);
        }

        var last = new Dictionary<Callee, FlowSummary>();
        var pending = new HashSet<Callee>(order.Where(static callee => callee.Choice is null));
        for (var round = 0; pending.Count > 0 && (budget is not null || round < QuickRounds); round++)
        {
            foreach (var member in order.Where(pending.Remove))
            {
                var found = last[member] = Run(member);
                budget?.Spend(8 * (found.Size + _flows[member].Size));
                if (_flows[member].Covers(found))
                    continue;
                _flows[member] = ForCallers(_flows[member].Or(found));
                foreach (var caller in callers[member])
                {
                    if (!choices.TryGetValue(caller, out var slot))
                    {
                        pending.Add(caller);
                    }
                    else if (Add(slot, member, found))
                    {
                        _flows[caller] = ForCallers(slot.Summary);
                        pending.UnionWith(callers[caller]);
                    }
                }
            }
        }

        // The last run of a member knew all that the others may do. The union of all its runs may say more than is true.
        _unfinished.Clear();
        foreach (var pair in last)
            _flows[pair.Key] = pair.Value;
        foreach (var choice in choices.Keys)
            _flows[choice] = Join(choice.Choice!);
    }

    private ImmutableArray<Callee> CalleesOf(Callee caller) => context.Calls.CalleesOf(caller, cancellation);

    private FlowSummary ForCallers(FlowSummary summary) => budget is null ? summary.Shortened() : summary;

    private FlowSummary Join(Choice choice)
    {
        var slot = new SlotSummary(choice.Slot, context.Types);
        foreach (var member in choice.Members)
            Add(slot, member, Of(member));
        return ForCallers(slot.Summary);
    }

    private bool Add(SlotSummary slot, Callee member, FlowSummary flow)
    {
        budget?.Spend((32 * flow.Size) + slot.Summary.Size);
        return slot.Add(member, flow);
    }

    private Dictionary<Callee, List<Callee>> CallersIn(List<Callee> cycle)
    {
        var callers = cycle.ToDictionary(static callee => callee, static _ => new List<Callee>());
        foreach (var caller in cycle)
        {
            foreach (var callee in CalleesOf(caller).Where(callers.ContainsKey))
                callers[callee].Add(caller);
        }

        return callers;
    }

    private FlowSummary Run(Callee member)
    {
        cancellation.ThrowIfCancellationRequested();
        Steps++;
        var facts = factsOf(member);
        if (facts == MethodFacts.Unread)
            return FlowSummary.Nothing;
        var interpreter = new Interpreter(new MemberRun(
            context, member, facts, Of, callee => recursion.IsRecursive(member, callee), callee => !_unfinished.Contains(callee),
            budget ?? new Budget(QuickStepsPerOperation * (facts.Size + 10L)), cancellation));
        try
        {
            return ForCallers(interpreter.Run());
        }
        catch (Exception stopped) when (budget is null && stopped is BudgetExceededException or InsufficientExecutionStackException)
        {
            // The entry point is reported as too large to analyze. The member's facts still list its calls.
            return interpreter.FoundSoFar().Shortened();
        }
    }
}
