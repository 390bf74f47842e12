using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>Makes the <see cref="ReplayContext"/> that a reducer or guard takes, so that a unit test can call it without a store.</summary>
public static class ReplayContextFactory
{
    /// <summary>
    /// Returns a function that makes the contexts of one author's successive updates. Each has the next sequence and logical time, so it
    /// has its own ids and dots, and wins against earlier writes. The timestamp advances by a second.
    /// </summary>
    /// <param name="first">The first update, or <see langword="null"/> for one with default values.</param>
    /// <example><c>var next = ReplayContextFactory.CreateSequence(); poll = Vote(poll, new Voted("Ann"), next());</c></example>
    public static Func<ReplayContext> CreateSequence(TestUpdate? first = null)
    {
        first ??= new TestUpdate();
        var made = 0UL;
        return () =>
        {
            var before = Interlocked.Increment(ref made) - 1;
            return Create(first with
            {
                Sequence = first.Sequence + before,
                LogicalTime = first.LogicalTime + before,
                Timestamp = first.Timestamp.AddSeconds(before),
                ServerTime = first.ServerTime?.AddSeconds(before),
            });
        };
    }

    /// <summary>
    /// Makes the context of one update. Two calls with equal arguments give the same update, with the same draws in every version. For
    /// several actions, use <see cref="CreateSequence"/>. For a second peer, pass <c>new() { Source = new(default, 2) }</c>.
    /// </summary>
    /// <param name="update">The update that is reduced, or <see langword="null"/> for one with default values.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// No update can have this <see cref="TestUpdate.Sequence"/>, <see cref="TestUpdate.Timestamp"/> or <see cref="TestUpdate.Version"/>.
    /// </exception>
    public static ReplayContext Create(TestUpdate? update = null)
    {
        update ??= new TestUpdate();
        return ReplayContexts.CreateDecided(
            update.StoreId,
            new Stamp(update.LogicalTime, update.Source),
            update.Sequence,
            update.Timestamp,
            update.ServerTime ?? update.Timestamp,
            update.DrawName,
            update.FollowsCut,
            update.Version);
    }
}
