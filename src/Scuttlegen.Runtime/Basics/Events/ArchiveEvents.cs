namespace Scuttlegen;

/// <summary>
/// The archive of the transport (<see cref="IArchive"/>) does not work at the moment. The store goes on without it, and tries again. Later
/// it adds the updates that the archive has missed. Also raised if the archive works, but has a setting with which it may lose updates.
/// </summary>
/// <param name="Problem">What kind of problem it is.</param>
/// <param name="Reason">What failed, where, and what to do.</param>
public sealed record ArchiveFailed(ArchiveProblem Problem, string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => Reason;
}

/// <summary>The archive works again after an <see cref="ArchiveFailed"/>.</summary>
public sealed record ArchiveReached : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => "The archive works again.";
}
