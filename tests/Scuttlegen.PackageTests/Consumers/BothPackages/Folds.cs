using System;
using Fluxor;
using Scuttlegen;

[GossipAction]
public sealed partial record Booked
{
    public Booked(int year)
    {
        if (year < DateTime.UtcNow.Year) throw new ArgumentException("Too late."); // SCUT1001
        Year = year;
    }

    public int Year { get; }
}

public static class Visits
{
    [ReducerMethod]
    public static DateTime Visit(DateTime last, Booked action) => DateTime.UtcNow; // SCUT1001
}
