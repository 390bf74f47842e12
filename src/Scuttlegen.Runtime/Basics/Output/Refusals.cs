namespace Scuttlegen;

/// <summary>
/// Counts the frames and batches that this peer refuses. Raises an event at the first, second, fourth, eighth … refusal for the same sender
/// and reason.
/// </summary>
internal sealed class Refusals(TurnOutput output)
{
    // Only a limited number of senders are counted separately. All further senders share one count for each reason.
    private readonly OccurrenceCounts<(Source? Peer, Refusal Refusal)> _counts = new(commonKeyOf: static key => (null, key.Refusal));
    private readonly Dictionary<Refusal, long> _byReason = [];

    public long Total => _counts.Total;

    public IReadOnlyDictionary<Refusal, long> ByReason => new Dictionary<Refusal, long>(_byReason);

    /// <summary>Counts a refusal, and raises an event if this one has to be reported.</summary>
    /// <param name="peer">The sender; <see langword="null"/> if it is unknown.</param>
    /// <param name="refusal">The reason.</param>
    /// <param name="detail">What is wrong, for people.</param>
    public void Add(Source? peer, Refusal refusal, string detail)
    {
        _byReason[refusal] = _byReason.GetValueOrDefault(refusal) + 1;
        if (_counts.Count((peer, refusal), out var occurrences)) output.Raise(new FrameRefused(peer, refusal, detail, occurrences));
    }
}
