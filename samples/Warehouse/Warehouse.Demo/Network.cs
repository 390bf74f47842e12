namespace Warehouse.Demo;

/// <summary>A hub, two leaf nodes and their sites. Each is a process on a free loopback port.</summary>
internal sealed class Network(string server, CancellationToken stop) : IAsyncDisposable
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(50);

    private readonly Stack<ChildProcess> _children = [];
    private readonly HttpClient _http = new();

    public string Folder { get; } = Directory.CreateTempSubdirectory("warehouse-").FullName;

    public Uplink NorthUplink { get; } = new();

    public static string? FindServer(string? path)
    {
        if (path is not null) return File.Exists(path) ? Path.GetFullPath(path) : null;
        var name = OperatingSystem.IsWindows() ? "nats-server.exe" : "nats-server";
        return (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Append("/usr/sbin") // Debian installs it there.
            .Select(folder => Path.GetFullPath(Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists);
    }

    public async Task<(Site North, Site South)> StartAsync()
    {
        // The hub advertises only the uplink, so that the leaf node of north cannot go around it.
        var hub = await StartServerAsync("hub", $$"""
            jetstream { store_dir: "hub", domain: hub }
            leafnodes { host: 127.0.0.1, port: -1, advertise: "{{NorthUplink.Address}}" }
            """);
        var address = await hub.ReadAfterAsync("Listening for leafnode connections on ", stop);
        NorthUplink.ForwardTo(address);
        return (await StartSiteAsync("north", NorthUplink.Address), await StartSiteAsync("south", address));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var child in _children) await child.DisposeAsync();
        NorthUplink.Dispose();
        _http.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private async Task<Site> StartSiteAsync(string name, string hub)
    {
        var leaf = await StartServerAsync($"{name}-leaf", $$"""
            leafnodes { remotes: [ { url: "nats://{{hub}}" } ] }
            """);
        var nats = await leaf.ReadAfterAsync("Listening for client connections on ", stop);
        var site = Start(name, "dotnet",
        [
            Path.Combine(AppContext.BaseDirectory, "Warehouse.Site.dll"),
            $"--contentRoot={AppContext.BaseDirectory}",
            "--urls=http://127.0.0.1:0",
            $"--ConnectionStrings:nats=nats://{nats}",
            $"--Site={name}",
            $"--Data={name}",
            "--SyncTimeoutSeconds=3",
        ]);
        return new Site(name, new Uri(await site.ReadAfterAsync("Now listening on: ", stop)), _http, stop);
    }

    private async Task<ChildProcess> StartServerAsync(string name, string configuration)
    {
        var file = Path.Combine(Folder, $"{name}.conf");
        await File.WriteAllTextAsync(file, configuration, stop);
        return Start(name, server, ["--config", file, "--name", name, "--addr", "127.0.0.1", "--port", "-1"]);
    }

    private ChildProcess Start(string name, string program, string[] arguments)
    {
        var child = new ChildProcess(name, new(program, arguments) { WorkingDirectory = Folder });
        _children.Push(child);
        return child;
    }
}
