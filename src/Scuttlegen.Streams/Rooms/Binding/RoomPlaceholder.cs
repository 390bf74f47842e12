using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Says why a <see cref="BoundRoom{T}"/> cannot show its room. If no member is set, the room is being opened.</summary>
public sealed record RoomPlaceholder
{
    /// <summary>The share of a first sync's snapshot that has arrived, from 0 to 1.</summary>
    public double? Progress { get; init; }

    /// <summary>Why the first sync waits. The cause is <see cref="SyncCause.None"/> if the host cannot be reached.</summary>
    public (SyncCause Cause, string Detail)? Delay { get; init; }

    /// <summary>
    /// Why the last attempt to open the room has failed. An <see cref="UnauthorizedAccessException"/> means that the user is signed out
    /// or may not enter, or that there is no such room. After that or an <see cref="IOException"/>, another attempt follows within a
    /// minute. Other exceptions are final.
    /// </summary>
    public Exception? Failure { get; init; }

    /// <summary>Whether the room was open, and has since been deleted or forgotten.</summary>
    public bool IsGone { get; init; }

    /// <summary>An English sentence for the user. The other members have the technical details.</summary>
    public string Message => this switch
    {
        { IsGone: true } => "This is no longer available.",
        { Failure: UnauthorizedAccessException or ArgumentException } =>
            "This does not exist, or you are not allowed to open it. You may have to sign in again.",
        { Failure: { } failure } => failure.Message,
        { Delay: (SyncCause.None, _) } => "Waiting for the server. This is not on this device yet, so it needs a connection.",
        { Delay: (SyncCause.ServerFull, _) } => "Waiting for the server. It is busy.",
        { Delay: not null } => "Waiting for the server. It cannot open this at the moment.",
        { Progress: { } share } => $"Loading: {share:P0}",
        _ => "Loading…",
    };
}
