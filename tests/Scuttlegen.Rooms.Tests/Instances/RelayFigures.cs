using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests.Shared;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>Prints how many frames Orleans carries between two instances. Both run in this process, without rooms or devices.</summary>
[Trait("Run", "ByHand")]
public sealed class RelayFigures(PostgreSqlServer server, ITestOutputHelper output)
{
    private const int Seats = 1000, FrameBytes = 240, Frames = 200_000;

    [Fact]
    public async Task Throughput()
    {
        await using var first = new Company { Database = await server.CreateDatabaseAsync() };
        first.Configure = static (rooms, _) => rooms.JoinCluster(Ports.Reserve());
        await using var second = new Company(first.Folder) { Database = first.Database, Configure = first.Configure };
        await first.StartAsync();
        await second.StartAsync();
        await Waiting.UntilAsync(async () => await first.Host.Router.FindOtherInstancesAsync(Soon) is [_]);

        using var arrivals = new SemaphoreSlim(0);
        var seats = Enumerable.Range(0, Seats).Select(_ => Guid.NewGuid()).ToList();
        var senders = seats.ConvertAll(seat => AddEnd(first, second, seat, arrivals));
        foreach (var seat in seats) AddEnd(second, first, seat, arrivals);

        // The first round also compiles. The more frames are under way, the more of them share a call.
        var (relay, frame) = (first.Services.GetRequiredService<Relay>(), new byte[FrameBytes]);
        foreach (var underWay in (int[])[10, 1, 10, 100, 1000])
        {
            var (watch, before, soon) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime, Soon);
            for (var sent = 0; sent < Frames + underWay; sent++)
            {
                if (sent >= underWay) await arrivals.WaitAsync(soon);
                BitConverter.TryWriteBytes(frame, sent);
                if (sent < Frames) relay.Send(senders[sent % Seats], ParcelKind.Frame, frame);
            }

            var each = (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / Frames;
            output.WriteLine($"{underWay} under way: {Frames / watch.Elapsed.TotalSeconds:N0} a second, {each:0.0} µs of CPU time each");
        }
    }

    private static CountingEnd AddEnd(Company here, Company there, Guid seat, SemaphoreSlim arrivals)
    {
        var end = new CountingEnd(seat, there.Services.GetRequiredService<Cluster>().Self, arrivals);
        here.Services.GetRequiredService<Relay>().Add(end);
        return end;
    }

    private sealed class CountingEnd(Guid id, SiloAddress other, SemaphoreSlim arrivals) : SeatEnd(id, other)
    {
        public override void Receive(Parcel parcel) => arrivals.Release();

        // The instances stop at the end. Before that, frames would be missing and the wait for them would time out.
        public override void Drop()
        {
        }
    }
}
