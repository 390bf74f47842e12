namespace Scuttlegen.Rooms;

/// <summary>What becomes of a room that a device is to forget, if it has pending updates or files, or undismissed rejections.</summary>
public enum UnsentWork
{
    /// <summary>The whole room stays on the device. Its work is sent when the user is next connected.</summary>
    Keep,

    /// <summary>
    /// The call waits until the host has the work, however long the device is offline. If the host refuses or rejects some, the room stays.
    /// </summary>
    Send,

    /// <summary>The room is deleted, after <see cref="RoomSet{TStore}.SaveUnsentWork"/> has had it.</summary>
    Discard,
}
