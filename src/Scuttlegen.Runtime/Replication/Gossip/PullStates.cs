using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>A planned pull.</summary>
/// <param name="From">The peer to ask; <see langword="null"/> for a random one.</param>
/// <param name="Due">When to send the pull.</param>
internal readonly record struct PlannedPull(Source? From, TimeSpan Due)
{
    /// <summary>
    /// The hash of the other peer's digest, if only that is the reason for the pull; otherwise <see langword="null"/>. The pull is not
    /// sent if this peer holds the same updates by then.
    /// </summary>
    public ulong? Digest { get; init; }

    /// <summary>The session whose heartbeat has shown <see cref="Digest"/>, if it is known.</summary>
    public ulong? Session { get; init; }

    /// <summary>The hash of this peer's own digest when it was last compared with <see cref="Digest"/>.</summary>
    public ulong? ComparedWith { get; init; }

    /// <summary>Whether the pull is only a precaution: there is no sign that updates are missing.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>How certain it is that this peer lacks updates, from 0 to 2.</summary>
    public int Certainty => IsRoutine ? 0 : Digest is not null ? 1 : 2;
}

/// <summary>What a pull asks for.</summary>
internal readonly record struct PullScope
{
    /// <summary>Asks for everything that this peer lacks.</summary>
    public static PullScope Everything => default;

    /// <summary>The first source that the pull asks for; <see langword="null"/> if it begins at the first of all.</summary>
    public Source? First { get; init; }

    /// <summary>Whether the pull only compares a few sources.</summary>
    public bool IsSample { get; init; }

    /// <summary>Whether the pull asks only for sources that its digest names.</summary>
    public bool OnlyNamed { get; init; }

    /// <summary>The parts of the digest that differ, after a comparison; otherwise <see langword="null"/>.</summary>
    public DigestParts? Parts { get; init; }

    /// <summary>The group at which the next comparison has to begin; <see langword="null"/> if all groups were compared.</summary>
    public int? NextGroup { get; init; }
}

/// <summary>A pull that waits for its answer.</summary>
/// <param name="From">The peer that was asked.</param>
/// <param name="Request">The number of the pull, which the answer repeats.</param>
/// <param name="Scope">What the pull asks for.</param>
/// <param name="End">
/// The first source that did not fit this pull, at which the next pull has to begin; <see langword="null"/> if all sources fit.
/// </param>
/// <param name="Evidence">
/// Two hashes from the time when the pull was sent: the hash of the evidence that the asked peer held, and
/// that of the fork proofs for which this peer wanted evidence.
/// </param>
/// <param name="SentAt">When it was sent.</param>
internal readonly record struct PullUnderWay(
    Source From, uint Request, PullScope Scope, Source? End, (ulong Theirs, ulong Wanted) Evidence, TimeSpan SentAt)
{
    /// <summary>Whether this peer still waits for the greeting with the asked peer's token, and has not sent the pull yet.</summary>
    public bool WaitsForToken { get; init; }

    /// <summary>
    /// Whether a greeting with a new token caused this peer to send the pull. If so, a further new token does not cause it to send the
    /// pull again.
    /// </summary>
    public bool IsRestarted { get; init; }

    /// <summary>
    /// If this peer waits for the answer to a comparison, and has not sent the pull yet: the first group that is compared. Otherwise
    /// <see langword="null"/>.
    /// </summary>
    public int? FirstComparedGroup { get; init; }
}
