using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Reports each way in which actions lose data once, however many actions do.</summary>
internal sealed class LossReports(Action<StoreEvent> report)
{
    private const int MostRemembered = 1024;

    private readonly HashSet<ValueNotSerialized> _reported = [];

    /// <summary>The losses of the update that is being made. It may still be refused.</summary>
    public List<ValueNotSerialized> Found { get; } = [];

    public void ReportFound()
    {
        if (Found.Count == 0) return;
        if (_reported.Count >= MostRemembered) _reported.Clear();
        foreach (var loss in Found.Where(_reported.Add)) report(loss);
        Found.Clear();
    }
}
