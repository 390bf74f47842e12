using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>One nats-server with JetStream, or a cluster of them, on free loopback ports and in a temporary folder.</summary>
internal sealed class LocalNats : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-nats-").FullName;
    private readonly List<Process> _servers = [];
    private readonly int _monitorPort = FreePort();

    public string Url { get; private set; } = "";

    /// <summary>The memory of all servers, in bytes.</summary>
    public long Memory => _servers.Sum(static server =>
    {
        server.Refresh();
        return server.WorkingSet64;
    });

    /// <summary>The processor time that all servers have used so far.</summary>
    public TimeSpan ProcessorTime => _servers.Aggregate(TimeSpan.Zero, static (sum, server) =>
    {
        server.Refresh();
        return sum + server.TotalProcessorTime;
    });

    public static async Task<LocalNats> StartAsync(int count = 1)
    {
        var nats = new LocalNats();
        var ports = Enumerable.Range(0, 2 * count).Select(static _ => FreePort()).ToList();
        var routes = string.Join(", ", ports[count..].Select(static port => $"\"nats-route://127.0.0.1:{port}\""));
        nats.Url = string.Join(',', ports[..count].Select(static port => $"nats://127.0.0.1:{port}"));
        for (var i = 0; i < count; i++)
        {
            var file = Path.Combine(nats._folder, $"{i}.conf");
            await File.WriteAllTextAsync(file, string.Create(CultureInfo.InvariantCulture, $$"""
                server_name: "server-{{i}}"
                listen: "127.0.0.1:{{ports[i]}}"
                {{(i == 0 ? $"http: \"127.0.0.1:{nats._monitorPort}\"" : "")}}
                jetstream { store_dir: "{{nats._folder}}/{{i}}" }
                {{(count == 1 ? "" : $"cluster {{ name: local, listen: \"127.0.0.1:{ports[count + i]}\", routes: [ {routes} ] }}")}}

                """));
            nats._servers.Add(Process.Start(new ProcessStartInfo(Program(), ["-c", file, "-l", file + ".log"]))!);
        }

        foreach (var port in ports[..count]) await AcceptsAsync(port);
        return nats;
    }

    /// <summary>How many bytes of messages the first server has sent so far.</summary>
    public async Task<long> CountSentBytesAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var answer = JsonDocument.Parse(await http.GetStringAsync(new Uri($"http://127.0.0.1:{_monitorPort}/varz")));
        return answer.RootElement.GetProperty("out_bytes").GetInt64();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
        {
            server.Kill();
            await server.WaitForExitAsync();
            server.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private static string Program() => Environment.GetEnvironmentVariable("NATS_SERVER")
        ?? (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Concat(["/usr/sbin", "/usr/local/sbin"])
            .Select(static folder => Path.Combine(folder, OperatingSystem.IsWindows() ? "nats-server.exe" : "nats-server"))
            .FirstOrDefault(File.Exists)
        ?? throw new FileNotFoundException("nats-server is not on PATH; on Debian: apt-get install nats-server.");

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private static async Task AcceptsAsync(int port)
    {
        for (var attempt = 0; ; attempt++)
        {
            try
            {
                // A connection that is attempted just before the server listens may never be answered.
                using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(1));
                using var client = new TcpClient();
                await client.ConnectAsync(IPAddress.Loopback, port, patience.Token);
                return;
            }
            catch (Exception exception) when (exception is SocketException or OperationCanceledException && attempt < 500)
            {
                // Another process has no condition to wait on, so it is asked again.
                await Task.Delay(10);
            }
        }
    }
}
