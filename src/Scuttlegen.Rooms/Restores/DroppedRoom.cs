namespace Scuttlegen.Rooms;

/// <summary>A room that a device has deleted, and how many decided updates it had then.</summary>
/// <param name="Room">The name; the nonce in hexadecimal digits if the backup does not know the user in such a room.</param>
/// <param name="Decided">The number of updates; <see cref="long.MaxValue"/> with a nonce.</param>
internal sealed record DroppedRoom(string Room, long Decided)
{
    /// <summary>Reads an item of <c>device_return.refused_rooms</c>; <see langword="null"/> if it is the name of a refused room.</summary>
    public static DroppedRoom? TryParse(string item) => item.Split('@') is [var room, var decided]
        ? new DroppedRoom(room, long.Parse(decided, System.Globalization.CultureInfo.InvariantCulture))
        : null;

    /// <summary>Whether the host lacks updates that the device had.</summary>
    public async Task<bool> IsLostAsync<TState>(IRoomRouter<TState> router, CancellationToken cancellationToken)
    {
        try
        {
            return Decided == long.MaxValue
                || (await router.FindVerdictsAsync(Room, [], cancellationToken).ConfigureAwait(false)).Decided < Decided;
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            // The room was deleted meanwhile, or cannot be opened. The host's health reports the latter.
            return failure is not KeyNotFoundException;
        }
    }

    public override string ToString() => FormattableString.Invariant($"{Room}@{Decided}");
}
