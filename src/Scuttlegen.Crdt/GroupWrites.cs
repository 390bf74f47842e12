using Scuttlegen.Runtime;

namespace Scuttlegen.Crdt;

/// <summary>
/// Settles the writes of one update, which have the same stamp. No value keeps their order, so <c>Merge</c> does not know it. The delta of
/// a write with the context has <see cref="TieRule.Later"/> in memory, because <c>With</c> of a <c>[CrdtState]</c> applies only deltas.
/// </summary>
internal static class GroupWrites
{
    private const string Since = " That changes how the log replays, so in a released store, do it in a new reducer with Since.";

    /// <summary>The rule at the moment of writing. A group's later actions replace earlier writes, also without the context.</summary>
    public static TieRule RuleFor(Stamp stamp, TieRule asked) => stamp.Part > 0 ? TieRule.Later : asked;

    /// <summary>Whether a new write replaces the held one.</summary>
    /// <param name="order">Positive if the new write is greater, and 0 if both are equal.</param>
    /// <param name="written">The stamp of the new write.</param>
    /// <param name="held">The stamp of the held write.</param>
    /// <param name="ties">Decides between equal stamps.</param>
    public static bool Replaces(int order, Stamp written, Stamp held, TieRule ties)
    {
        if (order > 0) return true;
        if (ties == TieRule.Greater || written != held) return false;
        if (ties == TieRule.Later) return true;
        if (order < 0) ReportLostValue(written);
        return false;
    }

    public static void ReportLostMove(Stamp stamp) => ReplayContexts.ReportLostWrite(
        stamp,
        "One update has placed a tree's node twice with the same number, and the first place has won. "
        + "Number the moves, as in Move(node, parent, context, 1)." + Since);

    private static void ReportLostValue(Stamp stamp) => ReplayContexts.ReportLostWrite(
        stamp,
        "Of two writes with one stamp, the greater value wins. "
        + "To let the later write win, pass the context in place of its stamp, as in Set(value, context)." + Since);
}
