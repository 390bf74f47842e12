using System.Collections.Immutable;
using Scuttlegen.Upgrades;

namespace Scuttlegen.Sync;

/// <summary>What a chain of confirmations says about single updates.</summary>
/// <param name="End">The end of the chain.</param>
/// <param name="Terms">Where its terms begin.</param>
/// <param name="Rejections">The rejected updates by their stamps, including those that a snapshot still lists.</param>
/// <param name="DecidedUntil">For each source, the logical time of its last decided update.</param>
/// <param name="Unreadable">Set if this build cannot read an accepted update.</param>
internal sealed record ConfirmedView(
    ChainEnd End,
    Terms Terms,
    ImmutableDictionary<Stamp, Rejection> Rejections,
    ImmutableDictionary<Source, ulong> DecidedUntil,
    UpgradeNeeded? Unreadable)
{
    public static ConfirmedView Empty { get; } = new(default, Terms.Empty, [], [], Unreadable: null);

    /// <summary>The view after one more confirmation.</summary>
    public ConfirmedView After(Confirmation confirmation, List<Decision> decisions)
    {
        var (rejections, times) = (Rejections.ToBuilder(), DecidedUntil.ToBuilder());
        for (var i = 0; i < decisions.Count; i++)
        {
            var stamp = decisions[i].Stamp;
            if (decisions[i].Cause is not null) rejections[stamp] = new Rejection(confirmation.Position + (uint)i, decisions[i]);
            if (i + 1 == decisions.Count || decisions[i + 1].Stamp.Source != stamp.Source)
                times[stamp.Source] = Math.Max(stamp.Time, times.GetValueOrDefault(stamp.Source));
        }

        return new(confirmation.End, Terms.After(End, confirmation), rejections.ToImmutable(), times.ToImmutable(), Unreadable);
    }

    /// <summary>How many verdicts of an earlier view this one lacks, as far as their terms show that.</summary>
    public ulong CountLost(ConfirmedView former) =>
        former.End.Position - Math.Min(former.End.Position, Terms.CountShared((former.Terms, former.End.Position), (Terms, End.Position)));
}
