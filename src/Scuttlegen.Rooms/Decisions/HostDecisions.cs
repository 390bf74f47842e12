using System.Collections.Immutable;
using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Checks the application's decisions at the start, and has what those of all rooms share.</summary>
internal sealed class HostDecisions<TState>
{
    /// <exception cref="InvalidOperationException">A decision names an action that the store does not reduce.</exception>
    public HostDecisions(RoomSettings<TState> settings, IServiceProvider services)
    {
        var table = settings.CreateTable();
        var decisions = settings.Duties.Decisions;
        Routes = EffectRoute.Plan(table, decisions.Select(static decision => (decision.Action.Name, decision.Action)));
        if (Routes.FirstOrDefault(static route => route.IsEmpty) is { } unused)
            throw new InvalidOperationException($"Decide names '{unused.Name}', but the store '{table.StoreName}' reduces no such action.");
        Handlers = [.. Routes.Zip(decisions.Select(static decision => decision.Handle))];
        Tables = services.GetRequiredKeyedService<IDecisionTables>(settings.Duties.DecisionDatabase);
        ExplainRefusal = settings.Duties.ExplainRefusal;
    }

    /// <summary>The actions that each decision gets.</summary>
    public ImmutableArray<EffectRoute> Routes { get; }

    /// <summary>The application's handlers, in the order in which they were added. Each gets the room's name first.</summary>
    public ImmutableArray<(EffectRoute Route, Func<string, DecisionCall<TState>, Task<Outcome>> Handle)> Handlers { get; }

    /// <summary>The application's database.</summary>
    public IDecisionTables Tables { get; }

    public Func<Update, DbException, IReason?>? ExplainRefusal { get; }
}

/// <summary>One call of a decision's handler. The update is one action, after its upcasts; the state is that before its group.</summary>
internal sealed record DecisionCall<TState>(
    Update Update, TState State, string? UserId, DateTimeOffset ServerTime, IServiceProvider Services, CancellationToken CancellationToken)
{
    public bool IsStateRead { get; private set; }

    public TState State
    {
        get
        {
            IsStateRead = true;
            return field;
        }
    } = State;
}

/// <summary>A handler's verdict, with its answers or its reason.</summary>
internal sealed record Outcome(bool IsAccepted, IGossipAction[] Answers, IReason? Reason);
