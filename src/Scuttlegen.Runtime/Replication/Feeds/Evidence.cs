using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Holds evidence: the batches of frozen feeds that come after the fork, on any branch. If the log begins with a snapshot, batches on
/// another branch than the covered one are evidence, too. Evidence does not change the state. It is kept for its author, which writes the
/// updates again under a new source. The author asks other peers for the batches that it lacks. Each branch is held without gaps from the
/// fork on.
/// </summary>
/// <remarks>
/// The size is limited for batches that arrive after the feed was frozen: to <see cref="MaxBytesPerSource"/> and <see cref="MaxBytes"/>, or
/// to <see cref="MaxOwnBytes"/> for this peer's own earlier sources. Batches that were in the feed before it was frozen are always kept,
/// because they may be the last copies.
/// </remarks>
/// <param name="owner">The peer that keeps the evidence.</param>
internal sealed class Evidence(PeerId owner)
{
    /// <summary>The most bytes of evidence that a peer accepts about one source of another peer.</summary>
    public const int MaxBytesPerSource = 8 * 1024 * 1024;

    /// <summary>The most bytes of evidence that a peer accepts about all other peers.</summary>
    public const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>
    /// The most bytes of evidence that a peer accepts about its own earlier sources. It needs this evidence to write the updates again.
    /// </summary>
    public const int MaxOwnBytes = 512 * 1024 * 1024;

    /// <summary>Bytes that are added to the size of each batch, so that the number of small batches is limited too.</summary>
    private const int Overhead = 256;

    private readonly Dictionary<Source, Held> _held = [];

    // The bytes of evidence that count towards the limits: about other peers, and about this peer's own earlier sources.
    private long _accepted, _ownAccepted;

    /// <summary>The XOR of the batches' chain hashes. It changes whenever evidence is added or removed.</summary>
    public ulong Hash { get; private set; }

    /// <summary>Whether there is no evidence.</summary>
    public bool IsEmpty => Hash == 0;

    /// <summary>The sources with evidence. May include sources whose evidence was removed or refused.</summary>
    public IEnumerable<Source> Sources => _held.Keys;

    /// <summary>The bytes of evidence that were accepted about other peers, with an overhead for each batch.</summary>
    public long AcceptedBytes => _accepted;

    public int CountOf(Source source) => _held.TryGetValue(source, out var held) ? held.ByHash.Count : 0;

    /// <summary>Keeps a batch that was in the feed until now. It does not count towards the limits.</summary>
    public void Add(Source source, ChainedBatch batch) => Add(HeldOf(source), batch);

    /// <summary>Keeps a batch that arrived or was read from the storage. It must follow the feed, or a batch that is held here.</summary>
    /// <param name="source">The author.</param>
    /// <param name="batch">The batch.</param>
    /// <param name="isNeeded">
    /// Whether to keep the batch even if that exceeds the limits. Pass <see langword="true"/> for a batch from the storage, because it was
    /// accepted before. Also pass it while no signature covers the last batches of the feed: this batch may lead to the signature that
    /// makes them provable.
    /// </param>
    /// <returns>
    /// Whether the batch was new and is kept now. Always <see langword="true"/> for a new batch if <paramref name="isNeeded"/> is true.
    /// </returns>
    public bool TryAdd(Source source, ChainedBatch batch, bool isNeeded)
    {
        var held = HeldOf(source);
        if (held.ByHash.ContainsKey(batch.After.Prefix)) return false;
        var bytes = batch.Batch.Length + batch.Batch.Signature.Length + Overhead;
        if (!isNeeded && !HasRoom(source, held, bytes)) return false;

        // Check the format of a needed batch, because it may come from the storage. Other stored batches are checked when their updates are
        // decoded, but only its author decodes evidence. A batch from another peer was checked when its frame was read, so it gets a second
        // check here if it is needed.
        if (isNeeded) BatchBody.Check(batch.Batch.Header, batch.Batch.BodyBytes);
        held.AcceptedSizes.Add(batch.After.Prefix, bytes);
        AddAccepted(source, held, bytes);
        Add(held, batch);
        return true;
    }

    /// <summary>Removes all evidence about a source.</summary>
    public void Remove(Source source)
    {
        if (!_held.Remove(source, out var held)) return;
        foreach (var hash in held.ByHash.Keys) Hash ^= hash;
        AddAccepted(source, held, -held.AcceptedBytes);
    }

