namespace Scuttlegen.Sync;

/// <summary>An update with the authority's verdict. <c>AccessControl.PersonOf(Update.Source.Peer)</c> gives its author.</summary>
/// <param name="Update">The update. It has no action if this build cannot read it. Only a host gives the action of a rejected one.</param>
/// <param name="DecidedAt">When the authority decided it, by the authority's clock.</param>
/// <param name="Rejection">Why it was rejected; <see langword="null"/> if it was accepted.</param>
public sealed record DecidedUpdate(Update Update, DateTimeOffset DecidedAt, UnappliedCause? Rejection)
{
    /// <summary>
    /// The application's id of the user who has written the update, or for whom the host has dispatched it. Only a host sets it. It is
    /// <see langword="null"/> for the host's own updates, and for a deleted user.
    /// </summary>
    public string? UserId { get; init; }
}
