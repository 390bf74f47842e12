using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Holds this peer's own updates until they are durable. They are put into batches in the order of dispatch. When the batches are handed
/// out for storing, they are encrypted if the room has a key, then chained and signed.
/// </summary>
/// <param name="start">The chain hash before the first batch.</param>
/// <param name="areEncrypted">Whether the batches will be encrypted.</param>
/// <param name="version">The version of the application that dispatches the updates.</param>
internal sealed class Outbox(ChainHash start, bool areEncrypted = false, int version = WriterVersion.Default)
{
    private readonly BatchBuilder _builder = new(areEncrypted);

    // Finished batches that are neither encrypted nor chained yet, because they may still be moved to another source.
    private readonly List<Batch> _sealed = [];

    // Batches that were handed out for storing and are not durable yet.
    private readonly List<ChainedBatch> _storing = [];

    // The chain hash after the last batch that was handed out.
    private ChainHash _head = start;

    // The sequence of the last update in a finished batch.
    private ulong _lastSealed;

    // The size of all batches in _sealed and _storing.
    private long _batchBytes;

    // How many updates are being stored under the former source.
    private ulong _leftBehind;

    /// <inheritdoc cref="BatchBuilder.MaxBytes"/>
    public int MaxBatchBytes
    {
        set => _builder.MaxBytes = value;
    }

    /// <summary>In a store with an authority: returns the extension <see cref="SeenUpdates"/> for a batch of new updates.</summary>
    public Func<byte[]?>? TakeSeen { get; set; }

    /// <summary>The sequence of the last update that was added.</summary>
    public ulong LastSequence => _lastSealed + (uint)_builder.Count;

    /// <summary>Whether the feed has no room for another update.</summary>
    public bool IsFull => LastSequence >= WireLimits.MaxSequence;

    /// <summary>The sequence of the next update.</summary>
    /// <exception cref="OverflowException">The feed is full.</exception>
    public ulong NextSequence => IsFull ? throw FeedIsFull() : LastSequence + 1;

    /// <summary>The logical time of the last update that was added.</summary>
    public ulong LastTime { get; private set; }

    /// <summary>
    /// How many updates were added since the store was opened. Unlike the sequence, this number does not start again when the source
    /// changes.
    /// </summary>
    public ulong AddedCount { get; private set; }

    /// <summary>How many of the added updates are durable.</summary>
    public ulong DurableCount { get; private set; }

    /// <summary>The last durable sequence under the current source; 0 if there is none.</summary>
    public ulong LastDurable { get; private set; }

    /// <summary>Whether all added updates are durable.</summary>
    public bool IsEmpty => _builder.IsEmpty && _sealed.Count == 0 && _storing.Count == 0;

    /// <summary>The size of the updates that are not durable yet, in bytes.</summary>
    public long PendingBytes => _batchBytes + _builder.Length;

    /// <summary>
    /// Continues after the end of the feed that was read from the storage. Call it only while <see cref="IsEmpty"/> is true.
    /// </summary>
    public void Resume(Feed own)
    {
        _head = own.Head;
        _lastSealed = LastDurable = own.LastSequence;
        LastTime = own.LastTime;
    }

    /// <summary>
    /// Changes to another source. The updates that were not handed out for storing move to its feed. They keep their order and times, and
    /// are numbered from 1.
    /// </summary>
    /// <param name="newStart">The chain hash before the first batch of the new feed.</param>
    /// <exception cref="InvalidOperationException">Batches that were handed out are still being stored.</exception>
    public void MoveTo(ChainHash newStart)
    {
        if (_storing.Count > 0) throw new InvalidOperationException("The source cannot change while updates are being stored under it.");
        (_head, _lastSealed, LastDurable) = (newStart, 0, 0);
        foreach (ref var batch in CollectionsMarshal.AsSpan(_sealed))
        {
            // The new sequence may change the length of the header, so correct the total size.
            var moved = batch.MoveTo(_lastSealed + 1);
            _batchBytes += moved.Length - batch.Length;
            _lastSealed = moved.Header.LastSequence;
            batch = moved;
        }
    }

    /// <summary>Lets the source change while batches are being stored. These stay in the old feed.</summary>
    public void LeaveStoringBehind()
    {
        _leftBehind += (ulong)_storing.Sum(static item => item.Batch.Header.Count);
        _batchBytes -= _storing.Sum(static item => (long)item.Batch.Length);
        _storing.Clear();
    }

    /// <summary>Gets the payload of each newly dispatched update.</summary>
    public Action<ReadOnlySpan<byte>>? Added { get; set; }

    /// <summary>Adds a newly dispatched update.</summary>
    public void Add(string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        Added?.Invoke(payload);

        // New updates cannot share a batch with updates that are written again.
        if (_builder.Origin is not null) Seal();
        if (_builder.IsEmpty) _builder.Version = version;
        if (_builder.IsEmpty) _builder.MayNameSeen = TakeSeen is not null;
        if (!_builder.TryAdd(kind, time, wallClock, payload))
        {
            Seal();
            AddFirst(kind, time, wallClock, payload);
        }

        (LastTime, AddedCount) = (time, AddedCount + 1);
    }

    /// <summary>Adds an update in a batch of its own, whose header describes it.</summary>
    public void AddTagged(string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload, BatchTag tag)
    {
        Seal();
        Add(kind, time, wallClock, payload);
        Seal(tag);
    }

