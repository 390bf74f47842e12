using System.Runtime.CompilerServices;

namespace Scuttlegen.Rooms;

/// <summary>
/// Watches the duties of all rooms. It opens a closed room only if its schedule is due, if a query returns other rows than it has, or if
/// the application's database has lost its decisions.
/// </summary>
internal sealed class DutyWatcher<TState>(HostParts<TState> host, HostDuties<TState> duties, IRoomRouter<TState> router)
{
    private const int RoomsPerQuery = 500;

    // The periodic check takes a tenth of the time at most.
    private const int RestPerCheck = 9;

    // A room goes on with its refresh when the host stops waiting for it.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    public async Task WakeAlarmedAsync(CancellationToken stop)
    {
        if (duties.Settings.Schedules.Count == 0 || !router.CollectsFiles) return;
        var alarmed = await host.DutyList.FindAlarmedAsync(host.Time.GetUtcNow(), RoomsPerQuery).WaitAsync(stop).ConfigureAwait(false);
        foreach (var room in alarmed) await TryAsync(room, token => router.WakeAsync(room, token), stop).ConfigureAwait(false);
    }

    /// <summary>Lets the rooms whose decisions the application's database has lost report that.</summary>
    public async Task CheckDecisionsAsync(CancellationToken stop)
    {
        if (duties.Tables is not { } tables || !router.CollectsFiles) return;
        await foreach (var rooms in ListAsync(room: null, stop).ConfigureAwait(false))
        {
            if (rooms.FindAll(static room => room.DecidedEnd > 0) is not [_, ..] deciding) continue;
            var ends = await tables.FindEndsAsync(deciding.ConvertAll(static room => room.Id), stop).ConfigureAwait(false);
            foreach (var room in deciding.Where(room => ends.TryGetValue(room.Id, out var end) && end < room.DecidedEnd))
                await TryAsync(room.Name, token => router.RetryAsync(room.Name, token), stop).ConfigureAwait(false);
        }
    }

    /// <summary>Looks for changes that other programs have made.</summary>
    public async Task CheckMirrorsAsync(CancellationToken stop)
    {
        if (!router.CollectsFiles) return;
        var began = host.Time.GetTimestamp();
        await NoteChangedAsync(static _ => true, stop).ConfigureAwait(false);
        await Task.Delay(RestPerCheck * host.Time.GetElapsedTime(began), host.Time, stop).ConfigureAwait(false);
    }

    /// <summary>Makes sure that a room will refresh its mirrors. It reports its own failures.</summary>
    public Task NoteChangedAsync(string room, CancellationToken stop) => NoteChangedAsync(room, static _ => true, stop);

    /// <summary>Does the same for all rooms that are concerned.</summary>
    public Task NoteChangedAsync(Predicate<string> isConcerned, CancellationToken stop) => NoteChangedAsync(room: null, isConcerned, stop);

    /// <summary>Refreshes the mirrors of one room or of all. Throws the first failure after the last room.</summary>
    public async Task RefreshAsync(string? room, CancellationToken cancellationToken)
    {
        IOException? first = null;
        await foreach (var changed in FindChangedAsync(room, static _ => true, cancellationToken).ConfigureAwait(false))
        {
            try
            {
                await router.RefreshAsync(changed, cancellationToken).ConfigureAwait(false);
            }
            catch (IOException failure)
            {
                first ??= new IOException($"The room '{changed}' is behind its database. {failure.Message}", failure);
            }
            catch (KeyNotFoundException) when (room is null)
            {
                // The room was deleted meanwhile.
            }
        }

        if (first is not null) throw first;
    }

    private async Task NoteChangedAsync(string? room, Predicate<string> isConcerned, CancellationToken stop)
    {
        await foreach (var changed in FindChangedAsync(room, isConcerned, stop).ConfigureAwait(false))
            await TryAsync(changed, token => router.RefreshAsync(changed, token), stop).ConfigureAwait(false);
    }

    private async IAsyncEnumerable<List<WatchedRoom>> ListAsync(string? room, [EnumeratorCancellation] CancellationToken stop)
    {
        if (room is not null)
        {
            if (await host.DutyList.FindAsync(room).WaitAsync(stop).ConfigureAwait(false) is { } found) yield return [found];
            yield break;
        }

        var after = "";
        while (await host.DutyList.FindAfterAsync(after, RoomsPerQuery).WaitAsync(stop).ConfigureAwait(false) is [.., var last] rooms)
        {
            yield return rooms;
            after = last.Name;
        }
    }

    /// <summary>The open rooms, and then the closed ones whose rows differ. Somebody may be looking at an open one.</summary>
    private async IAsyncEnumerable<string> FindChangedAsync(
        string? name, Predicate<string> isConcerned, [EnumeratorCancellation] CancellationToken stop)
    {
        if (duties.Settings.Mirrors.Count == 0) yield break;
        var rooms = await ListAsync(name, stop).SelectMany(static some => some).ToListAsync(stop).ConfigureAwait(false);
        foreach (var room in rooms.Where(room => isConcerned(room.Name)).OrderBy(static room => room.Checksum is not null))
        {
            if (room.Checksum is null || room.Checksum != await TryReadChecksumAsync(room.Name, stop).ConfigureAwait(false))
                yield return room.Name;
        }
    }

    private async Task<long?> TryReadChecksumAsync(string room, CancellationToken stop)
    {
        try
        {
            var checksum = 0L;
            foreach (var mirror in duties.Settings.Mirrors)
                checksum ^= mirror.ChecksumOf(await duties.ReadAsync(mirror, room, stop).ConfigureAwait(false));
            return checksum;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // The room then tries itself, and stays in the health check until its query works.
            host.Logger.DutyNotChecked(failure, room);
            return null;
        }
    }

    private async Task TryAsync(string room, Func<CancellationToken, Task> work, CancellationToken stop)
    {
        try
        {
            await work(stop).WaitAsync(Patience, host.Time, stop).ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            if (failure is not TimeoutException) host.Logger.DutyNotChecked(failure, room);
            await host.DutyList.MarkDueAsync(room).ConfigureAwait(false);
        }
    }
}
