using System.ComponentModel;
using System.Runtime.InteropServices;
using Warehouse.Demo;

if (Network.FindServer(args.FirstOrDefault()) is not { } server)
{
    await Console.Error.WriteLineAsync(
        "nats-server was not found. Install version 2.9 or later (https://nats.io/download), "
        + "and put it on PATH or pass its path as the argument.");
    return 1;
}

using var stop = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
await using var network = new Network(server, stop.Token);
try
{
    Console.WriteLine($"Starting a hub, two leaf nodes and their sites in {network.Folder}");
    var (north, south) = await network.StartAsync();

    Console.WriteLine("\nBoth sites are connected.");
    await north.PostAsync("ship/10", "carrier/road", "hold/apples", "hold/pears");
    await AgreeAsync(north, south);

    Console.WriteLine("\nThe uplink of north is cut. Both sites go on.");
    await network.NorthUplink.CutAsync();
    await north.PostAsync("ship/5", "carrier/rail", "hold/apples");
    await south.PostAsync("ship/7", "carrier/air", "release/apples", "release/pears");
    await ShowWhenAsync(north, south, (n, s) => n.Health == "Unhealthy" && s.Health == "Healthy");

    Console.WriteLine("\nThe uplink is back.");
    network.NorthUplink.Restore();
    await AgreeAsync(north, south);
    Console.WriteLine("\nThey agree: all parcels count, the later carrier wins, and the new hold stays.");
    return 0;
}
catch (Exception failure) when (failure is OperationCanceledException
    or TimeoutException or IOException or HttpRequestException or Win32Exception)
{
    await Console.Error.WriteLineAsync(stop.IsCancellationRequested ? "Stopped." : failure.Message);
    return 1;
}

void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}

Task AgreeAsync(Site north, Site south) =>
    ShowWhenAsync(north, south, (n, s) => n == s && n.Health == "Healthy");

async Task ShowWhenAsync(Site north, Site south, Func<Report, Report, bool> condition)
{
    using var patience = new CancellationTokenSource(Network.Patience);
    using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
    while (await poll.WaitForNextTickAsync(stop.Token))
    {
        var (n, s) = (await north.ReadAsync(), await south.ReadAsync());
        var shown = $"  north: {n}\n  south: {s}";
        if (patience.IsCancellationRequested) throw new TimeoutException($"This step timed out.\n{shown}");
        if (!condition(n, s)) continue;
        Console.WriteLine(shown);
        return;
    }
}
