using Microsoft.Data.Sqlite;
using Scuttlegen;
using Scuttlegen.Sqlite;

namespace ReleaseProgram;

/// <summary>A cut log in the order of the clock, and the same log after a recovery that has lost its snapshot.</summary>
public static class TimedLogs
{
    public static IReadOnlyList<Log> All { get; } = [new("timed", WriteAsync, DescribeAsync), new("cut-lost", LoseCutAsync, DescribeAsync)];

    private static async Task<StoreId> WriteAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var store = await OpenAsync(room, path);
        await store.DispatchAsync(new ChoreAdded("Covered"));
        await room.CutAsync(store, forgets: true);
        await store.DispatchAsync(new ChoreAdded("After the cut"));
        await store.DispatchAsync(new ChoreAdded("In the same millisecond"));
        room.Clock.Advance();
        await store.DispatchAsync(new ChoreAdded("A second later"));
        return store.StoreId;
    }

    private static async Task LoseCutAsync(string path)
    {
        var store = await WriteAsync(path);
        await using (var connection = new SqliteConnection($"Data Source={path};Pooling=false"))
        {
            await connection.OpenAsync();
            await using var damage = new SqliteCommand("UPDATE cut SET bytes = zeroblob(length(bytes))", connection);
            await damage.ExecuteNonQueryAsync();
        }

        var report = await SqliteFeedStorage.RecoverAsync(path, store);
        if (!report.IsCutLost) throw new InvalidOperationException($"The recovery has kept the snapshot: {report}");
        File.Delete(report.BackupPath);
    }

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path)
    {
        await using var store = await OpenAsync(new WorkshopRoom(), path);
        return
        [
            .. WorkshopRoom.Describe(store, static state => state.Items),
            $"updates that wait for the snapshot {store.Health.MissingCut?.WaitingUpdates ?? 0}",
        ];
    }

    private static ValueTask<TimedChoreStore> OpenAsync(WorkshopRoom room, string path) =>
        TimedChoreStore.OpenAsync(o => room.Alone(o, 1, path) with { TimeProvider = new LaterClock(room.Clock) });

    /// <summary>Logical times count from 2026 on, and the room's clock is before that.</summary>
    private sealed class LaterClock(Clock clock) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => clock.GetUtcNow().AddYears(3);
    }
}
