using Scuttlegen.Sqlite;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// A log that gets all updates of an import in one transaction. So an import that is stopped, killed or runs out of space leaves nothing.
/// A store takes the batches for durable before they are, so it must not have a transport.
/// </summary>
/// <param name="log">The log.</param>
/// <param name="keyMarks">
/// The marks beside the key file, if the updates are signed. Marks wait for the transaction, too: one that is ahead of the log would make
/// the log look like a restored backup.
/// </param>
internal sealed class ImportTransaction(SqliteFeedStorage log, IHighWaterMarks? keyMarks)
    : IFeedStorage, ICopyAware, IHighWaterMarks
{
    private readonly Lock _gate = new();
    private readonly List<StoredBatch> _batches = [];
    private (Source Source, ulong Sequence)? _mark;
    private Source _self;

    /// <summary>Stores what was appended. Call it once, after the store was flushed and before it is closed.</summary>
    /// <param name="warn">Is told if the batches are stored, but a mark is not.</param>
    /// <exception cref="IOException">Nothing could be stored.</exception>
    public async Task CommitAsync(Action<string> warn)
    {
        StoredBatch[] batches;
        (Source Source, ulong Sequence)? mark;
        lock (_gate) (batches, mark) = ([.. _batches], _mark);
        if (batches.Length > 0) await log.AppendAsync(batches).ConfigureAwait(false);
        if (mark is not var (source, sequence)) return;
        try
        {
            await log.WriteMarkAsync(source, sequence).ConfigureAwait(false);
            if (keyMarks is not null) await keyMarks.WriteMarkAsync(source, sequence).ConfigureAwait(false);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            warn($"The last sequence could not be noted, so a restored backup may go unnoticed: {refused.Message}");
        }
    }

    /// <summary>
    /// Only the importer's own batches wait. The store appends others when it deletes a branch of a forked feed, and then drops their
    /// only other copy.
    /// </summary>
    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        var isOwn = batches.ToLookup(batch => batch.Source == _self);
        lock (_gate) _batches.AddRange(isOwn[true]);
        return isOwn.Contains(false) ? log.AppendAsync([.. isOwn[false]], cancellationToken) : ValueTask.CompletedTask;
    }

    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default)
    {
        lock (_gate) _mark = (source, sequence);
        return ValueTask.CompletedTask;
    }

    public async ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default) => Math.Max(
        await log.ReadMarkAsync(source, cancellationToken).ConfigureAwait(false),
        keyMarks is null ? 0 : await keyMarks.ReadMarkAsync(source, cancellationToken).ConfigureAwait(false));

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
        _self = await log.OpenAsync(store, cancellationToken).ConfigureAwait(false);

    public ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken = default) => log.DetectCopyAsync(cancellationToken);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => log.BeginReplayAsync(cancellationToken);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => log.EndReplayAsync(cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) => log.ReadAsync(cancellationToken);

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
        log.ReadProofsAsync(cancellationToken);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        log.RecordAsync(_self = self, proofs, cancellationToken);

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => log.ReadCutAsync(cancellationToken);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        log.ReadAfterCutAsync(cancellationToken);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
        log.WriteCutAsync(cut, forgotten, cancellationToken);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        log.ReadValueAsync(key, cancellationToken);

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
        log.WriteValueAsync(key, value, cancellationToken);

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        log.DeleteValueAsync(key, cancellationToken);

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) =>
        log.ListKeysAsync(prefix, cancellationToken);

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => ((IFeedStorage)log).DeleteAsync(cancellationToken);

    public ValueTask DisposeAsync() => log.DisposeAsync();
}
