namespace Scuttlegen;

/// <summary>The updates of a history that change nothing for the same cause.</summary>
/// <param name="Cause">Why they change nothing.</param>
/// <param name="Count">The number of these updates.</param>
/// <param name="First">The first of them in stamp order.</param>
/// <param name="Last">The last of them.</param>
public sealed record UnappliedUpdates(UnappliedCause Cause, long Count, Stamp First, Stamp Last)
{
    /// <summary>A sentence that describes the updates and the cause.</summary>
    public override string ToString() => Count == 1
        ? $"Update {First:S} changes nothing. {Cause.Message}"
        : $"{Count} updates from {First:S} to {Last:S} change nothing. {Cause.Message}";
}
