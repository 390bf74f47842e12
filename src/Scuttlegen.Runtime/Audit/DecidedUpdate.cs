namespace Scuttlegen.Sync;

/// <summary>An update with the authority's verdict. <c>AccessControl.PersonOf(Update.Source.Peer)</c> gives its author.</summary>
/// <param name="Update">The update. It has no action if it was rejected, or if this build cannot read it.</param>
/// <param name="DecidedAt">When the authority decided it, by the authority's clock.</param>
/// <param name="Rejection">Why it was rejected; <see langword="null"/> if it was accepted.</param>
public sealed record DecidedUpdate(Update Update, DateTimeOffset DecidedAt, UnappliedCause? Rejection);
