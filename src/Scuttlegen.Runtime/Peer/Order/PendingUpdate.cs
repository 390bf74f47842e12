using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>An update in a feed that the authority has not decided.</summary>
/// <param name="Key">Where the update was written first.</param>
/// <param name="Entry">The decoded update.</param>
/// <param name="Header">The header of its batch.</param>
/// <param name="Kind">The name of its kind. Only the authority keeps it, and only if it can decrypt the batch.</param>
/// <param name="Payload">The encoded action, under the same conditions.</param>
internal sealed record PendingUpdate(Origin Key, LogEntry Entry, BatchHeader Header, string? Kind, byte[]? Payload)
{
    /// <summary>The place of the original, if this is a re-issue that claims it.</summary>
    public FormerPlace? Claim => Header.Place?.After((int)(Entry.Sequence - Header.FirstSequence));

    /// <summary>Set if the update is to be rejected without running its guards and reducers.</summary>
    public UnappliedCause? Rejection { get; init; }

    /// <summary>Whether a decision of the host has made this update, as its answer.</summary>
    public bool IsAnswer { get; init; }

    /// <summary>Whether a later build, or another room key, might give this update an effect that it does not have here.</summary>
    /// <param name="latestVersion">The latest version of the application that this build knows.</param>
    public bool IsUnreadable(int latestVersion) => Header.Version > latestVersion || Entry.Cause?.IsUnreadable == true;

    /// <summary>The same update in another place.</summary>
    public PendingUpdate At(int source, ulong sequence, ulong time) =>
        this with { Entry = new LogEntry(Entry.Action, Entry.Kind, time, sequence, Entry.WallClock, source) };

    /// <summary>The same update, without effect.</summary>
    public PendingUpdate Without(UnappliedCause cause) =>
        this with { Entry = new LogEntry(cause, LogEntry.NoKind, Entry.Time, Entry.Sequence, Entry.WallClock, Entry.Source) };
}
