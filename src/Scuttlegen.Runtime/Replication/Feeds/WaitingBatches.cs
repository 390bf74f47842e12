using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Batches of other peers that wait until this peer's <c>[Admission]</c> methods let them enter their feeds. The batches of each feed are
/// kept in feed order. They are not part of feeds, digest or history, and are not relayed. Their number and size are limited. A batch that
/// exceeds the limits is not kept; other peers offer it again later.
/// </summary>
internal sealed class WaitingBatches
{
    // Limits for all sources together.
    public const int MaxBatches = 1024;
    public const int MaxBytes = 8 * 1024 * 1024;

    // Limits for each source, so that one busy author does not use up the limits for all.
    public const int MaxBatchesPerSource = 256;
    public const int MaxBytesPerSource = 2 * 1024 * 1024;

    private readonly Dictionary<Source, List<WaitingBatch>> _waiting = [];
    private int _bytes;

    public int Count { get; private set; }

    /// <summary>The feeds with waiting batches.</summary>
    public IEnumerable<Source> Sources => _waiting.Keys;

    /// <summary>The waiting batches of a feed.</summary>
    public IReadOnlyList<WaitingBatch> Of(Source source) => _waiting.TryGetValue(source, out var batches) ? batches : [];

    /// <summary>The waiting batches of a feed up to and including the first signed one; all of them if none is signed.</summary>
    public ChainedBatch[] RunOf(Source source)
    {
        var waiting = Of(source);
        var length = 1;
        while (waiting[length - 1].Batch.Signature.IsEmpty && length < waiting.Count) length++;
        return [.. waiting.Take(length).Select(static item => item.Chained)];
    }

    /// <summary>Adds a batch after the other waiting batches of its feed.</summary>
    /// <returns>Whether the batch was added. It is not if it exceeds a limit.</returns>
    public bool TryAdd(WaitingBatch batch)
    {
        var held = Of(batch.Source);
        if (Count == MaxBatches || _bytes + batch.Batch.Length > MaxBytes) return false;
        if (held.Count == MaxBatchesPerSource || held.Sum(static waiting => waiting.Batch.Length) + batch.Batch.Length > MaxBytesPerSource)
            return false;
        if (held.Count == 0) _waiting.Add(batch.Source, []);
        _waiting[batch.Source].Add(batch);
        (Count, _bytes) = (Count + 1, _bytes + batch.Batch.Length);
        return true;
    }

    /// <summary>Removes the first waiting batch of a feed.</summary>
    public void RemoveFirst(Source source) => Remove(source, 1);

    /// <summary>Removes all waiting batches of a feed.</summary>
    public void Remove(Source source) => Remove(source, Of(source).Count);

    /// <summary>The waiting batches for which an admission still has to be called.</summary>
    public IEnumerable<WaitingBatch> Unasked() =>
        _waiting.Values.SelectMany(static batches => batches).Where(static batch => batch is { IsAsked: false, Answer: null });

    private void Remove(Source source, int count)
    {
        if (!_waiting.TryGetValue(source, out var batches)) return;
        _bytes -= batches.Take(count).Sum(static waiting => waiting.Batch.Length);
        batches.RemoveRange(0, count);
        Count -= count;
        if (batches.Count == 0) _waiting.Remove(source);
    }
}

/// <summary>A batch that waits for an admission: a method with an <see cref="AdmissionAttribute"/>.</summary>
internal sealed class WaitingBatch(Source source, ChainedBatch chained)
{
    public Source Source { get; } = source;

    /// <summary>The batch with its chain hashes.</summary>
    public ChainedBatch Chained { get; } = chained;

    public Batch Batch => Chained.Batch;

    public ChainHash After => Chained.After;

    /// <summary>Whether an admission has been called for the batch.</summary>
    public bool IsAsked { get; private set; }

    /// <summary>
    /// Whether all earlier batches had entered the feed when the admission was called. If not, a refusal is ignored and the admission is
    /// called again: it may have refused only because the updates of the earlier batches were not in the history yet.
    /// </summary>
    public bool WasFirst { get; private set; }

    /// <summary>
    /// Whether the batch may enter; <see langword="null"/> while the admission has not answered. If the batch needs no admission, and only
    /// waits for earlier ones, this is <see langword="true"/> from the start.
    /// </summary>
    public bool? Answer { get; set; }

    /// <summary>Notes that an admission is called now. <paramref name="isFirst"/> tells whether all earlier batches have entered.</summary>
    public void NoteAsked(bool isFirst) => (IsAsked, WasFirst, Answer) = (true, isFirst, null);

    /// <summary>Discards the admission's answer, so that the admission is called again.</summary>
    public void ForgetAnswer() => (IsAsked, Answer) = (false, null);
}
