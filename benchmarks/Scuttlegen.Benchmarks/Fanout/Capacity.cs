using System.Diagnostics;
using System.Globalization;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>Finds the most keys a second that a server passes on in time, in many rooms of two. The clients share its machine.</summary>
internal static class Capacity
{
    private const int Rooms = 500, Seconds = FanoutFigures.SecondsInManyRooms, MostDelay = 50, Attempts = 2;

    // The milliseconds between two keys of a room.
    private static readonly int[] Intervals = [1000, 500, 333, 250, 200, 166, 125, 100, 83, 66, 50, 40, 33, 25];

    public static async Task CompareAsync(IEnumerable<Contender> contenders)
    {
        Console.WriteLine("| server | keys/s | µs a key | seen after, ms | 95 % | in time | clients, µs a key |");
        Console.WriteLine("| --- | ---: | ---: | ---: | ---: | --- | ---: |");
        foreach (var contender in contenders)
        {
            var load = new Load(Rooms, Peers: 2, Typists: 1, Intervals[0]);
            await contender.JoinAsync(load);
            await contender.SettleAsync(load);
            foreach (var interval in Intervals)
            {
                if (!await KeepsUpAsync(contender, load with { Interval = interval })) break;
            }

            // Open rooms would take time from the next server.
            contender.Dispose();
        }
    }

    private static async Task<bool> KeepsUpAsync(Contender contender, Load load)
    {
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var clock = Stopwatch.StartNew();
            var cost = await contender.TypeAsync(load, Seconds);

            // Typists that fall behind would make a slow server look quick.
            var isInTime = cost.SlowDelay < MostDelay && clock.Elapsed.TotalSeconds < Seconds * 1.1;
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| {contender.Name} | {Rooms * 1000 / load.Interval:N0} | {cost.Microseconds:N0} | {cost.MedianDelay:N1} "
                + $"| {cost.SlowDelay:N1} | {(isInTime ? "yes" : "no")} | {cost.OfClients:N0} |"));
            if (isInTime) return true;
        }

        return false;
    }
}
