using Scuttlegen;

namespace ReleaseProgram;

/// <summary>Logs with groups, versions, short edits, kept places, a saved state, and a beginning.</summary>
public static class WorkshopLogs
{
    /// <summary>Ends the name of the file beside a log that holds the state with which the store began.</summary>
    private const string BeginningSuffix = "-beginning";

    public static IReadOnlyList<Log> All { get; } =
    [
        Of("groups", WriteGroupsAsync),
        Of("versions", WriteVersionsAsync),
        Of("places", WritePlacesAsync),
        Of("saved", static path => WriteSavedAsync(new WorkshopRoom(), path)),
        Of("saved-encrypted", static path => WriteSavedAsync(new WorkshopRoom { IsEncrypted = true }, path), isEncrypted: true),
        new("begun", WriteBegunAsync, DescribeBegunAsync),
    ];

    public static Log Of(string name, Func<string, Task> write, bool isEncrypted = false) => new(name, write, async path =>
    {
        await using var store = await new WorkshopRoom { IsEncrypted = isEncrypted }.OpenAsync(1, path);
        return WorkshopRoom.Describe(store);
    });

    /// <summary>Two peers write single actions, groups, of which a guard refuses one, lots and short edits.</summary>
    public static async Task WorkAsync(WorkshopStore ann, WorkshopStore ben)
    {
        await ann.DispatchAsync(new JobAdded("Mend the chair", Urgency.Critical));
        ann.Dispatch(new JobAdded("Sand", Urgency.Minor), new JobAdded("Paint", Urgency.Major));
        ann.DispatchUnchecked(new JobAdded("Refused with its group", Urgency.Minor), new JobAdded("", Urgency.Minor));
        ann.Dispatch(state => new Typed(state.Notes.PrepareInsert(0, "Buy white paint.").ShortFor(ann.Source)));
        ann.Dispatch(state => new Typed(state.Notes.PrepareReplace(4, 5, "red").ShortFor(ann.Source)));
        await WorkshopRoom.MeetAsync(ann, ben);
        ben.Dispatch(new JobChanged(ben.State.Jobs[0].Id, "Paint twice", Trades.Wood | Trades.Paint), new JobRemoved(ben.State.Jobs[1].Id));
        ben.Dispatch(state => new Typed(state.Notes.PrepareReplace(2, 3, "y dark r").ShortFor(ben.Source)));
        for (var lot = 0; lot < 8; lot++) ben.DispatchUnchecked(new LotDrawn());
        await WorkshopRoom.MeetAsync(ann, ben);
    }

