using System.IO.Compression;
using ReleaseProgram;
using Scuttlegen.Sqlite;
using Scuttlegen.Sync;

namespace Scuttlegen.Releases.Tests;

/// <summary>What a release left after a crash, a restamp, a restore, and the retirement of an action.</summary>
public sealed class ReleasedMarketTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-market-");

    public static TheoryData<string> Versions => [.. Release.Owning(MarketLogs.ArchiveName)];

    public static TheoryData<string, string> Logs => Release.With(MarketLogs.Names.Select(static name => (name, MarketLogs.ArchiveName)));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Logs))]
    public async Task A_log_opens_as_it_was(string version, string name)
    {
        var (release, path) = (new Release(version), Extract(version, name));
        var expected = release.Read(MarketLogs.TextName).Single(line => line.StartsWith(name, StringComparison.Ordinal));
        Assert.Equal(expected, await MarketLogs.DescribeAsync(path));
        Assert.Equal(expected, await MarketLogs.DescribeAsync(path));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task The_token_proves_that_the_write_ahead_log_continues_its_file(string version)
    {
        await using var storage = await OpenStorageAsync(Extract(version, MarketLogs.Crashed));
        Assert.NotNull(await storage.FindEndAsync(await storage.ReadStateAsync(Cancel), Cancel));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task A_saved_state_with_re_issues_still_describes_its_feeds(string version)
    {
        await using var storage = await OpenStorageAsync(Extract(version, MarketLogs.Restamped));
        await using var store = await MarketStore.OpenAsync(static o => o.AllowUnsigned(), Cancel);
        var bytes = await storage.ReadStateAsync(Cancel);
        Assert.True(SavedState<Market>.TryRead(bytes.Span, store.Driver.Table, build: default, out var saved, out _));
        Assert.NotEmpty(saved.Reissues);
        Assert.Equal(1012, saved.Count);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task The_time_of_a_restore_is_read_and_written_alike(string version)
    {
        await using var storage = await OpenStorageAsync(Extract(version, MarketLogs.Restored));
        var restores = new List<DateTimeOffset?>();
        foreach (var key in await storage.ListKeysAsync(SyncRecord.Prefix, Cancel))
        {
            var bytes = (await storage.ReadValueAsync(key, Cancel))!;
            var record = SyncRecord.Read(bytes);
            Assert.Equal(bytes, record.ToBytes());
            restores.Add(record.RestoredAt);
        }

        Assert.Contains(MarketLogs.Today, restores);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_replay_skips_the_kinds_that_its_recording_lists_as_unknown(string version)
    {
        var path = Extract(version, MarketLogs.Retired);
        Assert.Contains("\"unknownKinds\"", File.ReadAllText(path + ".replay.json"), StringComparison.Ordinal);
        MarketLogs.Replay(path);
    }

    private static async Task<SqliteFeedStorage> OpenStorageAsync(string path)
    {
        var storage = new SqliteFeedStorage(path);
        await storage.OpenAsync(StoreId.Create("market", room: ""), Cancel);
        return storage;
    }

    private string Extract(string version, string name)
    {
        ZipFile.ExtractToDirectory(new Release(version).PathOf(MarketLogs.ArchiveName), _folder.FullName);
        return Path.Combine(_folder.FullName, name);
    }
}
