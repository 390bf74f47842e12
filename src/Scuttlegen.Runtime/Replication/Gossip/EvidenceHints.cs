namespace Scuttlegen.Gossip;

/// <summary>
/// Keeps the answers to pulls from bringing the same evidence again and again. Evidence is the batches that forks have cut off from their
/// feeds. A pull lists evidence that this peer holds, and the answer begins after the listed batches. But the list is incomplete, so an
/// answer may be filled with batches that this peer holds already, and the next answer would be the same. So this class remembers the
/// hashes of such batches, up to a limit. The next pull also lists the most recent ones, so that its answer begins after them.
/// </summary>
internal sealed class EvidenceHints
{
    private const int MaxPerSource = 32;
    private const int MaxNoted = 4096;

    private readonly Dictionary<Source, List<ulong>> _hints = [];
    private readonly HashSet<ulong> _noted = [];

    /// <summary>Forgets everything. Call it before a new series of pulls.</summary>
    public void Clear()
    {
        _hints.Clear();
        _noted.Clear();
    }

    /// <summary>
    /// Notes evidence that an answer brought although this peer held it. <paramref name="chainAfter"/> is the first 8 bytes of the chain
    /// hash after the batch.
    /// </summary>
    /// <returns>
    /// Whether the batch was newly noted. If so, the next pull will bring other batches. <see langword="false"/> if the batch was noted
    /// already since the last <see cref="Clear"/>, or if the limit is reached.
    /// </returns>
    public bool Note(Source source, ulong chainAfter)
    {
        if (_noted.Count >= MaxNoted || !_noted.Add(chainAfter)) return false;
        if (!_hints.TryGetValue(source, out var hints)) _hints.Add(source, hints = []);
        hints.Insert(0, chainAfter);
        if (hints.Count > MaxPerSource) hints.RemoveAt(MaxPerSource);
        return true;
    }

    /// <summary>The hashes that were noted for a source, the newest first.</summary>
    public IReadOnlyList<ulong> Of(Source source) => _hints.TryGetValue(source, out var hints) ? hints : [];
}
