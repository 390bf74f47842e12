using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Bridging;

/// <summary>
/// Remembers the ids of dispatched commands in local values, so that a compaction keeps them. A storage has no transactions. So a turn
/// stores the receipts before their updates, and the next opening removes those whose updates a crash has lost.
/// All members need the store's lock.
/// </summary>
internal sealed class CommandReceipts(ModuleContext context, OwnFeed own, TimeSpan window)
{
    /// <summary>So many receipts take about 100 MB.</summary>
    private const int MaxCount = 1_000_000;

    // An empty page with the time at which damage was found. So a restart neither ends nor prolongs the refusals.
    private const string LossKey = "bridge-ids-lost";

    private readonly Dictionary<UInt128, uint> _contents = [];
    private readonly List<CommandReceipt> _unstored = [];
    private readonly Queue<ReceiptPage> _pages = [];
    private readonly Queue<string> _expiredKeys = [];
    private ReceiptPage? _open;
    private ulong _lastNumber;

    // When the ids of a damaged page have certainly expired.
    private TimeSpan? _lossDeadline;

    /// <summary>Why commands with unknown ids are refused; <see langword="null"/> if they are accepted.</summary>
    public string? Problem => this switch
    {
        { _lossDeadline: not null } =>
            $"Stored ids were damaged, so a repeated command could count twice. This ends after one duplicate window ({window:c}).",
        { IsFull: true } => $"The ids of {MaxCount} commands are kept. Shorten the duplicate window.",
        _ => null,
    };

    /// <summary>When <see cref="Expire"/> may end the problem.</summary>
    public TimeSpan ProblemDeadline => _lossDeadline ?? (IsFull && _pages.TryPeek(out var oldest) ? oldest.Deadline : TimeSpan.MaxValue);

    private bool IsFull => _contents.Count >= MaxCount;

    private long WallClock => context.Options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Call it after the log is loaded, and before the first turn.</summary>
    public async ValueTask LoadAsync(IKeyValueStorage storage, Func<FeedPoint, bool> wasStored, CancellationToken cancellationToken)
    {
        foreach (var key in await storage.ListKeysAsync(ReceiptPage.Prefix, cancellationToken).ConfigureAwait(false))
        {
            if (await ReadPageAsync(storage, key, cancellationToken).ConfigureAwait(false) is { } page) _pages.Enqueue(page);
        }

        if (await ReadPageAsync(storage, LossKey, cancellationToken).ConfigureAwait(false) is { } loss) _lossDeadline = DeadlineOf(loss);

        // A store stops if storing fails, so only the last turn can be incomplete.
        var last = _pages.SelectMany(static page => page.Receipts).LastOrDefault().StoredAt;
        var isLost = last != default && !wasStored(last);
        foreach (var page in _pages)
        {
            if (isLost && page.Receipts.RemoveAll(receipt => receipt.StoredAt == last) > 0)
                await storage.WriteValueAsync(page.Key, page.ToBytes(), cancellationToken).ConfigureAwait(false);
            page.Deadline = DeadlineOf(page);
            _lastNumber = page.Number;
        }

        // An expired id may have been used again before its page was deleted. Its last use counts.
        foreach (var page in _pages.Reverse()) page.Receipts.RemoveAll(receipt => !_contents.TryAdd(receipt.Id, receipt.Content));
        Expire();
        own.HandedOut = Store;
    }

    /// <summary>Returns the checksum of the request that has used this id, if any.</summary>
    public uint? Find(UInt128 id)
    {
        Expire();
        return _contents.TryGetValue(id, out var content) ? content : null;
    }

    /// <summary>Call it when the command's update has entered the outbox, before the lock is released.</summary>
    public void Add(CommandReceipt receipt)
    {
        _contents[receipt.Id] = receipt.Content;
        _unstored.Add(receipt);
    }

    private TimeSpan DeadlineOf(ReceiptPage page) => window - TimeSpan.FromMilliseconds(Math.Max(0, WallClock - page.WrittenAt));

    /// <summary>Reads a page. If it is damaged, replaces it by a record of the loss.</summary>
    private async ValueTask<ReceiptPage?> ReadPageAsync(IKeyValueStorage storage, string key, CancellationToken cancellationToken)
    {
        try
        {
            if (await storage.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is not { } value) return null;
            var page = ReceiptPage.Read(value);
            var isInPlace = key == page.Key || key == LossKey;
            if (isInPlace && page.WrittenAt is >= 0 and <= BatchHeader.MaxWallClock) return page;
        }
        catch (Exception damage) when (damage is WireFormatException or IOException)
        {
            // The store's health reports the loss.
        }

        _lossDeadline = window;
        var loss = new ReceiptPage(0) { WrittenAt = WallClock };
        await storage.WriteValueAsync(LossKey, loss.ToBytes(), cancellationToken).ConfigureAwait(false);
        if (key != LossKey) await storage.DeleteValueAsync(key, cancellationToken).ConfigureAwait(false);
        return null;
    }

    private void Store(TurnOutput output)
    {
        Expire();
        var point = new FeedPoint(own.Source.Incarnation, own.Feed.LastSequence, own.Feed.Head.Prefix);
        var changed = new List<ReceiptPage>();
        foreach (var receipt in _unstored)
        {
            if (_open is not { Receipts.Count: < ReceiptPage.Capacity }) _pages.Enqueue(_open = new ReceiptPage(++_lastNumber));
            _open.Receipts.Add(receipt with { StoredAt = point });
            (_open.WrittenAt, _open.Deadline) = (WallClock, context.Now + window);
            if (changed.LastOrDefault() != _open) changed.Add(_open);
        }

        _unstored.Clear();
        output.Values = [.. output.Values, .. changed.Select(static page => (page.Key, page.ToBytes()))];

        // Each deletion waits for the disk, so a turn deletes only one more page than it writes.
        for (var i = 0; i <= changed.Count && _expiredKeys.TryDequeue(out var key); i++)
            output.ForgottenValues = [.. output.ForgottenValues, key];
    }

    public void Expire()
    {
        if (_lossDeadline <= context.Now)
        {
            _lossDeadline = null;
            _expiredKeys.Enqueue(LossKey);
        }

        while (_pages.TryPeek(out var page) && page.Deadline <= context.Now)
        {
            _expiredKeys.Enqueue(_pages.Dequeue().Key);
            foreach (var receipt in page.Receipts) _contents.Remove(receipt.Id);
            if (page == _open) _open = null;
        }
    }
}
