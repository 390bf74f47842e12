using System.Collections.Concurrent;

namespace Scuttlegen.Rooms;

/// <summary>Passes changes of the database on to the rooms. It opens a closed room only if its rows differ from the query's.</summary>
internal sealed class MirrorWatcher<TState>(HostParts<TState> host, HostMirrors<TState> mirrors, IRoomRouter<TState> router)
{
    // A room goes on with its refresh when the host stops waiting for it.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Looks for changes that other programs have made.</summary>
    public Task CheckAsync(CancellationToken stop) => NoteChangedAsync(static _ => true, stop);

    /// <summary>Makes sure that some rooms will refresh their mirrors. These report their own failures.</summary>
    public async Task NoteChangedAsync(IEnumerable<string> rooms, CancellationToken stop)
    {
        var found = new List<WatchedRoom>();
        foreach (var name in rooms)
        {
            if (await host.DutyList.FindAsync(name).WaitAsync(stop).ConfigureAwait(false) is { } room) found.Add(room);
        }

        await PassOnAsync(found, stop).ConfigureAwait(false);
    }

    /// <summary>Does the same for all rooms that are concerned.</summary>
    public async Task NoteChangedAsync(Predicate<string> isConcerned, CancellationToken stop) =>
        await PassOnAsync((await ListAsync(stop).ConfigureAwait(false)).FindAll(room => isConcerned(room.Name)), stop)
            .ConfigureAwait(false);

    /// <summary>Refreshes the mirrors of one room or of all. Throws the first failure after the last room.</summary>
    public async Task RefreshAsync(string? name, CancellationToken cancellationToken)
    {
        var rooms = name is null ? await ListAsync(cancellationToken).ConfigureAwait(false)
            : await host.DutyList.FindAsync(name).WaitAsync(cancellationToken).ConfigureAwait(false) is { } only ? [only] : [];
        IOException? first = null;
        foreach (var room in OpenOnesFirst(rooms))
        {
            try
            {
                if (await MayDifferAsync(room, cancellationToken).ConfigureAwait(false))
                    await router.RefreshAsync(room.Name, cancellationToken).ConfigureAwait(false);
            }
            catch (IOException failure)
            {
                first ??= new IOException($"The room '{room.Name}' is behind its database. {failure.Message}", failure);
            }
            catch (KeyNotFoundException) when (name is null)
            {
                // The room was deleted meanwhile.
            }
        }

        if (first is not null) throw first;
    }

    /// <summary>Somebody may be looking at an open one.</summary>
    private static IEnumerable<WatchedRoom> OpenOnesFirst(List<WatchedRoom> rooms) =>
        rooms.OrderBy(static room => room.Checksum is not null);

    private ValueTask<List<WatchedRoom>> ListAsync(CancellationToken stop) =>
        host.DutyList.ListAsync(stop).SelectMany(static some => some).ToListAsync(stop);

    /// <summary>A room that has not refreshed in time is marked as due, so that the change outlasts a crash.</summary>
    /// <exception cref="IOException">A mark was not stored.</exception>
    private async Task PassOnAsync(List<WatchedRoom> rooms, CancellationToken stop)
    {
        var behind = new ConcurrentDictionary<string, WatchedRoom>(rooms.ToDictionary(static room => room.Name));
        var job = new RoomJob(RefreshIfChangedAsync, host.Logger.DutyNotChecked) { Patience = Patience };
        await host.Supervisor.RunForEachAsync(OpenOnesFirst(rooms).Select(static room => room.Name), job, stop).ConfigureAwait(false);
        foreach (var room in rooms.Where(room => behind.ContainsKey(room.Name)))
            await host.DutyList.MarkDueAsync(room.Name).WaitAsync(stop).ConfigureAwait(false);

        async Task RefreshIfChangedAsync(string name, CancellationToken token)
        {
            var refreshing = await MayDifferAsync(behind[name], token).ConfigureAwait(false)
                ? router.RefreshAsync(name, token)
                : Task.CompletedTask;
            await refreshing.WaitAsync(Patience, host.Time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!refreshing.IsCompleted) return;
            await refreshing.ConfigureAwait(false);
            behind.TryRemove(name, out _);
        }
    }

    private async Task<bool> MayDifferAsync(WatchedRoom room, CancellationToken stop)
    {
        try
        {
            return room.Checksum is null || room.Checksum != await mirrors.ReadChecksumAsync(room.Name, stop).ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // The room then tries itself, and stays in the health check until its query works.
            host.Logger.DutyNotChecked(failure, room.Name);
            return true;
        }
    }
}
