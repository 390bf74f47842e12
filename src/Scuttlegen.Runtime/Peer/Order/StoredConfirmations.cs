namespace Scuttlegen.Sync;

/// <summary>
/// Reads the confirmations that a saved state contains, from the cut on and a few at a time. The feeds fetch their batches from the
/// storage, so this needs little memory. Such a chain has no rivals. All members need the store's lock.
/// </summary>
internal sealed class StoredConfirmations<TState>(ConfirmedOrder<TState> order, FeedSet feeds, RoomEncryption encryption)
{
    private const int BatchesAtOnce = 32;

    private readonly int _rebuilds = order.Rebuilds;
    private readonly Dictionary<Feed, int> _next = [];
    private readonly Queue<Confirmation> _joined = [];
    private ConfirmationChain _chain = new(order.Start.Covered.End);

    /// <summary>Whether no cut or fork has changed the feeds since the reading began.</summary>
    public bool IsValid => _rebuilds == order.Rebuilds;

    /// <summary>The position after the last confirmation that was returned.</summary>
    public ulong Position { get; private set; } = order.Start.Covered.End.Position;

    /// <summary>Returns the next confirmations before <see cref="ConfirmationChain.Start"/>. A call may find none.</summary>
    /// <exception cref="InvalidDataException">The storage lacks one.</exception>
    public List<Confirmation> ReadSome()
    {
        if (_joined.Count == 0) ReadBatches();
        var some = new List<Confirmation>();
        while (_joined.TryPeek(out var next) && next.End.Position <= order.Chain.Start.Position) some.Add(_joined.Dequeue());
        if (some is [.., var last]) Position = last.End.Position;
        return some;
    }

    private void ReadBatches()
    {
        // Any order of the feeds gives the same result. In this one, few confirmations have to wait for earlier ones.
        var feed = Enumerable.Range(0, feeds.Count).Select(index => feeds[index])
            .Where(each => order.IsAuthority(each.Source.Peer) && _next.GetValueOrDefault(each) < each.BatchCount)
            .MinBy(static each => each.LastTime)
            ?? throw new InvalidDataException($"The log lacks the confirmation at position {Position}. Restore a backup.");
        var first = _next.GetValueOrDefault(feed);
        var end = _next[feed] = Math.Min(first + BatchesAtOnce, feed.BatchCount);
        var reader = new ConfirmationReader(_chain, encryption);
        for (var index = first; index < end; index++) reader.Read(feed.Source, feed[index]);
        _chain.Extend(out _).ForEach(_joined.Enqueue);

        // A chain remembers the hash of each confirmation.
        if (!_chain.Loose.Any()) _chain = new ConfirmationChain(_chain.End);
    }
}
