using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Watches the tables of a host. Each instance checks its open rooms, and one checks the closed rooms by their receipts.</summary>
internal sealed class HostTableWatcher<TState>(ProjectedTables<TState> tables, RoomHost<TState> host, int number, IServiceProvider services)
    : TableWatcher<TState>(tables, host.Parts.Scopes, services), IHostedLifecycleService
{
    private const int RoomsPerQuery = 500;

    private readonly ReceiptList _receipts = new(host.Parts.Database, number, host.Parts.Settings.ConsumerBuild);
    private HashSet<ClosedRoom> _withoutReceipt = [];

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await base.StartAsync(cancellationToken).ConfigureAwait(false);
        host.Parts.Consumers.Mistakes.AddRange(Tables.FaultsAtStart.Values);
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => TryAsync(StoreReceiptsAsync, cancellationToken);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => host.Parts.Supervisor.RunAsync(
        [new("Storing the receipts of tables", TimeSpan.FromSeconds(1), StoreReceiptsAsync, LogFailure), CreateCheck()], stoppingToken);

    protected override async Task CheckAsync(CancellationToken stop)
    {
        var retrying = new RoomJob(host.RetryAsync, (failure, _) => LogFailure(failure)) { Patience = TimeSpan.FromSeconds(5) };
        foreach (var open in Tables.Projections.Values.Chunk(RoomsPerQuery))
        {
            var changed = await CheckOpenAsync(open, stop).ConfigureAwait(false);
            await host.Parts.Supervisor.StartForEachAsync(changed, retrying, stop).ConfigureAwait(false);
        }

        if (!host.Router.IsLeader) return;
        var withoutReceipt = new HashSet<ClosedRoom>();
        var after = "";
        while (await _receipts.FindAsync(after, RoomsPerQuery).WaitAsync(stop).ConfigureAwait(false) is [.., var last] rooms)
        {
            var receipts = rooms.ToDictionary(static room => room.Name, static room => room.Receipt);
            var changed = await FindChangedAsync(receipts, stop).ConfigureAwait(false);

            // A receipt is stored a moment after its room has closed. If two checks miss it, a crash came in between.
            withoutReceipt.UnionWith(rooms.Where(static room => room.Receipt is null));
            var behind = rooms.Where(room => changed.Contains(room.Name) || _withoutReceipt.Contains(room));
            await _receipts.NoteBehindAsync(behind, Time.GetUtcNow()).WaitAsync(stop).ConfigureAwait(false);
            after = last.Name;
        }

        _withoutReceipt = withoutReceipt;
    }

    private Task StoreReceiptsAsync(CancellationToken stop)
    {
        var closed = new List<(string, Receipt)>();
        foreach (var open in Tables.Projections)
        {
            if (!host.Rooms.Contains(open.Key) && Tables.Projections.TryRemove(open) && open.Value.Receipt is { } receipt)
                closed.Add((open.Key, receipt));
        }

        return _receipts.StoreAsync(closed).WaitAsync(stop);
    }
}
