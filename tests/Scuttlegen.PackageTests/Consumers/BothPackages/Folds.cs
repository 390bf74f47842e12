using System;
using Fluxor;
using Scuttlegen;

[GossipAction]
public sealed partial record Booked
{
    public Booked(int year) => Year = year < DateTime.UtcNow.Year ? throw new ArgumentException("Too late.") : year; // SCUT1001

    public int Year { get; }
}

public static class Visits
{
    [ReducerMethod]
    public static DateTime Visit(DateTime last, Booked action) => DateTime.UtcNow; // SCUT1001
}