    /// <summary>
    /// Removes the evidence that directly or indirectly follows <paramref name="gone"/>: batches that were removed from the feed.
    /// </summary>
    public void RemoveAfter(Source source, IEnumerable<ChainedBatch> gone)
    {
        if (!_held.TryGetValue(source, out var held)) return;
        var lost = gone.Select(static batch => batch.After.Prefix).ToHashSet();
        foreach (var batch in Of(source).ToList())
        {
            if (!lost.Contains(batch.Before.Prefix)) continue;
            lost.Add(batch.After.Prefix);
            Remove(source, held, batch);
        }
    }

    /// <summary>Removes some batches of a source.</summary>
    public void Remove(Source source, IEnumerable<ChainedBatch> batches)
    {
        foreach (var batch in batches) Remove(source, _held[source], batch);
    }

    /// <summary>
    /// Removes a batch from the evidence, if it is held here, because the batch has entered its feed. That can happen when the log begins
    /// with a new snapshot: the batch was evidence because the earlier snapshot covered another branch of the feed.
    /// </summary>
    /// <param name="source">The source of the feed.</param>
    /// <param name="chainAfter">The first 8 bytes of the chain hash after the batch.</param>
    public void RemoveEntered(Source source, ulong chainAfter)
    {
        if (_held.TryGetValue(source, out var held) && held.ByHash.TryGetValue(chainAfter, out var batch)) Remove(source, held, batch);
    }

    /// <summary>Removes the batches that a snapshot covers.</summary>
    public void RemoveCovered(CoveredFeed covered)
    {
        if (!_held.TryGetValue(covered.Source, out var held)) return;
        foreach (var batch in Of(covered.Source).ToList())
        {
            if (covered.HasBatch(batch.After.Prefix)) Remove(covered.Source, held, batch);
        }
    }

    /// <summary>
    /// Whether this peer holds a batch as evidence. <paramref name="chainAfter"/> is the first 8 bytes of the chain hash after the batch.
    /// </summary>
    public bool Contains(Source source, ulong chainAfter) => _held.TryGetValue(source, out var held) && held.ByHash.ContainsKey(chainAfter);

    /// <summary>Gets a batch that is held here (<see cref="Contains"/>).</summary>
    public ChainedBatch Get(Source source, ulong chainAfter) => _held[source].ByHash[chainAfter];

    /// <summary>
    /// Gets the whole chain hash after a batch from its first 8 bytes, if the batch is held as evidence and ends at
    /// <paramref name="sequence"/>.
    /// </summary>
    public bool TryGetHash(Source source, ulong sequence, ulong prefix, out ChainHash hash)
    {
        if (_held.TryGetValue(source, out var held)
            && held.ByHash.TryGetValue(prefix, out var batch)
            && batch.Batch.Header.LastSequence == sequence)
        {
            hash = batch.After;
            return true;
        }

        hash = default;
        return false;
    }

    /// <summary>
    /// The batches that directly follow a chain hash, which is given by its first 8 bytes. There are several where branches diverge.
    /// </summary>
    public IReadOnlyList<ChainedBatch> After(Source source, ulong chainHash) =>
        _held.TryGetValue(source, out var held) && held.ByBefore.TryGetValue(chainHash, out var followers) ? followers : [];

    /// <summary>The evidence about a source. Earlier batches of a branch come before later ones.</summary>
    public IEnumerable<ChainedBatch> Of(Source source) => _held.TryGetValue(source, out var held)
        ? held.ByHash.Values.OrderBy(static batch => batch.Batch.Header.FirstSequence).ThenBy(static batch => batch.After.Prefix)
        : [];

    /// <summary>
    /// Lists chain hashes that tell another peer which evidence this peer holds about a source. The list has the hash at the end of each
    /// branch, and some hashes after earlier batches. Returns only the first 8 bytes of each hash, and not more than
    /// <paramref name="maxCount"/> hashes.
    /// </summary>
    public List<ulong> Locate(Source source, int maxCount)
    {
        var located = new List<ulong>();
        if (!_held.TryGetValue(source, out var held)) return located;
        var followed = held.ByHash.Values.Select(static batch => batch.Before.Prefix).ToHashSet();
        foreach (var tip in held.ByHash.Keys.Where(hash => !followed.Contains(hash)).Order())
        {
            // Go back from the end of the branch, and list the hashes at the distances 0, 1, 3, 7, 15 and so on.
            var (hash, step, next) = (tip, 1, 0);
            for (var back = 0; held.ByHash.TryGetValue(hash, out var batch); hash = batch.Before.Prefix, back++)
            {
                if (back < next) continue;
                if (located.Count == maxCount) return located;
                located.Add(hash);
                next = back + step;
                step *= 2;
            }
        }

        return located;
    }

