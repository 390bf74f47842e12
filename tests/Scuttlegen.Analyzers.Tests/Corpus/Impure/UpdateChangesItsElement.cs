// SCUT2002, SCUT4002: the function of Update gets the state's own element
using System.Collections.Immutable;
using Scuttlegen.Extensions;

public sealed class Seat { public int Taken { get; set; } } // here

public sealed record Hall(ImmutableSortedDictionary<int, Seat> Seats);

public static class Reducers
{
    [Reducer]
    public static Hall Apply(Hall hall, Bumped action) =>
        new(hall.Seats.Update(action.By, seat => { seat.Taken++; return seat; })); // here
}
