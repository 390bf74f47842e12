using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Scuttlegen.Encryption;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>
/// Measures the memory that a large state needs while its log is cut, and while its snapshot is sent to a new peer over TCP. Each peer is a
/// process of its own, with a log in SQLite. The state is one dictionary, whose entries have to be sorted when it is written.
/// </summary>
internal static class SnapshotFigures
{
    private const int Files = 4000, FileBytes = 25_000;

    public static async Task RunAsync(string[] steps)
    {
        switch (steps)
        {
            case ["cut", var room, var path]:
                await CutAsync(room, path);
                return;
            case ["send", var room, var path, var port]:
                await SendAsync(room, path, port);
                return;
            case ["receive", var room, var path, var port]:
                await ReceiveAsync(room, path, port);
                return;
        }

        Console.WriteLine("| state of 100 MB | MB before | MB at most | MB added | seconds |");
        Console.WriteLine("| --- | ---: | ---: | ---: | ---: |");
        foreach (var room in new[] { "plain", "encrypted" }) await MeasureAsync(room);
    }

    private static async Task MeasureAsync(string room)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-snapshot-");
        try
        {
            var (path, port) = (Path.Combine(folder.FullName, "files.db"), FreePort());
            await FillAsync(room, path);
            using (var cutter = Start("cut", room, path)) await cutter.WaitForExitAsync();
            using var sender = Start("send", room, path, port);
            using (var receiver = Start("receive", room, path + "2", port)) await receiver.WaitForExitAsync();
            sender.StandardInput.Close();
            await sender.WaitForExitAsync();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task FillAsync(string room, string path)
    {
        await using var store = await OpenAsync(room, path, static o => o);
        var (random, bytes) = (new Random(1), new byte[FileBytes]);
        for (var i = 1; i <= Files; i++)
        {
            random.NextBytes(bytes);
            store.Dispatch(new FileAdded(new Guid(bytes.AsSpan(0, 16)), [.. bytes]));
            if (i % 100 == 0) await store.FlushAsync();
        }
    }

    private static async Task CutAsync(string room, string path)
    {
        await using var store = await OpenAsync(room, path, static o => o);
        using var meter = new Meter($"cut, {room}");
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero });

        // A peer that has others around it hashes its state after each change.
        store.ComputeStateHash();
    }

    private static async Task SendAsync(string room, string path, string port)
    {
        await using var store = await OpenAsync(room, path, o => o.UseTcp(listen: $"127.0.0.1:{port}"));
        using var meter = new Meter($"send, {room}");
        await Console.In.ReadToEndAsync();
    }

    private static async Task ReceiveAsync(string room, string path, string port)
    {
        using var meter = new Meter($"receive, {room}");
        await using var store = await OpenAsync(room, path, o => o.UseTcp(dial: [$"127.0.0.1:{port}"]));
        while (store.State.Contents.Count < Files) await Task.Delay(10);
        await store.DispatchAsync(new FileAdded(Guid.Empty, []));
        store.ComputeStateHash();
    }

    private static async Task<FileStore> OpenAsync(string room, string path, Func<StoreOptions, StoreOptions> connect)
    {
        var store = await FileStore.OpenAsync(o =>
        {
            o = connect(o.AllowUnsigned().UseSqlite(path));
            return room == "plain" ? o : o.UseRoomKey(RoomKey.Import(new byte[RoomKey.Size]));
        });

        // Leave the stack of the opening, which still refers to the bytes that it has read.
        await Task.Delay(100);
        return store;
    }

    private static Process Start(params string[] arguments) => Process.Start(
        new ProcessStartInfo("dotnet", [typeof(SnapshotFigures).Assembly.Location, "throughput", "snapshot", .. arguments])
        {
            RedirectStandardInput = true,
        })!;

    private static string FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Prints the working set of the process before some work, without garbage, and its peak.</summary>
    private sealed class Meter(string name) : IDisposable
    {
        private readonly long _before = Collect();
        private readonly long _began = Stopwatch.GetTimestamp();

        public void Dispose()
        {
            using var self = Process.GetCurrentProcess();
            var (before, peak) = (_before / 1e6, self.PeakWorkingSet64 / 1e6);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| {name} | {before:N0} | {peak:N0} | {peak - before:N0} | {Stopwatch.GetElapsedTime(_began).TotalSeconds:N1} |"));
        }

        private static long Collect()
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            return Environment.WorkingSet;
        }
    }
}

[GossipAction("file.added")]
public sealed partial record FileAdded(Guid Id, ImmutableArray<byte> Content);

public sealed record FileSet(ImmutableDictionary<Guid, ImmutableArray<byte>> Contents)
{
    public static FileSet Initial { get; } = new(ImmutableDictionary<Guid, ImmutableArray<byte>>.Empty);
}

[GossipStore(typeof(FileSet), StateVersion = 1, OrdersByClock = false)]
public sealed partial class FileStore
{
    [Reducer]
    public static FileSet Add(FileSet state, FileAdded action) => new(state.Contents.SetItem(action.Id, action.Content));
}
