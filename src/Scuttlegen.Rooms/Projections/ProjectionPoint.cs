namespace Scuttlegen.Rooms;

/// <summary>Where a projected state comes from. The two fingerprints are stored in marks, so their derivation never changes.</summary>
/// <param name="Updates">How many updates are behind the state.</param>
/// <param name="IsResumed">Whether the operator has accepted that the room has lost updates.</param>
internal sealed record ProjectionPoint(long Updates, bool IsResumed = false)
{
    /// <summary>Tells the room from another one with its name.</summary>
    public uint Identity { get; init; }

    /// <summary>Tells these updates from as many others; 0 without an authority.</summary>
    public uint History { get; init; }

    /// <summary>Whether the room is known to have had another <see cref="History"/> after a number of updates.</summary>
    public Func<long, uint, bool> HasParted { get; init; } = static (_, _) => false;
}
