using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Scuttlegen.Rooms;

/// <summary>Names the work that is stuck. It makes the host only degraded: other rooms still work, and a restart would not help.</summary>
internal sealed class RoomsHealthCheck<TState>(RoomHost<TState> host) : IHealthCheck
{
    private const int MostNamed = 5;

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            return Judge(await host.Progress.FindAsync(cancellationToken).ConfigureAwait(false), failure: null);
        }
        catch (IOException failure)
        {
            return Judge(host.Progress.FindKnown(), failure);
        }
    }

    private HealthCheckResult Judge(List<RoomBacklog> unfinished, Exception? failure)
    {
        var stuckRooms = host.Progress.CountStuckRooms(unfinished);
        var data = new Dictionary<string, object>
        {
            ["openRooms"] = host.Rooms.Count,
            ["connections"] = host.Sessions.Count,
            ["failingRooms"] = stuckRooms,
            ["oldestWorkSeconds"] = host.Progress.SecondsOfOldest(unfinished),
        };
        var problems = new List<string>();
        if (failure is not null) problems.Add("The host's database does not answer.");
        if (stuckRooms > 0) problems.Add($"Rooms with a problem: {stuckRooms}{(host.Progress.MayHaveMore ? " or more" : "")}.");
        var named = host.Progress.StuckOf(unfinished).Take(MostNamed);
        problems.AddRange(named.Select(static work => $"{work.Room}: {work.Problem} Since {work.Since:u}."));
        problems.AddRange(host.Parts.Supervisor.FindFailing(host.Parts.Options.StuckAfter));
        problems.AddRange(host.Parts.Consumers.Mistakes);
        return problems.Count == 0
            ? HealthCheckResult.Healthy("No work is stuck.", data)
            : HealthCheckResult.Degraded(string.Join(' ', problems), failure, data);
    }
}
