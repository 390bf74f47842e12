using System.Collections.Immutable;

namespace Scuttlegen.AspNetCore.Tests.Sync;

[GossipAction("seat.taken")]
public sealed partial record SeatTaken(int Seat);

[GossipAction("seat.freed")]
public sealed partial record SeatFreed(int Seat);

[GossipAction("seat.painted")]
public sealed partial record SeatPainted(int Seat);

public sealed record Seats(AccessControl Access, ImmutableSortedSet<int> Taken)
{
    public static Seats Initial { get; } = new(AccessControl.Initial, []);
}

/// <summary>The state of a later version of the application.</summary>
public sealed record PaintedSeats(AccessControl Access, int Painted)
{
    public static PaintedSeats Initial { get; } = new(AccessControl.Initial, 0);
}

public sealed record RepaintedSeats(AccessControl Access, ImmutableSortedSet<int> Taken)
{
    public static RepaintedSeats Initial { get; } = new(AccessControl.Initial, []);

    [Reducer]
    public static RepaintedSeats Paint(RepaintedSeats state, SeatPainted action) => state with { Taken = state.Taken.Add(action.Seat) };
}

internal static class SeatRules
{
    [Guard]
    public static bool IsFree(Seats state, SeatTaken action) => !state.Taken.Contains(action.Seat);

    [Reducer]
    public static Seats Take(Seats state, SeatTaken action) => state with { Taken = state.Taken.Add(action.Seat) };

    [Reducer]
    public static Seats Free(Seats state, SeatFreed action) => state with { Taken = state.Taken.Remove(action.Seat) };

    [Reducer]
    public static PaintedSeats Paint(PaintedSeats state, SeatPainted action) => state with { Painted = action.Seat };
}

[GossipStore(typeof(Seats), Name = "Seats", StateVersion = 1, OrdersByClock = true)]
public sealed partial class SeatStore;

[GossipStore(typeof(Seats), Name = "Seats", StateVersion = 1, Version = 2, OrdersByClock = true)]
public sealed partial class NextSeatStore;

[GossipStore(typeof(Seats), Name = "Seats", StateVersion = 1, HasAuthority = true)]
public sealed partial class ConfirmedSeatStore;

[GossipStore(typeof(Seats), Name = "Seats", StateVersion = 1, Version = 2, HasAuthority = true)]
public sealed partial class NextConfirmedSeatStore;

[GossipStore(typeof(Seats), StateVersion = 1, OrdersByClock = true)]
public sealed partial class TimedSeatStore;

/// <summary>Only <see cref="ConditionTests"/> opens it, so that no other test changes its metrics.</summary>
[GossipStore(typeof(Seats))]
public sealed partial class MeteredSeatStore;

/// <summary>A later build with the same form of the state, and one more action.</summary>
[GossipStore(typeof(RepaintedSeats), Name = "Seats", StateVersion = 1)]
public sealed partial class RepaintedSeatStore;

[GossipStore(typeof(PaintedSeats), Name = "Seats", StateVersion = 2, Version = 2, OrdersByClock = true)]
public sealed partial class LaterSeatStore;
