using System.Diagnostics;
using System.Net.NetworkInformation;
using Npgsql;
using Scuttlegen.Tests.Shared;
using Scuttlegen.Tests;

namespace Scuttlegen.Rooms.Tests.Services;

/// <summary>PgBouncer or nginx on a free loopback port.</summary>
internal sealed class Proxy : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("proxy-").FullName;
    private Process? _process;

    public int Port { get; } = Ports.Reserve();

    /// <summary>Each transaction gets a session without any settings.</summary>
    public Task StartPgBouncerAsync(string database) => StartAsync("pgbouncer", ["-q", "settings"], $"""
        [databases]
        * = host=127.0.0.1 port={new NpgsqlConnectionStringBuilder(database).Port} user=tests
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = {Port}
        unix_socket_dir =
        auth_type = any
        pool_mode = transaction
        server_reset_query_always = 1
        """);

    public Task StartNginxAsync(int port, string host) => StartAsync("nginx", ["-p", _folder, "-c", "settings", "-e", "errors"], $$"""
        daemon off; master_process off; pid nginx.pid; events { }
        http {
          access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          upstream instances { server 127.0.0.1:{{port}}; }
          server { listen 127.0.0.1:{{Port}}; location / {
            proxy_pass http://instances; proxy_http_version 1.1;
            proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection; proxy_set_header Host {{host}};
          } }
        }
        """);

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task StartAsync(string program, string[] arguments, string settings)
    {
        QuickRun.LeaveOut("need a proxy");
        var path = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Append("/usr/sbin")
            .Select(folder => Path.Combine(folder, program)).FirstOrDefault(File.Exists);
        Assert.SkipWhen(path is null, $"{program} is not installed; run eng/install-tools.sh {program}.");
        await File.WriteAllTextAsync(Path.Combine(_folder, "settings"), settings);

        // PgBouncer refuses to run as root.
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(_folder, (UnixFileMode)0b111_111_111);
        var user = Environment.IsPrivilegedProcess ? "nobody" : "";
        _process = Process.Start(new ProcessStartInfo(path, arguments) { UserName = user, WorkingDirectory = _folder })!;
        await Waiting.UntilAsync(() =>
            _process.HasExited || IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(at => at.Port == Port));
        Assert.False(_process.HasExited, $"{program} has ended.");
    }
}
