using Scuttlegen.Storage;

namespace Scuttlegen.Sqlite;

/// <content>
/// Moves a log in from a file of its own. That file is deleted last, so the next opening repeats a move that was interrupted. A store
/// ignores the batches that are then stored twice.
/// </content>
internal sealed partial class NamedLog
{
    private const int BatchesPerRecord = 256;

    private async Task MoveInAsync(string from, bool takesSource, CancellationToken cancellationToken)
    {
        var old = new SqliteFeedStorage(from);
        var self = await old.OpenAsync(_store, cancellationToken).ConfigureAwait(false);
        await using (old.ConfigureAwait(false))
        {
            await CopyAsync(old, cancellationToken).ConfigureAwait(false);
            if (takesSource)
            {
                var mark = await old.ReadMarkAsync(self, cancellationToken).ConfigureAwait(false);
                if (mark > 0) await WriteMarkAsync(self, mark, cancellationToken).ConfigureAwait(false);
                _self = self;
                _epoch = await old.DetectCopyAsync(cancellationToken).ConfigureAwait(false) is null ? Shared.Epoch : default;
            }

            var proofs = await old.ReadProofsAsync(cancellationToken).ConfigureAwait(false);
            await RecordAsync(_self, proofs, cancellationToken).ConfigureAwait(false);
        }

        SqliteFeedStorage.Delete(from);
    }

    private async Task CopyAsync(SqliteFeedStorage old, CancellationToken cancellationToken)
    {
        await foreach (var (key, value) in ListedValues.ReadAsync(old, "", cancellationToken).ConfigureAwait(false))
            await WriteValueAsync(key, value, cancellationToken).ConfigureAwait(false);

        await foreach (var batches in old.ReadAsync(cancellationToken).Chunk(BatchesPerRecord).ConfigureAwait(false))
            await AppendAsync(batches, cancellationToken).ConfigureAwait(false);
        var held = await UseAsync(static log => log.ReadCut(withSnapshot: false), cancellationToken).ConfigureAwait(false);
        if (await old.ReadCutAsync(cancellationToken).ConfigureAwait(false) is { } cut && (held is null || Count(cut) > Count(held)))
            await WriteCutAsync(cut, new Dictionary<Source, ulong>(), cancellationToken).ConfigureAwait(false);

        static decimal Count(StoredCut cut) => cut.IsLost ? 0 : cut.Covered.Sum(static part => (decimal)part.Sequence);
    }
}