    private static async Task WriteGroupsAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var ann = await room.OpenAsync(1, path);
        await using var ben = await room.OpenAsync(2);
        await WorkAsync(ann, ben);
    }

    /// <summary>Updates of version 1 follow the old rules, until the owner requires version 2.</summary>
    private static async Task WriteVersionsAsync(string path)
    {
        var room = new WorkshopRoom();
        await using var newer = await room.OpenAsync(1, path);
        await using var older = await OlderApplication.WorkshopStore.OpenAsync(o => room.Join(o, 2, null));
        await newer.DispatchAsync(new JobAdded("By version 2", Urgency.Minor));
        await WriteOldAsync("Put last by version 1");
        await newer.DispatchAsync(new JobAdded("Put first by version 2", Urgency.Minor));
        await newer.DispatchAsync(new MinimumVersionRaised(2));
        await WriteOldAsync("Put first, because version 2 is required");

        async Task WriteOldAsync(string title)
        {
            await MeetAsync();
            await older.DispatchAsync(new OlderApplication.JobAdded(title, OlderApplication.Urgency.Critical));
            await older.DispatchAsync(new OlderApplication.JobAdded("", OlderApplication.Urgency.Major));
            await MeetAsync();
        }

        Task MeetAsync() => Waiting.UntilAsync(() => older.History.Count == newer.History.Count, () => "both versions have all updates");
    }

    /// <summary>
    /// A restored backup forks its feed. Another peer has changed a job of the older branch, so that job must keep its id when it is
    /// written again.
    /// </summary>
    private static async Task WritePlacesAsync(string path)
    {
        var room = new WorkshopRoom();
        var backup = path + ".backup";
        await using var ben = await room.OpenAsync(2);
        await using (var ann = await room.OpenAsync(1, path))
        {
            await ann.DispatchAsync(new JobAdded("Before the backup", Urgency.Minor));
            await WorkshopRoom.MeetAsync(ann, ben);
        }

        File.Copy(path, backup);
        await using (var ann = await room.OpenAsync(1, path))
        {
            room.Clock.Advance();
            await ann.DispatchAsync(new JobAdded("Forgotten by the backup", Urgency.Major));
            await WorkshopRoom.MeetAsync(ann, ben);
        }

        await ben.DispatchAsync(new JobChanged(ben.State.Jobs[0].Id, "Changed by another peer", Trades.Metal));

        // The lock file would tell the peer that it was restored, and there would be no fork.
        File.Delete(path + "-lock");
        File.WriteAllBytes(path, File.ReadAllBytes(backup));
        File.Delete(backup);
        room.Clock.Advance();
        Source forked;
        await using (var alone = await WorkshopStore.OpenAsync(o => room.Alone(o, 1, path)))
        {
            forked = alone.Source;
            await alone.DispatchAsync(new JobAdded("Written after the restoration", Urgency.Critical));
        }

        await using var restored = await room.OpenAsync(1, path);
        await Waiting.UntilAsync(
            () => restored.Source != forked
                && restored.State.Jobs is { Count: 3 } jobs
                && jobs.Exists(static job => job.Trades == Trades.Metal),
            () => "the fork is mended");
        await WorkshopRoom.MeetAsync(restored, ben);
    }

    /// <summary>So many updates that the store saves its state beside the log, and one update after that state.</summary>
    private static async Task WriteSavedAsync(WorkshopRoom room, string path)
    {
        await using (var ann = await room.OpenAsync(1, path))
        {
            for (var i = 0; i < 1050; i++)
                ann.Dispatch(state => new Typed(state.Notes.PrepareReplace(i % 20, i < 20 ? 0 : 1, $"{i % 7}").ShortFor(ann.Source)));
        }

        await using (var ann = await room.OpenAsync(1, path)) await ann.DispatchAsync(new JobAdded("After the saved state", Urgency.Minor));
        if (!File.Exists(path + "-state")) throw new InvalidOperationException("The store has not saved its state.");
    }

    private static async Task WriteBegunAsync(string path)
    {
        var former = new WorkshopRoom();
        await using var ann = await former.OpenAsync(1);
        await using var ben = await former.OpenAsync(2);
        await WorkAsync(ann, ben);
        await ann.DispatchAsync(new CatalogueSet(Catalogue.Create()));
        var beginning = await ann.ExportStateAsync();
        await File.WriteAllBytesAsync(path + BeginningSuffix, beginning.Bytes.ToArray());
        await using var begun = await WorkshopStore.OpenAsync(o => RoomOf(beginning).Alone(o with { Beginning = beginning }, 1, path));
        await begun.DispatchAsync(new JobAdded("In the new store", Urgency.Major));
    }

    /// <summary>Describes the log, and then a new store that has nothing but the exported state.</summary>
    private static async Task<IReadOnlyList<string>> DescribeBegunAsync(string path)
    {
        var beginning = new StateSnapshot(await File.ReadAllBytesAsync(path + BeginningSuffix));
        await using var stored = await RoomOf(beginning).OpenAsync(1, path);
        await using var fresh = await WorkshopStore.OpenAsync(o => RoomOf(beginning).Alone(o with { Beginning = beginning }, 2, null));
        return [.. WorkshopRoom.Describe(stored), .. WorkshopRoom.Describe(fresh)];
    }

    private static WorkshopRoom RoomOf(StateSnapshot beginning) => new()
    {
        Genesis = Genesis.CreateFrom(beginning, WorkshopRoom.PeerOf(1), "New workshop", AccessRole.Writer, new byte[Genesis.NonceSize]),
    };
}
