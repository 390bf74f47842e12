// Several versions of one application, which share a store.
#pragma warning disable IDE0130
using System.Collections.Immutable;

namespace Scuttlegen.Authority.Tests
{
    [GossipAction("booked")]
    public sealed partial record Booked(int Seat, string Name);

    [GossipAction("renamed")]
    public sealed partial record Renamed(int Seat, string Name);

    [GossipAction("closed")]
    public sealed partial record Closed;

    [LocalAction]
    public sealed record Searched(string Text);

    public sealed record Ticket(int Number, string Name, Guid Id);

    public sealed record Hall(ImmutableSortedDictionary<int, Ticket> Seats, bool IsClosed)
    {
        public static Hall Initial { get; } = new(ImmutableSortedDictionary<int, Ticket>.Empty, IsClosed: false);

        public override string ToString() =>
            string.Join(", ", Seats.Select(static seat => $"{seat.Key}: {seat.Value.Name} #{seat.Value.Number}"));
    }

    public sealed record Theatre(AccessControl Access, Hall Hall, [LocalSlice] string Search)
    {
        public static Theatre Initial { get; } = new(AccessControl.Initial, Hall.Initial, "");
    }

    public static class TheatreRules
    {
        [Guard]
        public static bool IsFree(Hall hall, Booked action) => !hall.IsClosed && !hall.Seats.ContainsKey(action.Seat);

        [Guard]
        public static bool IsOpen(Hall hall, Renamed action) => !hall.IsClosed;

        [Reducer]
        [DrawsAs("TheatreRules.Book(booked)")]
        public static Hall Book(Hall hall, Booked action, ReplayContext context) =>
            hall with { Seats = hall.Seats.SetItem(action.Seat, new Ticket(hall.Seats.Count + 1, action.Name, context.NewGuid())) };

        /// <summary>Throws if the seat is not booked.</summary>
        [Reducer]
        public static Hall Rename(Hall hall, Renamed action) =>
            hall with { Seats = hall.Seats.SetItem(action.Seat, hall.Seats[action.Seat] with { Name = action.Name }) };

        [Reducer]
        public static Hall Close(Hall hall, Closed action) => hall with { IsClosed = true };

        [Reducer(Slice = nameof(Theatre.Search))]
        public static string Search(string search, Searched action) => search + action.Text;
    }

    [GossipStore(typeof(Theatre), Name = "theatre", StateVersion = 1, HasAuthority = true)]
    public sealed partial class TheatreStore;

    /// <summary>The same application, before it had an authority.</summary>
    [GossipStore(typeof(Theatre), Name = "theatre", StateVersion = 1)]
    public sealed partial class EarlierStore;

    /// <summary>The same application under a name of its own, so that no other test changes its metrics.</summary>
    [GossipStore(typeof(Theatre), HasAuthority = true)]
    public sealed partial class MeteredStore;

    /// <summary>The same application with a state that has no version, so that its log cannot be cut.</summary>
    [GossipStore(typeof(Theatre), Name = "theatre", HasAuthority = true)]
    public sealed partial class UncutStore;
}

// Knows one more action, and has a stricter guard. Its reducers are the same.
namespace Scuttlegen.Authority.Tests.Next
{
    [GossipAction("cancelled")]
    public sealed partial record Cancelled(int Seat);

    public sealed record Stage(ImmutableSortedDictionary<int, Ticket> Seats, bool IsClosed)
    {
        public static Stage Initial { get; } = new(ImmutableSortedDictionary<int, Ticket>.Empty, IsClosed: false);

        public override string ToString() => new Hall(Seats, IsClosed).ToString();
    }

    public sealed record Theatre(AccessControl Access, Stage Hall)
    {
        public static Theatre Initial { get; } = new(AccessControl.Initial, Stage.Initial);
    }

    [GossipStore(typeof(Theatre), Name = "theatre", StateVersion = 1, HasAuthority = true)]
    public sealed partial class NextStore
    {
        [Guard]
        public static bool IsFree(Stage hall, Booked action) => action.Seat != 13 && !hall.Seats.ContainsKey(action.Seat);

        [Reducer]
        [DrawsAs("TheatreRules.Book(booked)")]
        public static Stage Book(Stage hall, Booked action, ReplayContext context) =>
            hall with { Seats = hall.Seats.SetItem(action.Seat, new Ticket(hall.Seats.Count + 1, action.Name, context.NewGuid())) };

        [Reducer]
        public static Stage Cancel(Stage hall, Cancelled action) => hall with { Seats = hall.Seats.Remove(action.Seat) };
    }
}

// Numbers the tickets from 100 on, also those of the past.
namespace Scuttlegen.Authority.Tests.Mended
{
    public sealed record Stage(ImmutableSortedDictionary<int, Ticket> Seats, bool IsClosed)
    {
        public static Stage Initial { get; } = new(ImmutableSortedDictionary<int, Ticket>.Empty, IsClosed: false);

        public override string ToString() => new Hall(Seats, IsClosed).ToString();
    }

    public sealed record Theatre(AccessControl Access, Stage Hall)
    {
        public static Theatre Initial { get; } = new(AccessControl.Initial, Stage.Initial);
    }

    [GossipStore(typeof(Theatre), Name = "theatre", StateVersion = 1, HasAuthority = true)]
    public sealed partial class MendedStore
    {
        [Reducer]
        [DrawsAs("TheatreRules.Book(booked)")]
        public static Stage Book(Stage hall, Booked action, ReplayContext context) =>
            hall with { Seats = hall.Seats.SetItem(action.Seat, new Ticket(hall.Seats.Count + 100, action.Name, context.NewGuid())) };
    }
}
