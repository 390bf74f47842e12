using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The feeds that this peer does not request for a while, because a quota or an admission has held back one of their batches. At most
/// <see cref="PullMessage.MaxExcluded"/> feeds are remembered, as many as one pull can exclude. Further feeds are not paused, so this peer
/// may ask for them too early.
/// </summary>
internal sealed class PausedFeeds
{
    private readonly Dictionary<Source, TimeSpan> _until = [];

    /// <summary>The feeds that this peer must not ask for now.</summary>
    public IEnumerable<Source> At(TimeSpan now)
    {
        // A dictionary allows removing entries while it is enumerated.
        foreach (var (source, until) in _until)
        {
            if (until <= now) _until.Remove(source);
        }

        return _until.Keys;
    }

    public bool Contains(Source source, TimeSpan now) => _until.TryGetValue(source, out var until) && now < until;

    public void Add(Source source, TimeSpan until)
    {
        if (_until.Count < PullMessage.MaxExcluded || _until.ContainsKey(source)) _until[source] = until;
    }
}
