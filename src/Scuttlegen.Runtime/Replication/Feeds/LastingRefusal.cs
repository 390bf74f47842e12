namespace Scuttlegen;

/// <summary>Why a genuine batch cannot enter its feed soon. Blocks and lists of authors are left out: the application wants them.</summary>
internal enum RefusalKind
{
    TooFarAhead,
    OverQuota,
    TooNew,
}

/// <summary>The refusal of the next batch of a feed, after its signature was checked.</summary>
/// <param name="Source">The author.</param>
/// <param name="Kind">Why it was refused.</param>
/// <param name="Sequence">The batch's last sequence.</param>
/// <param name="FirstTime">The logical time of the first refused update.</param>
/// <param name="Time">The batch's last logical time.</param>
/// <param name="Why">The reason in words.</param>
internal sealed record LastingRefusal(Source Source, RefusalKind Kind, ulong Sequence, ulong FirstTime, ulong Time, string Why);
