using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>Makes the <see cref="ReplayContext"/> that a reducer or guard takes, so that a unit test can call it without a store.</summary>
public static class ReplayContextFactory
{
    /// <summary>Makes the context of one call. Equal updates give equal draws, today and in every later version.</summary>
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
