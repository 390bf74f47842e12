using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Opens a store with a certain state for a server.</summary>
/// <param name="Opened">Gets the reader of the store before its first turn.</param>
internal sealed record StoreHosting<TState>(Action<FinalLog<TState>> Opened) : StoreHosting, IHostedOpening<TState>
{
    public Module?[] CreateModules(Replica<TState> replica, IBatchLookup storage, ILogger logger) =>
    [
        SendsOnlyConfirmations ? new PageServer(replica.Context, replica.Parts.Feeds, storage, logger) : null,
        Limits is null ? null : new HostedRoomUnloader<TState>(replica, storage, Limits.MaxLoadedBytes),
    ];

    public async Task<Leases> PrepareAsync(Replica<TState> replica, IFeedStorage storage, CancellationToken cancellationToken)
    {
        if (replica.Order is null && !Effects.IsEmpty)
        {
            throw new InvalidOperationException(
                $"The effect '{Effects[0]}' needs final updates, but the store '{replica.Table.StoreName}' has no authority. "
                + "Set HasAuthority = true in [GossipStore].");
        }

        // The answer must be that of the moment of deciding. A device may be removed while the authority is paused.
        replica.Order?.MayConfirm = author => replica.Authority?.Pause.FindReason() is null && MayConfirm(author);
        var leases = await Leases.ReadAsync(storage, Effects, cancellationToken).ConfigureAwait(false);
        replica.Order?.Leased = leases.Stored;
        return leases;
    }

    public async Task BeginAsync(StoreDriver<TState> driver, StoreSync sync, Leases leases, ILogger logger)
    {
        if (driver.Access.Read(static replica => replica.Authority) is { Order: var order } authority)
        {
            var end = order.Chain.End;
            if (KnownUpdates == long.MaxValue) authority.Pause.Restored("it was restored");
            else if ((long)end.Position < KnownUpdates)
                authority.Pause.Restored($"it had decided {KnownUpdates} updates, but its log has {end.Position}");

            // An authority without confirmations first copies the log from before it was switched on.
            var first = end.Writer is null ? (uint)order.Pending.Ready.Values.Sum(static updates => updates.Count) : end.Position;
            leases.BeginNewAt(new EffectCursor(first, end.Position, end.Hash));

            // A room that was closed well has listed all its unfinished work. After a crash, only the cursor can tell.
            await leases.ReviewAbsentAsync(
                (name, cursor) => UnfinishedEffects.Contains(name) || (WasInterrupted == true && cursor.Next < end.Position),
                driver.WallClock).ConfigureAwait(false);
        }

        var log = new FinalLog<TState>(driver, sync, leases, logger);
        await log.SaveLeasesAsync().ConfigureAwait(false);
        Opened(log);
    }

    public ILogger CreateLogger(ILogger ofStore, string room) => new RoomLogger(ofStore, room);

    public Task FoldAsync(Func<double?> step, TimeProvider time, ILogger logger, CancellationToken cancellationToken) =>
        FoldingTurns.OfProcess.RunAsync(step, time, logger, cancellationToken);
}
