using Orleans;
using Orleans.Placement;
using Orleans.Runtime;
using Orleans.Runtime.Placement;

namespace Scuttlegen.Rooms;

/// <summary>The place of a room. Its key is the room's name.</summary>
[Alias("Scuttlegen.Room")]
internal interface IRoomGrain : IGrainWithStringKey
{
    /// <summary>The instance that may open the room.</summary>
    [Alias("Locate")]
    Task<SiloAddress> LocateAsync();
}

/// <summary>
/// Holds the place of a room while it is open. Orleans may activate it twice, so it only keeps instances from taking a room from each
/// other. Safety comes from the database, which lets only the last opening write.
/// </summary>
/// <remarks>Callers name themselves in a placement hint. <c>PreferLocalPlacement</c> would ignore the hint of a migration.</remarks>
[GrainType(TypeName)]
[MarkUnused]
[RandomPlacement]
internal sealed class RoomGrain(IOpenRooms rooms, Cluster cluster) : Grain, IRoomGrain
{
    public const string TypeName = "scuttlegen-room";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    // The caller is about to open the room.
    private bool _wasAsked;

    public Task<SiloAddress> LocateAsync()
    {
        _wasAsked = true;
        return Task.FromResult(cluster.Self);
    }

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        this.RegisterGrainTimer(CheckAsync, new GrainTimerCreationOptions(Interval, Interval) { KeepAlive = true });
        return Task.CompletedTask;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        rooms.CloseAsync(this.GetPrimaryKeyString()).WaitAsync(cancellationToken);

    private Task CheckAsync()
    {
        var name = this.GetPrimaryKeyString();
        if (!_wasAsked && !rooms.Contains(name))
        {
            DeactivateOnIdle();
        }
        else if (rooms.CannotServe(name) && cluster.Others.Shuffle().FirstOrDefault() is { } other)
        {
            // During an upgrade, that one may run a later version. Deactivating would not help: callers that remember this instance
            // would activate the grain here again.
            RequestContext.Set(IPlacementDirector.PlacementHintKey, other);
            MigrateOnIdle();
        }

        _wasAsked = false;
        return Task.CompletedTask;
    }
}
