using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>What running a member may do, in itself or through whatever it runs.</summary>
/// <param name="Effects">The least trace to each cause, in <see cref="Trace"/>'s order.</param>
/// <param name="Flow">What it does with the objects that it is given.</param>
/// <param name="Cost">Its part of an entry point's budget, without its callees. One member of a cycle carries the whole cost.</param>
internal sealed record MethodSummary(ImmutableArray<Trace> Effects, FlowSummary Flow, long Cost);

/// <summary>How closely the code of an entry point is analyzed.</summary>
internal enum Depth
{
    /// <summary>Objects are followed through all members.</summary>
    Detailed,

    /// <summary>All members are read, but objects are followed only through small ones.</summary>
    Quick,

    /// <summary>The quick analysis, of only the members within the <see cref="Horizon"/>.</summary>
    Nearest,
}

/// <summary>
/// The summaries of the analysis at one <see cref="Effects.Depth"/>. They are the least fixpoint over the call graph, so the order of
/// questions does not show. Safe for use by many threads: one thread solves a component, and others that need it wait.
/// </summary>
internal sealed class Summaries(
    FlowContext context, Func<Callee, CancellationToken, MethodFacts> factsOf, ProgramReach program, Suppressions suppressions,
    Depth depth)
{
    /// <summary>The steps that each operation in the source gets for free. Large but plain code therefore needs no budget.</summary>
    private const int FreeStepsPerOperation = 100;

    /// <summary>The further steps that the detailed analysis may take for all the code that one entry point reaches.</summary>
    private const long StepsPerEntryPoint = 9_000_000;

    /// <summary>The part of these that one member or one cycle of calls may take.</summary>
    private const long StepsPerComponent = 2_500_000;

    /// <summary>Generic code is read once for each set of type arguments. One entry point may reach this many such copies.</summary>
    private const int MaxCopies = 2_000;

    private readonly ConcurrentDictionary<Callee, MethodSummary> _summaries = new();
    private readonly ConcurrentDictionary<Callee, bool> _tooCostly = new();
    private readonly ConcurrentDictionary<int, object> _claims = new();
    private readonly object _publishing = new();
    private long _steps;

    public Depth Depth => depth;

    /// <inheritdoc cref="EffectEngine.Steps"/>
    public long Steps => Interlocked.Read(ref _steps);

    /// <summary>The summary of a member that a solved root reaches.</summary>
    public MethodSummary Of(Callee member) => _summaries[member];

    /// <summary>What the member's own source says.</summary>
    public MethodFacts FactsOf(Callee member, CancellationToken cancellation) => factsOf(member, cancellation);

    /// <summary>The calls in the member's own source, each with what it may run.</summary>
    public ImmutableArray<Call> CallsOf(Callee member, CancellationToken cancellation) => context.Calls.CallsOf(member, cancellation);

    /// <summary>Whether code with this keeper can run in an entry point. Code without a keeper always can.</summary>
    public bool Runs(ISymbol? keeper, CancellationToken cancellation) => keeper is null || program.Reads(keeper, cancellation);

    /// <summary>A solved root's uses of libraries, directly or through the members that it reaches.</summary>
    public LibraryUse LibraryUseOf(Callee root, CancellationToken cancellation) => DepthFirst
        .From([root], callee => context.Calls.CalleesOf(callee, cancellation))
        .Aggregate(LibraryUse.None, (all, callee) => context.LibraryUses.TryGetValue(callee, out var use) ? all | use : all);

    /// <summary>Summarizes everything that <paramref name="root"/> reaches.</summary>
    /// <returns>
    /// Whether that stays within the budget. The quick analysis always does. Components that were solved earlier count with what they cost
    /// then, so the answer does not depend on which entry point comes first.
    /// </returns>
    public bool TrySolve(Callee root, CancellationToken cancellation)
    {
        var (copies, isTooMuch) = (0, false);
        var reached = DepthFirst.From([root], callee =>
        {
            cancellation.ThrowIfCancellationRequested();
            isTooMuch |= _tooCostly.ContainsKey(callee) || (callee.Types is not null && ++copies > MaxCopies);
            return isTooMuch ? [] : context.Calls.CalleesOf(callee, cancellation);
        }).ToList();
        if (isTooMuch)
            return false;
        long cost;
        // A cycle is published under this lock, so it is left out as a whole. Half of it would not look like a cycle.
        lock (_publishing)
        {
            cost = reached.Sum(callee => _summaries.TryGetValue(callee, out var solved) ? solved.Cost : 0);
            reached.RemoveAll(_summaries.ContainsKey);
        }

        var cycles = new Cycles<Callee>(reached, callee => context.Calls.CalleesOf(callee, cancellation));
        var recursion = RecursionIn(cycles, cancellation);
        foreach (var component in cycles.CalleesFirst)
        {
            if (cost > StepsPerEntryPoint || !TrySolve(component, cycles.IsInCycle(component[0]), recursion, cancellation))
                return false;
            cost += component.Sum(callee => _summaries[callee].Cost);
        }

        return cost <= StepsPerEntryPoint;
    }

    /// <summary>
    /// Solves one strongly connected component, unless another thread has. A thread that holds a claim waits for no other, because all
    /// callees outside the component are solved.
    /// </summary>
    private bool TrySolve(List<Callee> component, bool isCycle, RecursiveCalls recursion, CancellationToken cancellation)
    {
        // Threads find the members in different orders. If two components get the same claim, they are solved one after the other.
        var claim = _claims.GetOrAdd(component.Aggregate(0, static (hash, one) => hash ^ one.GetHashCode()), static _ => new object());
        while (!Monitor.TryEnter(claim, millisecondsTimeout: 50))
            cancellation.ThrowIfCancellationRequested();
        try
        {
            if (!_summaries.ContainsKey(component[0]) && !_tooCostly.ContainsKey(component[0]))
                Solve(component, isCycle, recursion, cancellation);
        }
        catch (Exception stopped) when (depth == Depth.Detailed
            && stopped is BudgetExceededException or InsufficientExecutionStackException)
        {
            component.ForEach(callee => _tooCostly[callee] = true);
        }
        finally
        {
            Monitor.Exit(claim);
        }

        return _summaries.ContainsKey(component[0]);
    }

    private void Solve(List<Callee> component, bool isCycle, RecursiveCalls recursion, CancellationToken cancellation)
    {
        var free = FreeStepsPerOperation * component.Sum(one => one.Choice?.Members.Length ?? (long)factsOf(one, cancellation).Size);
        // The limit does not depend on what the caller has spent, so the result holds for all entry points.
        var budget = depth == Depth.Detailed ? new Budget(free + StepsPerComponent) : null;
        var flows = new FlowFixpoint(
            context, member => factsOf(member, cancellation), recursion,
            callee => _summaries.TryGetValue(callee, out var solved) ? solved.Flow : null, budget, cancellation);
        flows.Solve(component, isCycle);
        var effects = EffectsOf(component, flows, cancellation);
        var cost = Math.Max(0, (budget?.Spent ?? 0) - free);
        lock (_publishing)
        {
            foreach (var callee in component)
                _summaries[callee] = new MethodSummary(effects.Of(callee), flows.Of(callee), callee.Equals(component[0]) ? cost : 0);
        }

        Interlocked.Add(ref _steps, flows.Steps);
    }

    /// <summary>
    /// The cycles that count as recursion. A cycle does not count if one of its members checks that there is stack left. Code that an
    /// object keeps for later counts only if it leads to a member that runs such code again.
    /// </summary>
    private RecursiveCalls RecursionIn(Cycles<Callee> cycles, CancellationToken cancellation)
    {
        var calls = cycles.CalleesFirst.SelectMany(static cycle => cycle).Where(cycles.IsInCycle).ToDictionary(
            static callee => callee,
            callee => callee.Choice is not null || StackGuard.IsIn(callee.Symbol, context.Bodies, cancellation) ? []
                : context.Calls.CallsOf(callee, cancellation).Where(call => Counts(callee, call)).ToList());
        var counted = Cycles<Callee>.Of(calls.Keys, callee => callee.Choice?.Members ?? calls[callee].Select(static call => call.Callee));
        return new RecursiveCalls(counted, callee => calls[callee], context.Calls.Dispatch.IsHeldThroughBase);

        bool Counts(Callee caller, Call call) => cycles.IsRecursive(caller, call.Callee)
            && (factsOf(caller, cancellation).KeeperOf(call) is not { } keeper
                || (call.Keeper is null && LeadsToReader(call.Callee, keeper)));

        bool LeadsToReader(Callee start, ISymbol keeper) => DepthFirst.From([start], next => context.Calls.CalleesOf(next, cancellation))
            .Any(next => next.Choice is null && factsOf(next, cancellation).KeptCodeRead.Contains(keeper, SymbolEqualityComparer.Default));
    }

    /// <summary>The effects of one strongly connected component: each member's own, and those of what it calls.</summary>
    private EffectSpread EffectsOf(List<Callee> component, FlowFixpoint flows, CancellationToken cancellation)
    {
        var spread = new EffectSpread(component, callee => _summaries[callee].Effects);
        foreach (var caller in component)
        {
            foreach (var member in caller.Choice?.Members ?? [])
                spread.Connect(caller, member, trace => ThroughSlot(trace, member, cancellation));
            if (caller.Choice is not null)
                continue;

            var facts = factsOf(caller, cancellation);
            foreach (var effect in facts.Effects)
                OfferOwn(new Trace(caller.Symbol, effect), effect.Sink);
            foreach (var finding in flows.Of(caller).Findings)
                OfferOwn(finding.Trace.ArisingAt(finding.Site), finding.Site);

            var isInitializer = caller.Symbol is not IMethodSymbol { MethodKind: not MethodKind.StaticConstructor }
                || AutoAccessors.IsAccessor(caller.Symbol);
            var calls = context.Calls.CallsOf(caller, cancellation)
                .Where(call => !call.Callee.Equals(caller) && spread.MayHaveEffects(call.Callee))
                .Select(call => (call.Callee, call.Told, call.IsAssumed, facts.KeeperOf(call)));
            foreach (var (callee, told, isAssumed, keeper) in calls.Distinct())
            {
                spread.Connect(caller, callee, trace => (trace.Effect.Category & told) == 0 && Runs(keeper, cancellation)
                    ? new Trace(caller.Symbol, isInitializer ? Weakened(trace) : trace, isAssumed)
                    : null);
            }

            void OfferOwn(Trace trace, SyntaxNode place)
            {
                if (Runs(facts.KeeperOf(place), cancellation) && !suppressions.Cover(trace, cancellation))
                    spread.Offer(caller, trace);
            }
        }

        spread.Finish(cancellation);
        return spread;
    }

    private Trace? ThroughSlot(Trace trace, Callee member, CancellationToken cancellation)
    {
        var presence = trace.IsDoubtful ? Presence.Created : program.PresenceOf(member.Symbol, cancellation);
        return presence == Presence.Never ? null : Weakened(trace).Doubted(trace.IsDoubtful || presence == Presence.Elsewhere);
    }

    /// <summary>A write is not certain behind one of several implementations, or behind an initializer that runs only once.</summary>
    private static Trace Weakened(Trace trace) => trace.Effect.Category == EffectCategory.StaticWrite ? trace.Uncertain() : trace;
}
