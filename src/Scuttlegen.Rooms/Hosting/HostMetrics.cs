using System.Diagnostics.Metrics;

namespace Scuttlegen.Rooms;

/// <summary>The metrics of a host. The reference page on telemetry is made from them.</summary>
internal static class HostMetrics
{
    /// <summary>Reports the metrics until the result is disposed. The host is read only when they are collected.</summary>
    public static Meter Observe<TState>(RoomHost<TState> host)
    {
        var meter = new Meter(StoreTelemetry.MeterName);
        KeyValuePair<string, object?>[] tags = [new("scuttlegen.rooms.state", typeof(TState).Name)];
        Count("scuttlegen.rooms.open", "{room}", "The open rooms of a host.", () => host.Rooms.Count);
        Count("scuttlegen.rooms.connections", "{connection}", "The connections of devices to a host.", () => host.Sessions.Count);
        Count(
            "scuttlegen.rooms.failing",
            "{room}",
            "The rooms that cannot open, are paused, or have an effect or a projection that is stuck.",
            () => host.Progress.CountStuckRooms(host.Progress.FindKnown()));
        meter.CreateObservableGauge(
            "scuttlegen.rooms.backlog.age",
            () => new Measurement<double>(host.Progress.SecondsOfOldest(host.Progress.FindKnown()), tags),
            "s",
            "How long the oldest unfinished work of a host has waited, in open and closed rooms.");
        meter.CreateObservableCounter(
            "scuttlegen.rooms.mirror.full_checks",
            () => host.Parts.Settings.Duties.FullChecks.Select(each => new Measurement<long>(
                each.Value, [.. tags, new("scuttlegen.mirror", each.Key.Mirror), new("scuttlegen.entity", each.Key.Entity)])),
            "{write}",
            "The writes after which a mirror is checked in all rooms, by mirror and entity.");
        return meter;

        void Count(string name, string unit, string description, Func<int> count) =>
            meter.CreateObservableUpDownCounter(name, () => new Measurement<int>(count(), tags), unit, description);
    }
}
