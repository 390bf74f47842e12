namespace Scuttlegen;

/// <summary>
/// Tells which of two branches is older, by comparing their first batches after the fork. The older one has the earlier wall-clock time. If
/// these times are equal, the older one has the later logical time. The reason is that the author wrote the younger branch after its
/// storage was restored from a backup. The backup lacked the latest updates, so the author's logical clock had gone back. If the logical
/// times are equal too, the branch with the smaller chain hash counts as the older one.
/// </summary>
/// <param name="WallClock">
/// The wall-clock time of the branch's first batch, in milliseconds since the Unix epoch. It is 0 if that batch is encrypted and this peer
/// cannot read it, so its branch counts as the oldest.
/// </param>
/// <param name="Time">The logical time of the branch's first batch.</param>
/// <param name="ChainAfter">The first 8 bytes of the chain hash after that batch.</param>
internal readonly record struct BranchAge(long WallClock, ulong Time, ulong ChainAfter) : IComparable<BranchAge>
{
    /// <summary>Orders the older branch before the younger one.</summary>
    public int CompareTo(BranchAge other)
    {
        if (WallClock != other.WallClock) return WallClock.CompareTo(other.WallClock);
        return Time != other.Time ? other.Time.CompareTo(Time) : ChainAfter.CompareTo(other.ChainAfter);
    }
}
