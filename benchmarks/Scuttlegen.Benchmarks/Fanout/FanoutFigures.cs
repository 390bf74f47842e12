using System.Globalization;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>
/// Measures what a key stroke costs a server that passes it on to a room: <c>fanout [loads] [servers]</c>. All servers run from the
/// beginning, so their code is warm, and they get each load in turn. Only one has clients at a time. Needs Linux.
/// <c>fanout capacity [servers]</c> measures their <see cref="Capacity"/>.
/// </summary>
internal static class FanoutFigures
{
    /// <summary>Long enough for several garbage collections, whose pauses grow with the number of busy rooms.</summary>
    public const int SecondsInManyRooms = 30;

    private const int Seconds = 4;

    private static readonly string[] Kinds = ["hocuspocus", "relay", "floor", "memory", "sqlite", "host", "checkpoints"];

    // The clients share the machine with the server, and each applies each key. So larger rooms have fewer typists. The rooms of a
    // load stay open, so the load with many rooms comes last.
    private static readonly (string Name, Load Load)[] Loads =
    [
        ("10", new(Rooms: 1, Peers: 10, Typists: 9, Interval: 200)),
        ("30", new(Rooms: 1, Peers: 30, Typists: 10, Interval: 200)),
        ("100", new(Rooms: 1, Peers: 100, Typists: 4, Interval: 200)),
        ("1000", new(Rooms: 1, Peers: 1000, Typists: 1, Interval: 200)),
        ("500x2", new(Rooms: 500, Peers: 2, Typists: 1, Interval: 1000)),
    ];

    private static readonly Load WarmUp = new(Rooms: 1, Peers: 4, Typists: 3, Interval: 10);

    public static async Task RunAsync(string[] arguments)
    {
        if (arguments is ["serve", var server, var folder]) await Servers.RunAsync(server, folder);
        else if (arguments is ["type", var kind, _]) await new Typists(kind).RunAsync();
        else await CompareAsync(arguments);
    }

    private static async Task CompareAsync(string[] chosen)
    {
        var servers = Array.FindAll(chosen, static name => Kinds.Contains(Contender.KindOf(name)));
        var named = Array.FindAll(chosen, name => !servers.Contains(name));
        var loads = named is [] ? Loads.Select(static known => known.Load) : named.Select(FindLoad);
        var contenders = (servers is [] ? Kinds : servers).Select(static name => new Contender(name)).ToList();
        try
        {
            foreach (var contender in contenders) await MeasureAsync(contender, WarmUp, seconds: 6);
            if (chosen.Contains("capacity"))
            {
                await Capacity.CompareAsync(contenders);
                return;
            }

            Console.WriteLine(
                "| rooms | peers | keys/s | server | µs a key | compiling | context switches | KB | seen after, ms | 95 % "
                + "| clients, µs a key | µs an idle room, each second |");
            Console.WriteLine("| ---: | ---: | ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
            foreach (var load in loads)
            {
                // Each device that enters a host's room is an update for all others. With 1,000, the clients take minutes to check these.
                foreach (var contender in contenders.Where(contender =>
                    chosen is not [] || (contender.Kind, load.Peers) is not ("host" or "checkpoints", 1000)))
                {
                    var (cost, idle) = await MeasureAsync(contender, load, Seconds);
                    Console.WriteLine(string.Create(
                        CultureInfo.InvariantCulture,
                        $"| {load.Rooms} | {load.Peers:N0} | {load.Rooms * load.Typists * 1000 / load.Interval} | {contender.Name} "
                        + $"| {cost.Microseconds:N0} | {cost.Compiling:N0} | {cost.Switches:N1} | {cost.Kilobytes:N1} "
                        + $"| {cost.MedianDelay:N1} | {cost.SlowDelay:N1} | {cost.OfClients:N0} | {idle / load.Rooms:N0} |"));
                }
            }
        }
        finally
        {
            contenders.ForEach(static contender => contender.Dispose());
        }
    }

    private static Load FindLoad(string name) => Array.Find(Loads, known => known.Name == name).Load ?? throw new ArgumentException(
        $"'{name}' is neither a load ({string.Join(", ", Loads.Select(known => known.Name))}) nor a server ({string.Join(", ", Kinds)}).");

    private static async Task<(KeyCost Key, double Idle)> MeasureAsync(Contender contender, Load load, int seconds)
    {
        await contender.JoinAsync(load);
        await contender.SettleAsync(load);
        var cost = await contender.TypeAsync(load, load.Rooms > 1 ? SecondsInManyRooms : seconds);
        var idle = await contender.RestAsync(seconds);
        await contender.LeaveAsync();
        return (cost, idle);
    }
}
