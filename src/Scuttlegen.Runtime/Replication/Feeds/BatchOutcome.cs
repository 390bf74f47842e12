namespace Scuttlegen;

/// <summary>The result of offering a batch to a peer.</summary>
internal enum BatchOutcome
{
    /// <summary>
    /// The batch continues its feed and is appended. For a whole run (<see cref="JudgedRun"/>): the run has passed the checks, and its
    /// batches may be appended one by one.
    /// </summary>
    Accepted,

    /// <summary>This peer holds the batch already.</summary>
    Duplicate,

    /// <summary>
    /// This peer's log begins with a snapshot, which replaces the earliest batches of each feed. The batch begins in the replaced part.
    /// </summary>
    Covered,

    /// <summary>Earlier batches are missing. This peer has to pull them.</summary>
    Gap,

    /// <summary>
    /// This peer holds different batches: the batch is on another branch of the feed. The two peers then search for the place where the
    /// branches part.
    /// </summary>
    Fork,

    /// <summary>
    /// A fork has cut the batch off: it is beyond the end of a frozen feed, or on another branch than the one that the log's snapshot
    /// covers. The batch was kept as evidence, because its author may need it to write the updates again.
    /// </summary>
    Evidence,

    /// <summary>
    /// A fork has cut the batch off, as with <see cref="Evidence"/>. But the batch was not added to the evidence: this peer holds it
    /// already, or does not keep it.
    /// </summary>
    Beyond,

    /// <summary>
    /// The batch cannot enter its feed yet, and will be offered again. There are four possible reasons: its logical time is too far ahead,
    /// this peer's quotas allow no more sources, only a newer version of the library can read the batch, or an earlier batch of the feed
    /// was held back a moment ago.
    /// </summary>
    NotYet,

    /// <summary>
    /// An <c>[Admission]</c> method of this peer has not yet accepted the batch, or an earlier batch of the same feed. The batch is held
    /// outside of the feed, or will be offered again.
    /// </summary>
    Waiting,

    /// <summary>Another process wrote the batch under this peer's own source. It can enter once this peer has a new source.</summary>
    OtherWriter,

    /// <summary>The batch breaks a rule of the protocol, and is never accepted.</summary>
    Refused,

    /// <summary>No signature of the author covers the batch, and this store requires one.</summary>
    Unsigned,

    /// <summary>The signature is not the author's.</summary>
    BadSignature,

    /// <summary>The source has written more than this peer's quotas allow. The batch will be offered again.</summary>
    OverQuota,

    /// <summary>This peer has blocked the author.</summary>
    Blocked,

    /// <summary>The batch is signed, and this store accepts only unsigned ones.</summary>
    Signed,
}
