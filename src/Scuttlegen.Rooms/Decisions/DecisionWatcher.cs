namespace Scuttlegen.Rooms;

/// <summary>Lets the rooms whose decisions the application's database has lost report that. It opens no others.</summary>
internal sealed class DecisionWatcher<TState>(HostParts<TState> host, IDecisionTables tables, IRoomRouter<TState> router)
{
    public async Task CheckAsync(CancellationToken stop)
    {
        var retrying = new RoomJob(router.RetryAsync, host.Logger.DutyNotChecked) { Patience = TimeSpan.FromSeconds(5) };
        await foreach (var rooms in host.DutyList.ListAsync(stop).ConfigureAwait(false))
        {
            if (rooms.FindAll(static room => room.DecidedEnd > 0) is not [_, ..] deciding) continue;
            var ends = await tables.FindEndsAsync(deciding.ConvertAll(static room => room.Id), stop).ConfigureAwait(false);
            var behind = deciding.Where(room => ends.TryGetValue(room.Id, out var end) && end < room.DecidedEnd);
            await host.Supervisor.StartForEachAsync(behind.Select(static room => room.Name), retrying, stop).ConfigureAwait(false);
        }
    }
}
