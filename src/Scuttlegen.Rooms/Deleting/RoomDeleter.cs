using System.Collections.Concurrent;

namespace Scuttlegen.Rooms;

/// <summary>Finishes deletions. Each step can be repeated, so any instance goes on after a failure or a crash.</summary>
internal sealed class RoomDeleter<TState>(HostParts<TState> host, IRoomRouter<TState> router)
{
    private readonly ConcurrentDictionary<string, Lazy<Task>> _running = [];

    /// <summary>Finishes the deletion under a name, if one is unfinished.</summary>
    /// <returns>All deletions under that name.</returns>
    /// <exception cref="IOException">The database, an instance or a projection fails.</exception>
    public async Task<List<Deletion>> FinishAsync(string room)
    {
        while (true)
        {
            var all = await host.Deletions.FindAsync(room).ConfigureAwait(false);
            if (all.Find(static deletion => deletion.State == DeletionState.Begun) is not { } begun) return all;
            await _running.GetOrAdd(room, _ => new Lazy<Task>(() => RunAsync(begun))).Value.ConfigureAwait(false);
        }
    }

    public async Task FinishAllAsync(CancellationToken stop)
    {
        var begun = await host.Deletions.FindBegunAsync().WaitAsync(stop).ConfigureAwait(false);
        var job = new RoomJob((room, token) => FinishAsync(room).WaitAsync(token), host.Logger.RoomNotDeleted)
        {
            Patience = TimeSpan.FromSeconds(10),
        };
        await host.Supervisor.RunForEachAsync(begun, job, stop).ConfigureAwait(false);
    }

    private async Task RunAsync(Deletion deletion)
    {
        var room = deletion.Room;
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(5), host.Time);
        var token = timeout.Token;
        try
        {
            await router.NoteErasedAsync(room, isDeleted: true).WaitAsync(token).ConfigureAwait(false);
            if (host.KeptFiles is { } kept) await kept.RenewAsync(room, token).ConfigureAwait(false);
            if (await host.Deletions.PurgeAsync(deletion).ConfigureAwait(false))
            {
                var projections = host.Settings.Projections.Select(projection =>
                    host.Scopes.RunAsync(room, userId: null, services => projection.Create(room).DeleteAsync(services, token)));
                await Task.WhenAll(projections).WaitAsync(token).ConfigureAwait(false);
                if (host.Decisions?.Tables is { } decisions)
                    await decisions.DeleteAsync(DutyList.IdOf(room, deletion.Nonce), token).ConfigureAwait(false);
            }

            await host.Deletions.NoteDoneAsync(deletion).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // Projections run the application's code, which may throw anything.
            throw new IOException($"The deletion of the room '{room}' is unfinished, and is tried again: {failure.Message}", failure);
        }
        finally
        {
            _running.TryRemove(room, out _);
        }
    }
}
