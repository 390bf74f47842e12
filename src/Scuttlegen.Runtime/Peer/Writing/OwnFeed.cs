using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// This peer's own feed. It stamps new updates and puts them into batches. If another process has written under the same source, this peer
/// changes to a new source.
/// </summary>
internal sealed class OwnFeed : IConfirmingFeed
{
    private readonly StoreId _store;
    private readonly FeedSet _feeds;
    private readonly RoomEncryption _encryption;
    private readonly Func<ulong> _newIncarnation;
    private readonly Func<Batch, Batch> _encrypt;
    private readonly Func<Batch, ChainHash, Batch> _sign;
    private readonly LogicalTime _inMilliseconds;
    private readonly LogicalTime? _roughly;

    // The logical time of the last local action.
    private ulong _lastLocalTime;

    // How many updates the outbox had taken when the last confirmation was added.
    private ulong _countAtConfirmation;

    private bool _isConnected;

    /// <param name="store">The store and room.</param>
    /// <param name="feeds">All feeds, including this one.</param>
    /// <param name="encryption">Encrypts the batches, if the room has a key.</param>
    /// <param name="source">The source under which this peer writes.</param>
    /// <param name="newIncarnation">Draws the <see cref="Source.Incarnation"/> of a new source.</param>
    /// <param name="options">Say how the logical time follows the clock.</param>
    /// <param name="version">The version of the application.</param>
    public OwnFeed(
        StoreId store,
        FeedSet feeds,
        RoomEncryption encryption,
        Source source,
        Func<ulong> newIncarnation,
        StoreOptions options,
        int version)
    {
        (_store, _feeds, _encryption, _newIncarnation) = (store, feeds, encryption, newIncarnation);
        (_inMilliseconds, _roughly) = (LogicalTime.InMilliseconds(options), LogicalTime.Roughly(options, encryption.IsOn));
        _encrypt = batch => _encryption.Encrypt(Source, batch);
        _sign = (batch, after) => _feeds.Signatures.Sign(Source, batch, after);
        Feed = feeds.GetOrAdd(source);
        Outbox = new Outbox(Feed.Head, encryption.IsOn, version);
    }

    /// <summary>The batches that are durable or being stored.</summary>
    public Feed Feed { get; private set; }

    /// <summary>The source under which this peer writes.</summary>
    public Source Source => Feed.Source;

    /// <summary>The source's index in <see cref="SourceTable"/>.</summary>
    public int Index => Feed.Index;

    /// <summary>Whether the store has no transport. If so, no batch is ever sent.</summary>
    public bool HasNoTransport { get; set; }

    /// <summary>Whether many frames are waiting to be sent. If so, new batches are sent later, together.</summary>
    public bool IsNetworkBusy { get; set; }

    /// <summary>Whether some batches still have to be sent, because the network was busy or disconnected.</summary>
    public bool HasUnsent => UnsentAfter is not null;

    /// <summary>The sequence before the first batch that was not sent yet; <see langword="null"/> if all were sent.</summary>
    public ulong? UnsentAfter { get; set; }

    public bool IsStoringConfirmation => Outbox.DurableCount < _countAtConfirmation;

    /// <summary>The updates that are not durable yet.</summary>
    public Outbox Outbox { get; }

    /// <summary>Called when all updates of the outbox have entered the feed and a turn's output.</summary>
    public Action<TurnOutput>? HandedOut { get; set; }

    /// <summary>The latest logical time that this peer knows.</summary>
    public ulong LastTime => Math.Max(_lastLocalTime, Math.Max(_feeds.LastTime, Outbox.LastTime));

    /// <summary>The logical time that a wall-clock time stands for in a store that orders by the clock.</summary>
    public ulong TimeAt(long wallClock) => _inMilliseconds.At(wallClock);

    /// <summary>Goes on from an earlier logical time, or from the last one of the feeds. The outbox must be empty.</summary>
    /// <returns>The latest time that a local action may keep.</returns>
    public ulong TurnBackTo(ulong time)
    {
        Outbox.Resume(Feed);
        return _lastLocalTime = Math.Max(time, _feeds.LastTime + 1);
    }

    /// <summary>
    /// The logical time of the next update. It is later than all logical times that this peer knows. If this peer uses its clock, it is
    /// also at least the time that <see cref="LogicalTime"/> derives from the clock.
    /// </summary>
    /// <param name="wallClock">The current wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <exception cref="OverflowException">The logical clock is exhausted.</exception>
    public ulong NextTime(long wallClock)
    {
        var last = LastTime;
        if (last >= ulong.MaxValue - 1) throw new OverflowException("The logical clock is exhausted: no later update can be stamped.");
        if (_feeds.OrdersByClock) return Math.Max(last + 1, TimeAt(wallClock));
        return _roughly is null || HasNoTransport ? last + 1 : Math.Max(last + 1, _roughly.At(wallClock));
    }

