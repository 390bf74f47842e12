using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>A log as this build has replayed it. It knows the recorded updates by their stamps.</summary>
internal sealed record ReplayedLog(HistoryInspection History, ulong Cut, int StateVersion, IReadOnlyList<string> LocalSlices)
{
    private const int MaxKindsShown = 5;

    /// <summary>The kind of each update that was skipped, because this build does not know the kind or has retired it.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];

    /// <summary>The number of updates, without those that still wait for an authority.</summary>
    public int Count => History.ConfirmedCount ?? History.Count;

    public ulong HashLastStamp(int count) => count == 0 ? 0 : ReplayHash.Of(History[count - 1].Stamp);

    public ulong HashStamps(int start, int end)
    {
        var hash = 0UL;
        for (var index = start; index < end; index++) hash = ReplayHash.Add(hash, ReplayHash.Of(History[index].Stamp));
        return hash;
    }

    /// <summary>The recorded states that this log still leads to, with their present numbers of updates. None for another log.</summary>
    public List<RecordedState> Locate(Recording recording)
    {
        var last = recording.States[^1];
        var end = Math.Min(last.Updates, Count);
        while (end > 0 && HashLastStamp(end) != last.Last) end--;
        var compacted = last.Updates - end;
        var beginsAsRecorded = Cut == recording.Cut && compacted == 0;
        var wasCompactedInPart = Cut != recording.Cut && end > 0;
        if (!beginsAsRecorded && !wasCompactedInPart) return [];

        var states = recording.States.Where(state => state.Updates >= compacted)
            .Select(state => state with { Updates = state.Updates - compacted }).ToList();
        var isSameLog = states.Zip(states.Skip(1)).All(pair => HashStamps(pair.First.Updates, pair.Second.Updates) == pair.Second.Stamps);
        return isSameLog ? states : [];
    }

    /// <summary>Says where a range of updates is, and which kinds of actions it holds.</summary>
    public string Describe(int start, int end)
    {
        if (end == 0) return Cut == 0 ? "in the initial state" : "in the snapshot with which the log begins";
        var kinds = Enumerable.Range(start, end - start).SelectMany(index => History[index].GetParts())
            .Select(static update => update.Kind ?? "ignored").Distinct().Take(MaxKindsShown + 1)
            .Select(static (kind, index) => index < MaxKindsShown ? kind : "…");
        var range = end - start == 1 ? $"update {end}" : $"updates {start + 1} to {end}";
        var counted = Cut == 0 ? "" : " since the snapshot";
        return $"after {range} of {Count}{counted} ({string.Join(", ", kinds)}; from {History[start].Timestamp:u})";
    }
}
