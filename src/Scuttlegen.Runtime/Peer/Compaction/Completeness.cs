using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>The ways in which a state can lack data that the log stands for.</summary>
[Flags]
internal enum StateGaps
{
    None = 0,
    Halted = 1,
    LostSnapshot = 2,
    UnreadableSnapshot = 4,
    LockedSnapshot = 8,
    PartialSnapshot = 16,
    NoBeginning = 32,
    LockedConfirmations = 64,
}

/// <summary>
/// The one place that says what the state lacks. Each caller names the gaps that it ignores, so a new gap stops all of them.
/// </summary>
internal sealed class Completeness<TState>(CutChoice<TState> cuts, Timeline<TState> timeline, ConfirmedOrder<TState>? order)
{
    /// <summary>Set while the stored cut is lost, and other peers have not made up for it.</summary>
    public LostCut? LostCut { get; set; }

    public StateGaps FindGaps(StateGaps ignored = StateGaps.None) => ~ignored & (
        (timeline.Halt is null ? 0 : StateGaps.Halted)
        | (LostCut is null ? 0 : StateGaps.LostSnapshot)
        | (cuts.Unreadable is null ? 0 : StateGaps.UnreadableSnapshot)
        | (cuts.IsLocked ? StateGaps.LockedSnapshot : 0)
        | (cuts.Current?.IsPartial == true ? StateGaps.PartialSnapshot : 0)
        | (cuts.LacksBeginning ? StateGaps.NoBeginning : 0)
        | (order?.HasLockedConfirmations == true ? StateGaps.LockedConfirmations : 0));

    /// <summary>Describes the most important gap, as the end of a sentence; <see langword="null"/> if there is no gap.</summary>
    public string? Describe(StateGaps ignored = StateGaps.None) => FindGaps(ignored) switch
    {
        StateGaps.None => null,
        var gaps when gaps.HasFlag(StateGaps.LostSnapshot) =>
            "its last snapshot was damaged, so its state lacks updates. Connect it to a peer that has the snapshot.",
        var gaps when gaps.HasFlag(StateGaps.LockedSnapshot) => "its last snapshot is encrypted with a room key that is missing here.",
        var gaps when gaps.HasFlag(StateGaps.NoBeginning) => "the store begins with the state of another store, which this peer lacks. "
            + "Open it with StoreOptions.Beginning, or connect it to a peer that has that state.",
        var gaps when gaps.HasFlag(StateGaps.Halted) => "the history is halted, so its state lacks updates.",
        var gaps when gaps.HasFlag(StateGaps.PartialSnapshot) =>
            "the last snapshot has members of the state that this version of the application does not know. Update the application.",
        var gaps when gaps.HasFlag(StateGaps.UnreadableSnapshot) && cuts.Unreadable?.Event is { } cut =>
            $"this peer cannot read the snapshot of cut {cut.Number}, and the updates in it would be lost. {cut.Reason}",
        StateGaps.LockedConfirmations => "a room key is missing.",
        var gaps => $"its state lacks data ({gaps}).",
    };
}
