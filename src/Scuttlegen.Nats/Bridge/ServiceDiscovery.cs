using System.Text.Json;

namespace Scuttlegen.Nats.Bridge;

/// <summary>
/// Answers the discovery requests of NATS's service API (ADR-32). The official library replies to any subject, and would be a dependency
/// of all applications that use NATS.
/// </summary>
internal sealed class ServiceDiscovery(string root, PeerId peer, DateTimeOffset started, IEnumerable<Endpoint> endpoints)
{
    public const string Prefix = "$SRV.";

    // The version of the bridge's messages.
    private const string Version = "1.0.0";

    private static readonly Dictionary<string, string> Types = new() { ["PING"] = "ping", ["INFO"] = "info", ["STATS"] = "stats" };

    private readonly string _name = root.Split('.')[0], _id = Guid.NewGuid().ToString("N");

    public IEnumerable<string> Subjects =>
        Types.Keys.SelectMany(verb => new[] { Prefix + verb, $"{Prefix}{verb}.{_name}", $"{Prefix}{verb}.{_name}.{_id}" });

    public BridgeReply Answer(string subject) => BridgeReply.Of(json =>
    {
        var type = Types[subject.Split('.')[1]];
        json.WriteString("type", $"io.nats.micro.v1.{type}_response");
        json.WriteString("name", _name);
        json.WriteString("id", _id);
        json.WriteString("version", Version);
        json.WriteStartObject("metadata");
        json.WriteString("subject", root);
        json.WriteString("peer", peer.ToString());
        json.WriteEndObject();
        if (type == "ping") return;
        if (type == "info") json.WriteString("description", "Values and commands of a Scuttlegen store");
        else json.WriteString("started", started.UtcDateTime);
        json.WriteStartArray("endpoints");
        foreach (var endpoint in endpoints.OrderBy(static endpoint => endpoint.Name, StringComparer.Ordinal))
        {
            json.WriteStartObject();
            json.WriteString("name", endpoint.Name);
            json.WriteString("subject", endpoint.Subject);
            json.WriteString("queue_group", BridgeInbox.QueueGroup);
            if (type == "stats") endpoint.Statistics.WriteTo(json);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    });
}

/// <summary>Counts the requests of one endpoint.</summary>
internal sealed class EndpointStatistics
{
    private readonly Lock _gate = new();
    private long _requests, _errors, _nanoseconds;
    private BridgeError? _lastError;

    public void Add(TimeSpan duration, BridgeError? error)
    {
        lock (_gate)
        {
            (_requests, _nanoseconds) = (_requests + 1, _nanoseconds + (long)duration.TotalNanoseconds);
            if (error is not null) (_errors, _lastError) = (_errors + 1, error);
        }
    }

    public void WriteTo(Utf8JsonWriter json)
    {
        lock (_gate)
        {
            json.WriteNumber("num_requests", _requests);
            json.WriteNumber("num_errors", _errors);
            json.WriteString("last_error", _lastError.ToString());
            json.WriteNumber("processing_time", _nanoseconds);
            json.WriteNumber("average_processing_time", _nanoseconds / Math.Max(1, _requests));
        }
    }
}
