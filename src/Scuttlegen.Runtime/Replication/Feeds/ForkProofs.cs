namespace Scuttlegen;

/// <summary>
/// The fork proofs that this peer keeps: for each forked source, only the proof of the earliest fork (<see cref="ForkProof.CompareTo"/>
/// breaks ties). That proof determines where the feed ends. The number and size of the proofs are limited.
/// </summary>
internal sealed class ForkProofs
{
    /// <summary>The most proofs that are kept. Proofs about further sources are refused.</summary>
    public const int MaxCount = 4096;

    /// <summary>
    /// The most bytes that all proofs may have together. Proofs that exceed this are refused. Most proofs have some 250 bytes.
    /// </summary>
    public const int MaxBytes = 8 * 1024 * 1024;

    private readonly SortedDictionary<Source, ForkProof> _proofs = [];
    private int _bytes;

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
        var bytes = _bytes + proof.Bytes.Length - (held?.Bytes.Length ?? 0);
        if (bytes > MaxBytes || (held is null && _proofs.Count >= MaxCount)) return false;
        DigestHash ^= (held?.Hash ?? 0) ^ proof.Hash;
        _proofs[proof.Source] = proof;
        _bytes = bytes;
        return true;
    }
}
