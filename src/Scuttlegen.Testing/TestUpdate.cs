namespace Scuttlegen.Testing;

/// <summary>The update that a test gives to a reducer, guard or verifier. Every property has a value that suits most tests.</summary>
public sealed record TestUpdate
{
    /// <summary>The store that the update belongs to. Draws depend on it. Default: the store <c>test</c>.</summary>
    public StoreId StoreId { get; init; } = StoreId.Create("test", "");

    /// <summary>Who wrote the update. Draws depend on it. Default: the first incarnation of a peer whose id is all zeros.</summary>
    public Source Source { get; init; } = new(default, 1);

    /// <summary>The update's place in its author's feed, from 1 to 2⁴⁰ − 1. Draws depend on it. Default 1.</summary>
    public ulong Sequence { get; init; } = 1;

    /// <summary>The update's logical time, which orders it among all updates of the store. Default 1.</summary>
    public ulong LogicalTime { get; init; } = 1;

    /// <summary>
    /// The wall-clock time at which its author wrote the update, cut to milliseconds; from 1970. Default: the first moment of the year
    /// 2000, UTC.
    /// </summary>
    public DateTimeOffset Timestamp { get; init; } = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>What <see cref="ReplayContext.ServerTime"/> returns. Default: the <see cref="Timestamp"/>.</summary>
    public DateTimeOffset? ServerTime { get; init; }

    /// <summary>
    /// The name that seeds the draws. A store gives each reducer its own, so that adding a draw to one changes no other. Default
    /// <c>test</c>.
    /// </summary>
    public string DrawName { get; init; } = "test";

    /// <summary>What <see cref="ReplayContext.FollowsCut"/> returns. Default <see langword="false"/>.</summary>
    public bool FollowsCut { get; init; }

    /// <summary>What <see cref="ReplayContext.Version"/> returns, from 1. Default 1.</summary>
    public int Version { get; init; } = 1;
}
