using System.Diagnostics;

namespace Scuttlegen.Rooms;

/// <summary>
/// The trace to which the opening of a room links. A connection runs outside of its request for hours, so it keeps only that request's ids.
/// </summary>
internal static class TraceCause
{
    private static readonly AsyncLocal<ActivityContext?> OfConnection = new();

    /// <summary>Setting it holds for the rest of the calling method, and for all that it calls.</summary>
    public static ActivityContext? Current { get => Activity.Current?.Context ?? OfConnection.Value; set => OfConnection.Value = value; }
}
