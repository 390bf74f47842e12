using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Checks the duties at the start, and has what those of all rooms share.</summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class HostDuties<TState>
#pragma warning restore CA1001
{
    // A room's decisions wait while one of its mirrors reads.
    private static readonly TimeSpan LongestQuery = TimeSpan.FromMinutes(2);

    private readonly RoomScopes _scopes;
    private readonly TimeProvider _time;
    private readonly SemaphoreSlim _queries;

    /// <exception cref="InvalidOperationException">The store lacks something that a duty needs.</exception>
    public HostDuties(RoomSettings<TState> settings, IServiceProvider services, RoomScopes scopes, TimeProvider time)
    {
        _scopes = scopes;
        _time = time;
        _queries = new SemaphoreSlim(settings.Options.MaxProjectionWrites);
        Settings = settings.Duties;
        var table = settings.CreateTable();
        if (!settings.HasOwner || !table.HasAuthority)
        {
            throw new InvalidOperationException(
                "Decide, Mirror and Schedule need a state with AccessControl, and HasAuthority = true in [GossipStore].");
        }

        Routes = EffectRoute.Plan(table, Settings.Decisions.Select(static decision => (decision.Action.Name, decision.Action)));
        if (Routes.FirstOrDefault(static route => route.IsEmpty) is { } unused)
            throw new InvalidOperationException($"Decide names '{unused.Name}', but the store '{table.StoreName}' reduces no such action.");
        if (Settings.Mirrors.Find(mirror => !table.ActionTypes.Contains(mirror.Action)) is { } unmarked)
            throw new InvalidOperationException($"Mark the table of '{unmarked.Row.Name}' in '{typeof(TState).Name}' with [Mirrored].");
        if (Settings.DecisionDatabase is { } key) Tables = services.GetRequiredKeyedService<IDecisionTables>(key);
    }

    public DutySettings<TState> Settings { get; }

    /// <summary>The actions that each decision gets.</summary>
    public ImmutableArray<EffectRoute> Routes { get; }

    /// <summary><see langword="null"/> if the host has no decisions.</summary>
    public IDecisionTables? Tables { get; }

    public async Task<object> ReadAsync(Mirror<TState> mirror, string room, CancellationToken stop)
    {
        await _queries.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            // The query may block its thread, or ignore the cancellation.
            return await _scopes.RunAsync(room, userId: null, services => mirror.ReadAsync(room, services, stop))
                .WaitAsync(LongestQuery, _time, stop).ConfigureAwait(false);
        }
        finally
        {
            _queries.Release();
        }
    }
}
