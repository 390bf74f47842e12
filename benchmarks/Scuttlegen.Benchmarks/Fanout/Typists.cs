using System.Diagnostics;
using System.Globalization;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>
/// The process with all clients of one server. It answers each command with one line: <c>join PORT NAME ROOMS PEERS</c>,
/// <c>type TYPISTS INTERVAL KEYS</c> and <c>leave</c>. The answer to <c>type</c> comes when all peers have all keys. It has the median and
/// the 95th percentile of the milliseconds until the last peer of a room saw a key.
/// </summary>
internal sealed class Typists(string kind)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly List<double> _delays = [];
    private Client[][] _rooms = [];
    private int _typed;

    public async Task RunAsync()
    {
        while (Console.ReadLine()?.Split(' ') is { } words)
        {
            if (words[0] == "join") await JoinAsync($"ws://127.0.0.1:{words[1]}", words[2], Number(3), Number(4));
            if (words[0] == "leave") await Task.WhenAll(_rooms.SelectMany(room => room).Select(client => client.Leave().AsTask()));

            // The clients read on the thread that polls the sockets, which this loop must not block.
            await Task.Yield();
            Console.WriteLine(words[0] == "type" ? Type(Number(1), Number(2), Number(3)) : "done");

            int Number(int index) => int.Parse(words[index], CultureInfo.InvariantCulture);
        }
    }

    private async Task JoinAsync(string server, string name, int rooms, int peers)
    {
        (_rooms, _typed) = ([.. Enumerable.Range(0, rooms).Select(_ => new Client[peers])], 0);
        await Parallel.ForAsync(
            0,
            rooms * peers,
            new ParallelOptions { MaxDegreeOfParallelism = 200 },
            async (i, _) => _rooms[i % rooms][i / rooms] = await Client.ConnectAsync(kind, server, $"{name}-{i % rooms}"));
        foreach (var room in _rooms)
        {
            long newest = 0;
            room[^1].Watch(at =>
            {
                lock (_delays)
                {
                    if (at > newest) _delays.Add(Stopwatch.GetElapsedTime(newest = at).TotalMilliseconds);
                }
            });
        }
    }

    /// <summary>Lets the first peers of each room type in turn, so that the keys are evenly spread over the time.</summary>
    private string Type(int typists, int interval, int keys)
    {
        lock (_delays) _delays.Clear();
        var (clock, all) = (Stopwatch.StartNew(), _rooms.Length * typists);
        for (var key = 0; key < keys * all; key++)
        {
            Thread.Sleep((int)Math.Max(0, ((long)interval * key / all) - clock.ElapsedMilliseconds));
            _rooms[key % all / typists][key % typists].Type((double)(key % typists) / typists);
        }

        _typed += keys * typists;
        for (clock.Restart(); _rooms.Any(room => room.Any(client => client.CountKeys() < _typed)); Thread.Sleep(10))
        {
            if (clock.Elapsed > Patience) throw new TimeoutException("Some keys have not reached all peers, or were not confirmed.");
        }

        lock (_delays)
        {
            _delays.Sort();
            return string.Create(CultureInfo.InvariantCulture, $"{_delays[_delays.Count / 2]} {_delays[_delays.Count * 95 / 100]}");
        }
    }
}
