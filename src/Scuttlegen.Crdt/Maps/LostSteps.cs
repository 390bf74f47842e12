using Scuttlegen.Runtime;

namespace Scuttlegen.Crdt;

/// <summary>Reports a change of a map's value that has several steps, of which its delta holds only the last.</summary>
internal static class LostSteps
{
    private const string Message = "The function of 'ORMap.Update' has made several changes, and the map would keep only the last one. "
        + "Call 'Update' once for each change, as in 'map.Update(key, first).Value.Update(key, second)'.";

    /// <summary>Whether to look for lost steps. A replay does not pay for that.</summary>
    public static bool AreSought => RejectedEdits.Folding is null or { IsWriting: true };

    /// <summary>In a reducer it must not throw, because stored updates keep the effect of their last step.</summary>
    public static void Report()
    {
        var context = RejectedEdits.Folding ?? throw new InvalidOperationException(Message);
        context.Mistake ??= Message + " That changes how the log replays, so in a released store, do it in a new reducer with Since.";
    }
}
