using System.Text.Json;

namespace Scuttlegen.Inspector;

/// <content>Other peers: who holds what, what is on its way, and what is wrong.</content>
internal sealed partial class StoreInspector
{
    private void ListPeers(Utf8JsonWriter json)
    {
        json.WriteString("self", _health.Source.ToString());
        json.WriteStartArray("peers");
        foreach (var peer in _store.GetPeers())
        {
            json.WriteStartObject();
            json.WriteString("source", peer.Info.Source.ToString());
            json.WriteString("name", peer.Info.Name);
            json.WriteString("build", peer.Info.Build?.ToString());
            json.WriteString("rules", peer.Info.Rules.ToString());
            json.WriteBoolean("keepsHistory", peer.Info.KeepsHistory);
            if (peer.HoldsTheSame is { } same) json.WriteBoolean("same", same);
            json.WriteStartArray("lacks");
            foreach (var (source, after, last) in peer.Lacks ?? [])
            {
                json.WriteStartObject();
                json.WriteString("source", source.ToString());
                json.WriteNumber("after", after);
                json.WriteNumber("updates", last - after);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("feeds");
        FollowNames();
        foreach (var feed in _store.GetFeeds().Where(static feed => feed.LastSequence > 0))
        {
            json.WriteStartObject();
            json.WriteString("source", feed.Source.ToString());
            if (_names.Find(feed.Source) is { } person) json.WriteString("person", person);
            json.WriteNumber("updates", feed.LastSequence);
            json.WriteNumber("bytes", feed.Bytes);
            if (feed.FrozenAt is { } frozenAt) json.WriteNumber("forkedAfter", frozenAt);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("missingKeys");
        foreach (var (key, batches) in _store.GetMissingKeys().OrderBy(static key => key.Key.ToString(), StringComparer.Ordinal))
        {
            json.WriteStartObject();
            json.WriteString("key", key.ToString());
            json.WriteNumber("batches", batches);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        WriteWaits(json);
        WriteStatistics(json, _health.Statistics);
        WriteProblems(json, _health.Health);
    }

    private void WriteWaits(Utf8JsonWriter json)
    {
        json.WriteStartObject("waits");
        foreach (var (what, time) in _store.GetWaits()) json.WriteNumber(what, (long)time.TotalSeconds);
        json.WriteEndObject();
    }

    private static void WriteStatistics(Utf8JsonWriter json, StoreStatistics statistics)
    {
        json.WriteStartObject("statistics");
        json.WriteNumber("updatesMissing", statistics.UpdatesMissing);
        json.WriteNumber("pendingBytes", statistics.PendingBytes);
        json.WriteNumber("batchesWaiting", statistics.BatchesWaiting);
        json.WriteNumber("framesSent", statistics.FramesSent);
        json.WriteNumber("bytesSent", statistics.BytesSent);
        json.WriteNumber("framesReceived", statistics.FramesReceived);
        json.WriteNumber("bytesReceived", statistics.BytesReceived);
        json.WriteNumber("framesDropped", statistics.FramesDropped);
        json.WriteNumber("pulls", statistics.Pulls);
        json.WriteNumber("rewinds", statistics.Rewinds);
        json.WriteNumber("updatesReplayed", statistics.UpdatesReplayed);
        json.WriteStartObject("refused");
        foreach (var (reason, frames) in statistics.FramesRefusedFor) json.WriteNumber(reason.ToString(), frames);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private void WriteProblems(Utf8JsonWriter json, StoreHealth health)
    {
        json.WriteString("divergence", health.Divergence?.Message);
        json.WriteString("cause", health.DivergenceCause?.Message);
        json.WriteString("causePeer", health.DivergenceCause?.Peer.ToString());
        if (health.DivergenceCause?.Stamp is { } stamp && FindPlace(_watch.History, stamp) is { } place)
            json.WriteNumber("causePlace", place);
        json.WriteStartArray("differences");
        foreach (var difference in health.DivergenceCause?.Differences ?? [])
        {
            json.WriteStartObject();
            json.WriteString("part", difference.Path);
            json.WriteString("here", difference.Here);
            json.WriteString("there", difference.There);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("problems");

        // A divergence has a section of its own.
        foreach (var problem in health.Problems.Where(static each => each.Name != "divergence")) json.WriteStringValue(problem.Message);
        if (health.Disconnection is { IsFailure: false } alone) json.WriteStringValue(alone.Message);
        json.WriteEndArray();
    }
}
