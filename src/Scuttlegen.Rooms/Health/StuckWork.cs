namespace Scuttlegen.Rooms;

/// <summary>Work of a room that has failed, or has waited for longer than <see cref="RoomHostOptions.StuckAfter"/>.</summary>
/// <param name="Room">The room's name.</param>
/// <param name="Since">Since when the work has waited. For an effect, that is when its oldest unhandled update was decided.</param>
/// <param name="Problem">What is the matter, as the health check says it.</param>
public sealed record StuckWork(string Room, DateTimeOffset Since, string Problem)
{
    /// <summary>The name of the effect; <see langword="null"/> for all other work.</summary>
    public string? Effect { get; init; }

    /// <summary>
    /// What to pass to <see cref="RoomHost{TState}.SkipAsync"/>; <see langword="null"/> if the work cannot be skipped. For an effect, it is
    /// the <see cref="Confirmed{TAction, TState}.Key"/> that the handler gets.
    /// </summary>
    public string? Key { get; init; }

    /// <summary>The message of the last exception, if there was one. It comes from your code, and may hold personal data.</summary>
    public string? Cause { get; init; }
}
