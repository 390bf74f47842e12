using Scuttlegen;

namespace ReleaseProgram;

/// <summary>Logs that were cut. All of them are logs of the peer with the first key.</summary>
public static class CutLogs
{
    public static IReadOnlyList<Log> All { get; } =
    [
        WorkshopLogs.Of("cut", static path => WriteAsync(new WorkshopRoom(), path, forgets: false)),
        WorkshopLogs.Of("cut-forgotten", static path => WriteAsync(new WorkshopRoom(), path, forgets: true)),
        WorkshopLogs.Of("cut-encrypted", static path => WriteAsync(new WorkshopRoom { IsEncrypted = true }, path, forgets: false), true),
        WorkshopLogs.Of("cut-handed-over", HandOverAsync),
        WorkshopLogs.Of("cut-migrated", CutWithOlderVersionAsync),
        new("cut-appended", CutWithoutAppendedMemberAsync, DescribeChoresAsync),
    ];

    /// <summary>The snapshot holds every CRDT. One peer was away, so its update follows the snapshot.</summary>
    private static async Task WriteAsync(WorkshopRoom room, string path, bool forgets)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-cut-");
        try
        {
            var awayPath = Path.Combine(folder.FullName, "away");
            await using (var alone = await WorkshopStore.OpenAsync(o => room.Alone(o, 3, awayPath)))
                await alone.DispatchAsync(new JobAdded("Written while away", Urgency.Minor));
            await using var ann = await room.OpenAsync(1, path);
            await using var ben = await room.OpenAsync(2);
            await WorkshopLogs.WorkAsync(ann, ben);
            await ben.DispatchAsync(new CatalogueSet(Catalogue.Create()));
            await WorkshopRoom.MeetAsync(ann, ben);
            await room.CutAsync(ann, forgets);
            await WorkshopRoom.MeetAsync(ann, ben);
            await using var away = await room.OpenAsync(3, awayPath);
            await WorkshopRoom.MeetAsync(ann, ben, away);
            await WorkshopLogs.WorkAsync(ann, ben);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>The owner names a successor, and the successor makes the last cut.</summary>
    private static async Task HandOverAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var ann = await room.OpenAsync(1, path);
        await using var ben = await room.OpenAsync(2);
        await ann.DispatchAsync(new JobAdded("Under the first owner", Urgency.Minor));
        await ann.DispatchAsync(new OwnershipTransferred(ben.Source.Peer));
        await WorkshopRoom.MeetAsync(ann, ben);
        await room.CutAsync(ann);
        await WorkshopRoom.MeetAsync(ann, ben);
        await ben.DispatchAsync(new JobAdded("Under the second owner", Urgency.Major));
        await WorkshopRoom.MeetAsync(ann, ben);
        await room.CutAsync(ben);
        await WorkshopRoom.MeetAsync(ann, ben);
        await ann.DispatchAsync(new JobAdded("After both cuts", Urgency.Critical));
    }

    /// <summary>The snapshot is of the first version of the state, so each opening migrates it.</summary>
    private static async Task CutWithOlderVersionAsync(string path)
    {
        var room = new WorkshopRoom();
        await using (var older = await OlderApplication.WorkshopStore.OpenAsync(o => room.Alone(o, 1, path)))
        {
            await older.DispatchAsync(new OlderApplication.JobAdded("Covered", OlderApplication.Urgency.Major));
            await older.DispatchAsync(new OlderApplication.JobAdded("Covered, too", OlderApplication.Urgency.Minor));
            await room.CutAsync(older);
            await older.DispatchAsync(new OlderApplication.JobAdded("After the cut", OlderApplication.Urgency.Critical));
        }

        await using var newer = await room.OpenAsync(1, path);
        await newer.DispatchAsync(new JobChanged(newer.State.Jobs[0].Id, "Changed after the migration", Trades.Paint));
    }

    /// <summary>The snapshot and one update lack a member that was appended later.</summary>
    private static async Task CutWithoutAppendedMemberAsync(string path)
    {
        var room = new WorkshopRoom();
        await using (var older = await OlderApplication.ChoreStore.OpenAsync(o => room.Alone(o, 1, path)))
        {
            await older.DispatchAsync(new OlderApplication.ChoreAdded("Covered"));
            await room.CutAsync(older);
            await older.DispatchAsync(new OlderApplication.ChoreAdded("After the cut"));
        }

        await using var newer = await ChoreStore.OpenAsync(o => room.Alone(o, 1, path));
        await newer.DispatchAsync(new ChoreAdded("With minutes", 40));
    }

    private static async Task<IReadOnlyList<string>> DescribeChoresAsync(string path)
    {
        await using var store = await ChoreStore.OpenAsync(o => new WorkshopRoom().Alone(o, 1, path));
        return WorkshopRoom.Describe(store, static chores => chores);
    }
}
