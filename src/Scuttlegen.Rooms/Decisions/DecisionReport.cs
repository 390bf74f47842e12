using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Words the reports on updates about which a room and the application's database disagree.</summary>
internal static class DecisionReport
{
    public const string WhatToDo = "Make up for that, and then call SkipAsync.";

    /// <summary>Replaces an open report when its room is deleted, because a report names a device and a time.</summary>
    public const string Deleted = "The room and the database disagreed about an update or its answer before the room was deleted. "
        + $"The details were deleted too, so compare the restored room with the database. {WhatToDo}";

    /// <summary>A room lists this at most once, whatever it could not compare.</summary>
    public const string Doubt = "The host cannot tell whether the room and the database agree: after a restore or another build, it could "
        + "not compare some updates with their decisions. Perhaps nothing is lost. Compare the two, and then call SkipAsync.";

    private const int MostNamedUpdates = 50;

    public static string Describe(string? kind, Stamp stamp, DateTimeOffset decidedAt) => $"{kind} {stamp:S} of {decidedAt:u}";

    /// <summary>Takes the position from a decision that the log lacks.</summary>
    public static StoredDecision SetApart(StoredDecision row, StoredVerdict? verdict)
    {
        var update = verdict is null ? "its content is erased" : Describe(verdict.Kind, verdict.Stamp, verdict.DecidedAt);
        return row with { Position = null, Mismatch = row.IsAccepted ? Lacking(update) : null };
    }

    /// <summary>The report that the room lacks an update. After an erasure, only this tells which update a row has decided.</summary>
    public static string Lacking(PlacedUpdate update) => Lacking(Describe(update));

    /// <param name="found">Says what is wrong with the updates.</param>
    /// <param name="updates">The updates, the newest first.</param>
    /// <returns><see langword="null"/> if there is nothing to report.</returns>
    public static string? Join(string found, List<PlacedUpdate> updates)
    {
        var names = Enumerable.Reverse(updates).Take(MostNamedUpdates).Select(Describe);
        return updates is [] ? null : $"{found} The first are: {string.Join(", ", names)}. {WhatToDo}";
    }

    /// <summary>Removes the updates that have a row after all: an earlier resume set it apart, before a device returned them.</summary>
    public static void RemoveDecided<TState>(List<PlacedUpdate> updates, List<StoredDecision> apart, VerdictCodec<TState> codec)
    {
        var decided = apart.Where(static row => row.IsAccepted).Select(row => codec.Read(row.Key, row.Content)).OfType<StoredVerdict>()
            .Select(static verdict => (verdict.Stamp, verdict.DecidedAt)).ToHashSet();
        var reports = apart.Select(static row => row.Mismatch).ToHashSet();
        updates.RemoveAll(each => decided.Contains((each.Decided.Update.Stamp, each.Decided.DecidedAt)) || reports.Contains(Lacking(each)));
    }

    private static string Describe(PlacedUpdate each) =>
        Describe(each.Decided.Update.Kind, each.Decided.Update.Stamp, each.Decided.DecidedAt);

    private static string Lacking(string update) =>
        $"The database has accepted an update that the restored room lacks: {update}. Its device may still bring it. {WhatToDo}";
}