    /// <summary>Adds an update that the runtime writes, in a batch of its own.</summary>
    public void AddAlone(string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        Seal();
        (_builder.Version, _builder.MayNameSeen) = (WriterVersion.Default, false);
        AddFirst(kind, time, wallClock, payload);
        Seal();
        (LastTime, AddedCount) = (time, AddedCount + 1);
    }

    /// <summary>
    /// Adds an update that is written again because a fork cut it off. It shares a batch with the update that was added before it only if
    /// all these conditions hold:
    /// <list type="bullet">
    /// <item>The two updates were consecutive in the original batch.</item>
    /// <item>The same version of the application wrote them.</item>
    /// <item>Both get new places in the history, or both keep their former places and these are consecutive.</item>
    /// </list>
    /// </summary>
    /// <param name="origin">Where the update was written first.</param>
    /// <param name="place">The former place in the history, if the update keeps it; else <see langword="null"/>.</param>
    /// <param name="writtenBy">The version of the application that wrote the update first.</param>
    /// <param name="kind">The kind of the action.</param>
    /// <param name="time">The new logical time.</param>
    /// <param name="wallClock">When the update was first written, in milliseconds since the Unix epoch.</param>
    /// <param name="payload">The encoded action.</param>
    public void Reissue(
        Origin origin, FormerPlace? place, int writtenBy, string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        var sharesBatch = _builder.Origin is { } first
            && first with { Sequence = first.Sequence + (uint)_builder.Count } == origin
            && _builder.Place?.After(_builder.Count) == place
            && _builder.Version == writtenBy;
        if (!sharesBatch || !_builder.TryAdd(kind, time, wallClock, payload))
        {
            Seal();
            (_builder.Origin, _builder.Place, _builder.Version, _builder.MayNameSeen) = (origin, place, writtenBy, false);
            AddFirst(kind, time, wallClock, payload);
        }

        (LastTime, AddedCount) = (time, AddedCount + 1);
    }

    /// <summary>
    /// Finishes the current batch. The header of the next batch will name the cut with which the log begins
    /// (<see cref="BatchHeader.Cut"/>). <paramref name="cut"/> is the first 8 bytes of the cut's hash.
    /// </summary>
    public void SetCut(ulong cut)
    {
        Seal();
        _builder.Cut = cut;
    }

    /// <summary>Finishes the current batch, and returns all batches that were not handed out for storing. They are not encrypted.</summary>
    public IReadOnlyList<Batch> Unstored()
    {
        Seal();
        return [.. _sealed];
    }

    /// <summary>Hands out all new updates in batches, to be stored. Dispatching may go on meanwhile.</summary>
    /// <param name="encrypt">
    /// Encrypts a batch if the room has a key. This must not be done earlier, because an encrypted body belongs to one source, and batches
    /// can move to another source until they are handed out.
    /// </param>
    /// <param name="sign">Signs an encrypted batch. Its second argument is the chain hash after the batch.</param>
    /// <returns>The new batches.</returns>
    public List<ChainedBatch> BeginStoring(Func<Batch, Batch> encrypt, Func<Batch, ChainHash, Batch> sign)
    {
        Seal();
        var handedOut = new List<ChainedBatch>(_sealed.Count);
        foreach (var batch in _sealed)
        {
            var encrypted = encrypt(batch);
            _batchBytes += encrypted.Length - batch.Length;
            var after = _head.Next(encrypted.HeaderBytes, encrypted.BodyBytes);
            handedOut.Add(new ChainedBatch(sign(encrypted, after), _head, after));
            _head = after;
        }

        _sealed.Clear();
        _storing.AddRange(handedOut);
        return handedOut;
    }

    /// <summary>Notes that the batches which were handed out are durable.</summary>
    public void Stored()
    {
        (DurableCount, _leftBehind) = (DurableCount + _leftBehind, 0);
        foreach (var (batch, _, _) in _storing)
        {
            _batchBytes -= batch.Length;
            DurableCount += (uint)batch.Header.Count;
            LastDurable = batch.Header.LastSequence;
        }

        _storing.Clear();
    }

    /// <summary>Removes all updates that are not durable. Do not add any afterwards.</summary>
    public void Discard()
    {
        _builder.Clear();
        _sealed.Clear();
        _storing.Clear();
        _batchBytes = 0;
    }

    private static OverflowException FeedIsFull() => new(
        $"The feed is full: it has {WireLimits.MaxSequence} updates ({nameof(WireLimits)}.{nameof(WireLimits.MaxSequence)}). "
        + "Open the store with a new storage, so that this peer gets another source.");

    /// <summary>Adds an update to an empty batch.</summary>
    private void AddFirst(string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        if (!_builder.TryAdd(kind, time, wallClock, payload))
            throw new InvalidOperationException($"A payload of {payload.Length} bytes does not fit into an empty batch.");
    }

    /// <summary>Finishes the current batch, if it holds any updates.</summary>
    private void Seal(BatchTag tag = default)
    {
        if (_builder.IsEmpty) return;
        var batch = _builder.Seal(_lastSealed + 1, _builder.MayNameSeen ? TakeSeen!() : null, tag);
        _sealed.Add(batch);
        _batchBytes += batch.Length;
        _lastSealed = batch.Header.LastSequence;
    }
}
