namespace Scuttlegen;

/// <summary>
/// Saves memory by sharing causes. Updates share one <see cref="UnappliedCause"/> if they have the same reason, kind and
/// <see cref="UnappliedCause.DecidedBy"/>. The shared cause has the detail of the first of these updates. Once there are
/// <see cref="Capacity"/> causes, updates that match none of them share one cause per reason, which names no kind, guard, verifier or key.
/// </summary>
internal sealed class UnappliedCauses
{
    public const int Capacity = 1024;

    private readonly Dictionary<(UnappliedReason Reason, string? Kind, string? DecidedBy), UnappliedCause> _causes = [];

    public UnappliedCause Of(
        UnappliedReason reason, string? kind, string? decidedBy = null, Exception? thrown = null, string? detail = null)
    {
        if (_causes.TryGetValue((reason, kind, decidedBy), out var known)) return known;
        if (_causes.Count >= Capacity)
        {
            (kind, decidedBy) = (null, null);
            if (_causes.TryGetValue((reason, kind, decidedBy), out known)) return known;
        }

        var cause = new UnappliedCause(reason, kind, decidedBy, thrown is null ? detail : UnappliedCause.Describe(thrown));
        _causes.Add((reason, kind, decidedBy), cause);
        return cause;
    }
}
