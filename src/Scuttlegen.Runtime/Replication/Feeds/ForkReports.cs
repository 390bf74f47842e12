namespace Scuttlegen;

/// <summary>Raises one event for each forked feed, and keeps the fork proofs that this peer found itself until they are sent.</summary>
internal sealed class ForkReports(TurnOutput output)
{
    // Forks of more sources than this raise no event, so that memory stays bounded.
    private const int MaxReported = 1024;

    private readonly HashSet<Source> _reported = [];
    private readonly List<ForkProof> _found = [];

    /// <summary>
    /// Raises <see cref="ForkDetected"/>, once for each source. <paramref name="from"/> is the peer that showed the fork.
    /// </summary>
    public void Report(Source source, Source from, string detail)
    {
        if (_reported.Count < MaxReported && _reported.Add(source)) output.Raise(new ForkDetected(source, from, detail));
    }

    /// <summary>Queues a proof to be sent to all peers.</summary>
    public void AddFound(ForkProof proof) => _found.Add(proof);

    /// <summary>Returns the queued proofs, and empties the queue.</summary>
    public ForkProof[] TakeFound()
    {
        var found = _found.ToArray();
        _found.Clear();
        return found;
    }
}
