using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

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
        if (health.Fault is { } fault) return new(failed, fault.Message, fault);
        if (health.MissingCut is { } missing) return new(failed, missing.Message);
        if (health.Halt is { } halt) return new(failed, halt.Message, halt.Reason);
        if (health.UnreadableCut is { } cut) return new(failed, health.UpgradeNeeded?.Message ?? cut.Message);
        if (health.UpgradeNeeded is { MinimumVersion: not null } required) return new(failed, required.Message);
        if (health.AuthorityPause is { } pause) return new(failed, pause.Message);

        // Anybody with a key can write an update that seems to need a later Scuttlegen. That must not take a server out of service.
        if (health.UpgradeNeeded is { } upgrade) return new(HealthStatus.Degraded, upgrade.Message);
        if (health.StoringFor > options.StoringTimeout)
        {
            return new(
                HealthStatus.Degraded,
                $"The storage has been writing for {health.StoringFor.TotalSeconds:0} s. "
                + "Until it is done, updates are neither durable nor sent.");
        }

        if (health.Divergence is { } divergence) return new(HealthStatus.Degraded, divergence.Message);
        if (health.ArchiveFailure is { } archive) return new(HealthStatus.Degraded, archive.Message);
        if (health.CutFailure is { } uncut) return new(HealthStatus.Degraded, $"The log cannot be cut. {uncut}");
        if (health.PoisonUpdate is { } poison) return new(HealthStatus.Degraded, poison.Message);

        // A server that others dial is disconnected whenever nobody is there. So the number of peers decides, and this only explains it.
        var reason = health.Disconnection is { } disconnection ? $" {disconnection.Message}" : "";
        var peers = store.Peers;
        var counted = options.PeerFilter is { } filter ? peers.Count(filter) : peers.Length;
        var present = $"Other peers that are present: {peers.Length}." + (counted < peers.Length ? $" Peers that count: {counted}." : "");
        return counted < options.MinPeers
            ? new(HealthStatus.Degraded, $"{present} At least {options.MinPeers} are expected.{reason}")
            : new(HealthStatus.Healthy, $"The store is open. {present}{reason}");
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
