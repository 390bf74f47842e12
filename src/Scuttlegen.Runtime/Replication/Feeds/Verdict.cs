namespace Scuttlegen;

/// <summary>This peer's decision on a batch that it was offered, and the reason.</summary>
/// <param name="Outcome">The decision.</param>
/// <param name="Why">Why this peer does not hold the batch. Ignore it if the batch is held.</param>
/// <param name="ChainAfter">The first 8 bytes of the chain hash after the batch, if the batch is held now; otherwise 0.</param>
internal readonly record struct Verdict(BatchOutcome Outcome, string Why = "", ulong ChainAfter = 0)
{
    /// <summary>The verdict on a batch that only a later version of Scuttlegen can read.</summary>
    public static Verdict TooNew { get; } = new(BatchOutcome.NotYet, "it carries a critical extension of a newer version");

    /// <summary>
    /// Whether this peer holds the batch: in its feed, as evidence of a fork, or until an admission accepts it. With the outcomes
    /// <see cref="BatchOutcome.Beyond"/> and <see cref="BatchOutcome.Waiting"/>, the batch may have been kept or dropped, and
    /// <see cref="ChainAfter"/> tells which. If a batch is not held, callers do not offer the next one, because it cannot be judged.
    /// </summary>
    public bool IsHeld =>
        Outcome is BatchOutcome.Accepted or BatchOutcome.Duplicate or BatchOutcome.Evidence
        || (Outcome is BatchOutcome.Beyond or BatchOutcome.Waiting && ChainAfter != 0);
}