    /// <summary>The batches after a chain hash, up to the nearest signed one; <see langword="null"/> if no signed one follows.</summary>
    public List<Batch>? FindSigned(Source source, ChainHash after)
    {
        if (!_held.TryGetValue(source, out var held)) return null;
        var next = new Queue<ChainedBatch>(held.ByBefore.GetValueOrDefault(after.Prefix) ?? []);
        while (next.TryDequeue(out var batch))
        {
            if (batch.Batch.Signature.IsEmpty)
            {
                foreach (var follower in held.ByBefore.GetValueOrDefault(batch.After.Prefix) ?? []) next.Enqueue(follower);
                continue;
            }

            List<Batch> path = [batch.Batch];
            while (batch.Before != after && held.ByHash.TryGetValue(batch.Before.Prefix, out batch)) path.Add(batch.Batch);
            path.Reverse();
            return path;
        }

        return null;
    }

    /// <summary>
    /// The batches that <see cref="Missing"/> returns, in runs that each end with a signed batch. If branches part inside a run, each
    /// branch gets a run of its own, which repeats the common batches. Batches that no signature covers are left out.
    /// </summary>
    public IEnumerable<List<ChainedBatch>> MissingRuns(Source source, IEnumerable<ulong> located)
    {
        var missing = Missing(source, located).ToDictionary(static batch => batch.After.Prefix);
        var ends = missing.Values
            .Where(static batch => !batch.Batch.Signature.IsEmpty)
            .OrderBy(static batch => batch.Batch.Header.FirstSequence)
            .ThenBy(static batch => batch.After.Prefix);
        foreach (var signed in ends)
        {
            List<ChainedBatch> run = [signed];
            while (missing.TryGetValue(run[^1].Before.Prefix, out var before) && before.Batch.Signature.IsEmpty) run.Add(before);
            run.Reverse();
            yield return run;
        }
    }

    /// <summary>
    /// The evidence about a source that another peer lacks. <paramref name="located"/> names batches that the other peer holds, by their
    /// chain hashes (<see cref="Locate"/>). That peer also holds the earlier batches of their branches.
    /// </summary>
    public IEnumerable<ChainedBatch> Missing(Source source, IEnumerable<ulong> located)
    {
        if (!_held.TryGetValue(source, out var held)) return [];
        var known = new HashSet<ulong>();
        foreach (var start in located)
        {
            var hash = start;
            while (held.ByHash.TryGetValue(hash, out var batch) && known.Add(hash)) hash = batch.Before.Prefix;
        }

        return Of(source).Where(batch => !known.Contains(batch.After.Prefix));
    }

    private bool HasRoom(Source source, Held held, int bytes) => source.Peer == owner
        ? _ownAccepted + bytes <= MaxOwnBytes
        : held.AcceptedBytes + bytes <= MaxBytesPerSource && _accepted + bytes <= MaxBytes;

    /// <summary>Counts bytes towards the limits. If <paramref name="bytes"/> is negative, they no longer count.</summary>
    private void AddAccepted(Source source, Held held, long bytes)
    {
        held.AcceptedBytes += bytes;
        if (source.Peer == owner) _ownAccepted += bytes;
        else _accepted += bytes;
    }

    private void Remove(Source source, Held held, ChainedBatch batch)
    {
        var hash = batch.After.Prefix;
        held.ByHash.Remove(hash);
        held.ByBefore[batch.Before.Prefix].Remove(batch);
        Hash ^= hash;
        if (held.AcceptedSizes.Remove(hash, out var bytes)) AddAccepted(source, held, -bytes);
    }

    private void Add(Held held, ChainedBatch batch)
    {
        if (!held.ByHash.TryAdd(batch.After.Prefix, batch)) return;
        Hash ^= batch.After.Prefix;
        (CollectionsMarshal.GetValueRefOrAddDefault(held.ByBefore, batch.Before.Prefix, out _) ??= []).Add(batch);
    }

    private Held HeldOf(Source source)
    {
        if (!_held.TryGetValue(source, out var held)) _held.Add(source, held = new Held());
        return held;
    }

    /// <summary>The evidence about one source.</summary>
    private sealed class Held
    {
        /// <summary>The batches, by the first 8 bytes of the chain hash after them.</summary>
        public Dictionary<ulong, ChainedBatch> ByHash { get; } = [];

        /// <summary>The batches, by the first 8 bytes of the chain hash before them.</summary>
        public Dictionary<ulong, List<ChainedBatch>> ByBefore { get; } = [];

        /// <summary>
        /// The size of each batch that counts towards the limits, by the first 8 bytes of the chain hash after it.
        /// <see cref="AcceptedBytes"/> is the sum of these sizes.
        /// </summary>
        public Dictionary<ulong, int> AcceptedSizes { get; } = [];

        public long AcceptedBytes { get; set; }
    }
}
