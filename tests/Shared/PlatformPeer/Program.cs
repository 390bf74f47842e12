// PlatformPeer PLATFORM... starts a peer on each platform of eng/run-on.sh, and joins them. All write, and must reach one state.
using System.Diagnostics;
using System.Globalization;
using PlatformPeer;
using Scuttlegen;
using Scuttlegen.Tests.Shared;

const int SalesPerPeer = 300;
var limit = TimeSpan.FromMinutes(10);
if (args is ["--dial", var hub, var count, var log])
{
    await using var peer = await TillStore.OpenAsync(o => o.UseEd25519().WithoutOwner().UseSqlite(log).UseTcp(dial: [hub]));
    Console.WriteLine(await SellAsync(peer, int.Parse(count, CultureInfo.InvariantCulture)));
    await Console.In.ReadToEndAsync();
    return 0;
}

var (address, folder) = ($"127.0.0.1:{Ports.Reserve()}", Directory.CreateTempSubdirectory("scuttlegen-platforms-"));
await using var store = await TillStore.OpenAsync(o => o.UseEd25519().WithoutOwner().UseMemory().UseTcp(listen: address));
var peers = Array.ConvertAll(args, Start);
try
{
    var selling = SellAsync(store, args.Length + 1);
    foreach (var (platform, peer) in args.Zip(peers))
    {
        var hash = await peer.StandardOutput.ReadLineAsync().WaitAsync(limit);
        Console.WriteLine($"{platform}: {hash ?? "ended early"}");
        if (hash is null || hash != await selling) return 1;
    }

    return 0;
}
finally
{
    foreach (var peer in peers)
    {
        peer.Kill();
        await peer.WaitForExitAsync();
        peer.Dispose();
    }

    folder.Delete(recursive: true);
}

Process Start(string platform) => Process.Start(new ProcessStartInfo(Path.GetFullPath("eng/run-on.sh"))
{
    ArgumentList = { platform, typeof(Till).Assembly.Location, "--dial", address, $"{args.Length + 1}", $"{platform}.db" },
    WorkingDirectory = folder.FullName,
    RedirectStandardInput = true,
    RedirectStandardOutput = true,
})!;

async Task<string?> SellAsync(TillStore till, int sellers)
{
    var complete = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    using var changes = till.Subscribe(state => _ = state.Sales.Count == sellers * SalesPerPeer && complete.TrySetResult());
    for (var i = 0; i < SalesPerPeer; i++)
        till.Dispatch(state => new Sold($"Straße {i % 7}", i * 2.675, state.Notes.PrepareInsert(state.Notes.Length / 2, $"é{i}")));
    await complete.Task.WaitAsync(limit);
    return till.ComputeStateHash();
}