    public void WriteConfirmation(byte[] payload, long wallClock)
    {
        wallClock = Math.Clamp(wallClock, 0, BatchHeader.MaxWallClock);
        Outbox.AddAlone(Confirmation.Kind, NextTime(wallClock), wallClock, payload);
        _countAtConfirmation = Outbox.AddedCount;
    }

    /// <summary>Notes the logical time of a local action, so that the next update gets a later one.</summary>
    public void NoteLocal(ulong time) => _lastLocalTime = time;

    /// <summary>Continues after the last update that was read from the storage.</summary>
    public void Loaded() => Outbox.Resume(Feed);

    /// <summary>
    /// Changes to a new source with another <see cref="Source.Incarnation"/>. The updates that were not handed out for storing move to the
    /// feed of the new source. From then on, the old feed is treated like the feed of another peer.
    /// </summary>
    public void ChangeSource()
    {
        Feed = _feeds.GetOrAdd(Source with { Incarnation = _newIncarnation() });
        Outbox.MoveTo(Feed.Head);

        // Do not send the unsent batches of the old feed. Other peers can still ask for them.
        UnsentAfter = null;
    }

    /// <summary>
    /// Checks whether this peer can keep its source when the log begins with a new snapshot. It cannot in two cases: the snapshot covers
    /// batches of this feed that this peer does not hold, which happens if its disk was restored or copied; or batches that only the
    /// previous snapshot covered are missing in the storage.
    /// </summary>
    /// <param name="covered">The parts of the feeds that the snapshot covers.</param>
    /// <param name="stored">
    /// The stored batches of this feed. They are needed only if the snapshot covers less of this feed than the previous snapshot did.
    /// </param>
    /// <returns>Why this peer needs a new source; <see langword="null"/> if it needs none.</returns>
    public string? FindConflict(ImmutableArray<CoveredFeed> covered, IEnumerable<StoredBatch> stored)
    {
        var part = covered.FirstOrDefault(part => part.Source == Source);
        if (part?.Sequence >= Feed.CoveredSequence)
        {
            return Feed.TryGetHashAt(part.Sequence, out var hash) && hash == part.Hash
                ? null
                : "the log was cut, and the snapshot covers another branch of its feed";
        }

        // If the previous snapshot covered more of this feed, the batches that are no longer covered must still be in the storage.
        return Feed.CoveredSequence == 0 || IsStored(part?.Hash ?? ChainHash.StartOf(_store, Source), Feed.Covered!.Hash, stored)
            ? null
            : "the log was cut, and a part of its feed is missing in the storage";
    }

    /// <summary>
    /// Puts the new updates into batches and hands these out, to be stored and then sent. No other peer may see a batch before it is
    /// durable. Otherwise this peer could use the same sequences again after a crash.
    /// </summary>
    /// <param name="output">Receives the batches.</param>
    /// <returns>
    /// The index of the first batch to send once the new ones are durable; <see langword="null"/> if none is to be sent now.
    /// </returns>
    public int? HandOutBatches(TurnOutput output)
    {
        var (first, last) = (Feed.BatchCount, Feed.LastSequence);
        var batches = Outbox.BeginStoring(_encrypt, _sign);
        foreach (var (batch, before, after) in batches)
        {
            output.Batches.Add(batch.ToStored(Source, before.Prefix));
            _feeds.Append(Feed, batch, after);
        }

        if (batches.Count > 0) HandedOut?.Invoke(output);
        if (HasNoTransport) return null;

        // While the network is busy or disconnected, new batches count as unsent. They are sent when it is free and connected again.
        if (batches.Count > 0 && (!_isConnected || IsNetworkBusy)) UnsentAfter ??= last;
        if (IsNetworkBusy) return null;
        if (_isConnected && HasUnsent) return TakeUnsent();

        // Send new batches even while the transport reports no connection, because that report may be out of date. They still count as
        // unsent in that case.
        return batches.Count > 0 ? first : null;
    }

    /// <summary>Notes that the transport is connected.</summary>
    /// <returns>
    /// The index of the first batch to send now, because it could not be sent before; <see langword="null"/> if there is none.
    /// </returns>
    public int? Connected()
    {
        _isConnected = true;
        return TakeUnsent();
    }

    /// <summary>Notes that the transport is not connected.</summary>
    public void Disconnected() => _isConnected = false;

    /// <summary>Whether all batches between two places of a feed are stored. The places are given by their chain hashes.</summary>
    private static bool IsStored(ChainHash first, ChainHash last, IEnumerable<StoredBatch> stored) =>
        ChainedBatch.Chain(stored, first).Any(batch => batch.After == last);

    private int? TakeUnsent()
    {
        int? first = UnsentAfter is { } sent ? Feed.FirstBatchAfter(sent) : null;
        UnsentAfter = null;
        return first;
    }
}
