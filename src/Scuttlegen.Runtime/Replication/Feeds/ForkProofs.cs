namespace Scuttlegen;

/// <summary>
/// The fork proofs that this peer keeps: for each forked source, only the proof of the earliest fork (<see cref="ForkProof.CompareTo"/>
/// breaks ties). That proof determines where the feed ends. The number and size of the proofs are limited.
/// </summary>
internal sealed class ForkProofs
{
    private readonly SortedDictionary<Source, ForkProof> _proofs = [];

    // Most proofs have some 250 bytes.
    private readonly AuthorShares _count = new(each: 64, common: 4096), _bytes = new(each: 128 << 10, common: 8 << 20);

    public int Count => _proofs.Count;

    /// <summary>All proofs, in the order of their sources.</summary>
    public IEnumerable<ForkProof> All => _proofs.Values;

    /// <summary>The XOR of the hashes of all proofs. It goes into the hash of this peer's digest.</summary>
    public ulong DigestHash { get; private set; }

    public ForkProof? Of(Source source) => _proofs.GetValueOrDefault(source);

    /// <summary>
    /// Whether a proof has to be kept: no proof is kept for its source yet, or the kept one comes later in the order of
    /// <see cref="ForkProof.CompareTo"/>.
    /// </summary>
    public bool IsNeeded(ForkProof proof) => Of(proof.Source) is not { } held || proof.CompareTo(held) < 0;

    /// <summary>Keeps a proof for which <see cref="IsNeeded"/> is true.</summary>
    /// <returns>Whether there was room for it.</returns>
    public bool TryAdd(ForkProof proof)
    {
        var held = Of(proof.Source);
        var (author, count, bytes) = (proof.Source.Peer, held is null ? 1 : 0, proof.Bytes.Length - (held?.Bytes.Length ?? 0));
        if (!_count.HasRoom(author, count) || !_bytes.HasRoom(author, bytes)) return false;
        _count.Take(author, count);
        _bytes.Take(author, bytes);
        DigestHash ^= (held?.Hash ?? 0) ^ proof.Hash;
        _proofs[proof.Source] = proof;
        return true;
    }
}
