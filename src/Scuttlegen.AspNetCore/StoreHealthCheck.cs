using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Monitoring;

namespace Scuttlegen.AspNetCore;

/// <summary>Judges all stores of one type that are registered under the same key, or without one.</summary>
internal sealed class StoreHealthCheck(IServiceProvider services, Type type, object? serviceKey, StoreCheckOptions options) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var stores = services.GetRegisteredStores()
            .Where(store => store.Type == type && Equals(store.ServiceKey, serviceKey))
            .DistinctBy(static store => store.Room)
            .ToList();
        if (stores.Count == 0)
        {
            var key = serviceKey is null ? "" : $" under the key '{serviceKey}'";
            throw new InvalidOperationException(
                $"The health check '{context.Registration.Name}' finds no store: '{type.Name}' is not registered{key}.");
        }

        var findings = stores.ConvertAll(store => (Store: store, Finding: Judge(store, context.Registration.FailureStatus)));
        var data = new Dictionary<string, object>(StringComparer.Ordinal);
        foreach (var (store, _) in findings) Describe(store, stores.Count == 1 ? "" : $"{store.Room}: ", data);
        var worst = findings.MinBy(static found => found.Finding.Status).Finding;
        var description = string.Join(
            " ", findings.Select(found => stores.Count == 1 ? found.Finding.Message : $"{found.Store.Room}: {found.Finding.Message}"));
        return Task.FromResult(new HealthCheckResult(worst.Status, description, worst.Exception, data));
    }

    private Finding Judge(RegisteredStore registered, HealthStatus failed)
    {
        if (registered.Failure is { } failure) return new(failed, $"The store could not be opened: {failure.Message}", failure);
        if (registered.Store is not { } store)
        {
            return new(
                failed, string.Create(CultureInfo.InvariantCulture, $"The store is being opened ({registered.OpeningProgress:P0})."));
        }

        var health = store.Health;
        var isBriefOutage = health.ArchiveFailure?.Problem == ArchiveProblem.Unreachable
            && health.ArchiveFailingFor < options.ArchiveGracePeriod;
        if (isBriefOutage) health = health with { ArchiveFailure = null };
        var problems = FindByOptions(store, health)
            .Concat(health.Problems.Select(static problem => (problem.Severity, problem.Message)))
            .Where(static problem => problem.Severity > ProblemSeverity.Notice)
            .OrderByDescending(static problem => problem.Severity)
            .ToList();
        if (problems.Count > 0)
        {
            return new(
                problems[0].Severity == ProblemSeverity.Unhealthy ? failed : HealthStatus.Degraded,
                string.Join(' ', problems.Select(static problem => problem.Message).Distinct()),
                health.Fault ?? health.Halt?.Reason);
        }

        // A server that others dial is disconnected whenever nobody is there. So the number of peers decides, and this only explains it.
        var reason = health.Disconnection is { } disconnection ? $" {disconnection.Message}" : "";
        var peers = store.Peers;
        var counted = options.PeerFilter is { } filter ? peers.Count(filter) : peers.Length;
        var present = $"Other peers that are present: {peers.Length}." + (counted < peers.Length ? $" Peers that count: {counted}." : "");
        return counted < options.MinPeers
            ? new(HealthStatus.Degraded, $"{present} At least {options.MinPeers} are expected.{reason}")
            : new(HealthStatus.Healthy, $"The store is open. {present}{reason}");
    }

    /// <summary>Finds where the store misses the application's requirements.</summary>
    private IEnumerable<(ProblemSeverity Severity, string Message)> FindByOptions(IGossipStore store, StoreHealth health)
    {
        if (options.RequiresFirstSync is null && store.AwaitsFirstSync)
            yield return (ProblemSeverity.Unhealthy, "The store has opened with an empty log, and has not synced yet.");
        if (options.RequiresFirstSync == true && store.Sync.Status is { HasSynced: false } first)
            yield return (ProblemSeverity.Unhealthy, $"The store has never synced. {first.Detail}");
        if (options.RestoreTimeout is { } longest && store.Sync.TimeSinceRestore is { } waited)
        {
            var severity = waited < longest ? ProblemSeverity.Unhealthy : ProblemSeverity.Degraded;
            yield return (severity, $"The storage is a copy or a restored backup, and has not caught up. {store.Sync.Status.Detail}");
        }

        if (options.RequiresWriteAccess && !store.Sync.MayWrite)
            yield return (ProblemSeverity.Unhealthy, $"This peer may not write. Let an owner grant {store.Source.Peer} the role Writer.");
        if (options.SyncTimeout is { } timeout && store.Sync.TimeSinceSync is var age && age > timeout)
        {
            var status = store.Sync.Status;
            var summary = $"It is {status.Phase}, with {status.PendingCount} pending updates.";
            yield return (ProblemSeverity.Unhealthy, $"The store has not synced for {age.TotalSeconds:0} s. {summary}");
            yield return (ProblemSeverity.Unhealthy, status.Detail);
        }

        if (health.StoringFor <= options.StoringTimeout) yield break;
        var hanging = $"The storage has been writing for {health.StoringFor.TotalSeconds:0} s.";
        yield return (ProblemSeverity.Degraded, $"{hanging} Until it is done, updates are neither durable nor sent.");
    }

    /// <summary>Adds numbers and names for dashboards.</summary>
    private static void Describe(RegisteredStore registered, string prefix, Dictionary<string, object> data)
    {
        if (registered.Store is not { } store)
        {
            data[prefix + "openingProgress"] = registered.OpeningProgress;
            return;
        }

        var statistics = store.Statistics;
        data[prefix + "source"] = store.Source.ToString();
        data[prefix + "peers"] = statistics.Peers;
        data[prefix + "updates"] = statistics.Updates;
        data[prefix + "updatesMissing"] = statistics.UpdatesMissing;
        data[prefix + "pendingBytes"] = statistics.PendingBytes;
        data[prefix + "storingSeconds"] = store.Health.StoringFor.TotalSeconds;
    }

    private readonly record struct Finding(HealthStatus Status, string Message, Exception? Exception = null);
}
