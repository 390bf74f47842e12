using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>After a crash, an opening skips the saved batches only if the write-ahead log continues exactly this file.</summary>
public sealed class WalTokenTests : IDisposable
{
    // Each append writes three pages, so the write-ahead log is written back about every second moment.
    private const int Moments = 6, AppendsPerMoment = 170;

    private static readonly byte[] State = [1, 2, 3];

    private readonly TemporaryFolder _folder = new();
    private readonly Source _source = Batches.NewSource();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Backups_of_every_age_and_kind_are_trusted_only_with_their_own_write_ahead_log()
    {
        await RecordAsync(first: 0, end: Moments - 2);
        await RecordAsync(first: Moments - 2, end: Moments);
        var pairs =
            from kind in (string[])["file", "backup", "vacuumed"]
            from file in Enumerable.Range(0, Moments)
            from log in Enumerable.Range(0, Moments)
            select (Kind: kind, File: file, Log: log);
        foreach (var pair in pairs)
        {
            var (file, log) = (_folder.Path($"{pair.Kind}-{pair.File}"), _folder.Path($"wal-{pair.Log}"));
            var isOwn = File.ReadAllBytes(file).SequenceEqual(File.ReadAllBytes(_folder.Path($"file-{pair.Log}")));
            int? expected = isOwn ? (pair.Log + 1) * AppendsPerMoment : null;
            Assert.Equal((pair, expected), (pair, await CountIfTrustedAsync(file, log)));
        }
    }

    /// <summary>Runs one session. At each moment, it keeps the files that a crash would leave, and two backups.</summary>
    private async Task RecordAsync(int first, int end)
    {
        await using var storage = new SqliteFeedStorage(_folder.Path("log.db"));
        await storage.OpenAsync(Batches.Store, Cancel);
        await Batches.ReadAllAsync(storage);
        await storage.EndReplayAsync(Cancel);
        if (first == 0) await storage.NoteEndAsync(State, end: 0, Cancel);
        for (var moment = first; moment < end; moment++)
        {
            for (var i = 1; i <= AppendsPerMoment; i++)
                await storage.AppendAsync([Batches.Make(_source, (ushort)((moment * AppendsPerMoment) + i), bodyBytes: 4)], Cancel);
            File.Copy(storage.Path, _folder.Path($"file-{moment}"));
            File.Copy(storage.Path + "-wal", _folder.Path($"wal-{moment}"));
            await storage.BackupAsync(_folder.Path($"backup-{moment}"), Cancel);
            storage.File.Execute($"VACUUM INTO '{_folder.Path($"vacuumed-{moment}")}'");
        }
    }

    private async Task<int?> CountIfTrustedAsync(string file, string log)
    {
        var path = _folder.Path("trial.db");
        File.Copy(file, path, overwrite: true);
        File.Copy(log, path + "-wal", overwrite: true);
        var isTrusted = false;
        try
        {
            await using var storage = new SqliteFeedStorage(path);
            await storage.OpenAsync(Batches.Store, Cancel);
            isTrusted = await storage.FindEndAsync(State, Cancel) is not null;
            if (!isTrusted) return null;
            Assert.Null(LogStructure.FindDamage(storage.File));
            return (await Batches.ReadAllAsync(storage)).Count;
        }
        catch (FeedStorageException) when (!isTrusted)
        {
            return null;
        }
    }
}
