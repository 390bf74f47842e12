namespace Scuttlegen.Rooms;

/// <summary>
/// Tells the reads of attachments within one call of an effect that <see cref="RoomHostOptions.MaxFileWait"/> is over. The handler reads
/// through the host, which does not know its caller.
/// </summary>
internal static class FileWait
{
    private static readonly AsyncLocal<bool> Ended = new();

    /// <summary>Holds for the rest of the calling method, and for all that it calls.</summary>
    public static bool IsOver { get => Ended.Value; set => Ended.Value = value; }
}
