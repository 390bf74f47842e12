using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Logs;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Tests;

public sealed class ImportTransactionTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>A store that deletes a branch appends the other branches again, and then deletes their only other copy.</summary>
    [Fact]
    public async Task Only_the_batches_of_the_importer_wait_for_the_commit()
    {
        var log = new SqliteFeedStorage(Path.Combine(_folder.FullName, "log.db"));
        await using var transaction = new ImportTransaction(log, keyMarks: null);
        var forked = await transaction.OpenAsync(StoreId.Create("Notes", ""), Cancel);
        var self = Source.NewIncarnation(forked.Peer);
        await transaction.RecordAsync(self, proofs: [], Cancel);

        await transaction.AppendAsync([FirstBatchOf(self), FirstBatchOf(forked)], Cancel);
        Assert.Equal([forked], await log.ReadAsync(Cancel).Select(static batch => batch.Source).ToListAsync(Cancel));

        await transaction.CommitAsync(Assert.Fail);
        Assert.Equal([forked, self], await log.ReadAsync(Cancel).Select(static batch => batch.Source).ToListAsync(Cancel));
    }

    private static StoredBatch FirstBatchOf(Source source)
    {
        // One update of one kind, with the sequence and the time 1.
        var header = new CborWriter(new byte[64]);
        header.WriteArrayHeader(7);
        foreach (var number in (ReadOnlySpan<ulong>)[1, 1, 1, 0, 0]) header.WriteUInt64(number);
        header.WriteArrayHeader(1);
        header.WriteString("noted");
        header.WriteMapHeader(0);
        return new StoredBatch(source, ChainBefore: 0, header.Written.ToArray(), Body: new byte[4], Signature: default);
    }
}
