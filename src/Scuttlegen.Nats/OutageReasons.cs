namespace Scuttlegen.Nats;

/// <summary>
/// Chooses which reasons of an outage a link reports. Attempts may fail for several reasons in turn, so each is reported once. But a store
/// shows the last report, so an earlier reason is reported again when the shown one has stopped occurring.
/// </summary>
internal sealed class OutageReasons
{
    private readonly HashSet<string> _reported = [];

    // The reasons since the shown one last occurred.
    private readonly HashSet<string> _later = [];
    private string? _shown;

    /// <summary>Notes a failed attempt.</summary>
    /// <returns>Whether to report its reason.</returns>
    public bool Add(string reason)
    {
        var isNew = _reported.Add(reason);
        var hasOutlastedShown = !_later.Add(reason);
        var isReported = isNew || hasOutlastedShown;
        if (isReported) _shown = reason;
        if (reason == _shown) _later.Clear();
        return isReported;
    }
}
