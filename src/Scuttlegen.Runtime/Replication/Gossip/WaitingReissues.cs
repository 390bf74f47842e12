using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// The last few sections that wait for a fork proof. An author broadcasts the proof just after its re-issues, and may leave before a pull
/// reaches it. A section that is dropped here comes again with a pull.
/// </summary>
internal sealed class WaitingReissues
{
    private const int MaxSections = 4;

    private List<(BatchSection Section, Source? Sender)> _waiting = [];

    public void Add(BatchSection section, Source? sender)
    {
        if (_waiting.Count == MaxSections) _waiting.RemoveAt(0);
        _waiting.Add((section, sender));
    }

    /// <summary>Passes each section to <paramref name="receive"/> as if it arrived now. It may be added again.</summary>
    public IEnumerable<WorkStep> Retry(Func<BatchSection[], Arrival, IEnumerable<WorkStep>> receive, TimeSpan now)
    {
        (var waiting, _waiting) = (_waiting, []);
        return waiting.SelectMany(entry => receive([entry.Section], new Arrival(now) { Sender = entry.Sender }));
    }
}
