namespace Scuttlegen;

/// <summary>
/// The output of a turn: the data that the driver has to store, send and report. A turn is one round of the work of a
/// <see cref="Replica{TState}"/>. The driver works in this order: record <see cref="Self"/> and <see cref="Proofs"/>, store the
/// <see cref="Cut"/> and the <see cref="Batches"/>, send the <see cref="Frames"/>. The driver may report the <see cref="Events"/> at any
/// time.
/// </summary>
/// <remarks>Most turns fill only one or two of the collections, so each is created when it is first used.</remarks>
internal sealed class TurnOutput
{
    private List<StoredProof>? _proofs;
    private Dictionary<Source, ulong>? _forgotten;
    private ChunkedList<StoredBatch>? _batches;
    private List<(Source? Peer, byte[] Frame)>? _frames, _earlyFrames;
    private HashSet<Source>? _reconciledPeers;
    private List<StoreEvent>? _events;

    /// <summary>
    /// The source under which this peer writes; <see langword="null"/> if the storage has to record neither a new source nor
    /// <see cref="Proofs"/>. It is also set for proofs alone, because one call records source and proofs
    /// (<see cref="IFeedStorage.RecordAsync"/>).
    /// </summary>
    public Source? Self { get; set; }

    /// <summary>The fork proofs to record.</summary>
    public List<StoredProof> Proofs => _proofs ??= [];

    /// <summary>The new cut with which the log begins, to be stored; <see langword="null"/> if there is no new one.</summary>
    public StoredCut? Cut { get; set; }

    /// <summary>Values for the side store that have to be durable before the <see cref="Cut"/> and the batches are.</summary>
    public IReadOnlyList<(string Key, byte[] Value)> Values { get; set; } = [];

    /// <summary>
    /// Prefixes of keys in the side store whose values may hold the same data as <see cref="Forgotten"/>. They are deleted before the cut
    /// is stored, because only then does a storage remove what is left of deleted data.
    /// </summary>
    public IReadOnlyList<string> ForgottenValues { get; set; } = [];

    /// <summary>
    /// The batches to delete when the <see cref="Cut"/> is stored, because nobody needs them any more. The value is the last sequence to
    /// delete in the source's feed.
    /// </summary>
    public Dictionary<Source, ulong> Forgotten => _forgotten ??= [];

    /// <summary>Single batches of forked feeds to delete when the <see cref="Cut"/> is stored, or <see langword="null"/>.</summary>
    public BatchSet? ErasedBatches { get; set; }

    /// <summary>The batches to store: this peer's own, and those that it accepted from others.</summary>
    public ChunkedList<StoredBatch> Batches => _batches ??= [];

    /// <summary>Takes batches out again. They would be appended after the cut that deletes them.</summary>
    public void RemoveBatches(Func<StoredBatch, bool> isDeleted)
    {
        var all = Batches;
        _batches = null;
        foreach (var batch in all.Where(batch => !isDeleted(batch))) Batches.Add(batch);
    }

    /// <summary>The frames to send, in order. Each goes to one peer, or to all if its peer is <see langword="null"/>.</summary>
    public List<(Source? Peer, byte[] Frame)> Frames => _frames ??= [];

    /// <summary>Frames that may be sent before anything is stored.</summary>
    public List<(Source? Peer, byte[] Frame)> EarlyFrames => _earlyFrames ??= [];

    public bool HasEarlyFrames => _earlyFrames is { Count: > 0 };

    /// <summary>
    /// Peers from which this peer has received all updates that it can accept now. The driver tells the transport
    /// (<see cref="ITransportLink.OnReconciled"/>).
    /// </summary>
    public HashSet<Source> ReconciledPeers => _reconciledPeers ??= [];

    /// <summary>The events to report.</summary>
    public List<StoreEvent> Events => _events ??= [];

    public void Raise(StoreEvent happened) => Events.Add(happened);

    /// <summary>Whether there is anything to write to the storage.</summary>
    public bool HasDataToStore => Self is not null || Cut is not null || _batches?.Count > 0;

    /// <summary>Returns the gathered output, and clears this instance.</summary>
    public TurnOutput Take()
    {
        var taken = (TurnOutput)MemberwiseClone();
        (Self, _proofs, Cut, _forgotten, _batches, _frames, _reconciledPeers, _events) = (null, null, null, null, null, null, null, null);
        (Values, ForgottenValues, ErasedBatches, _earlyFrames) = ([], [], null, null);
        return taken;
    }
}
