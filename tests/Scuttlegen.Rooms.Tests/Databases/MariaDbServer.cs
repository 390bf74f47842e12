using System.Diagnostics;
using MySqlConnector;
using Scuttlegen.Rooms.Tests.Databases;
using Scuttlegen.Tests.Shared;

[assembly: AssemblyFixture(typeof(MariaDbServer))]

namespace Scuttlegen.Rooms.Tests.Databases;

/// <summary>One MariaDB server on a loopback port. It starts when a test first needs it, and that test is skipped without one.</summary>
public sealed class MariaDbServer : IAsyncDisposable
{
    private readonly Lazy<Task<string>> _address;
    private DirectoryInfo? _folder;
    private Process? _process;

    public MariaDbServer() => _address = new(StartAsync);

    /// <summary>A connection string for a database that does not exist yet.</summary>
    public async Task<string> NewDatabaseAsync() => $"{await _address.Value};Database=test_{Guid.NewGuid():n}";

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        _folder?.Delete(recursive: true);
    }

    private async Task<string> StartAsync()
    {
        QuickRun.LeaveOut("need MariaDB");
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Append("/usr/sbin")
            .Select(static folder => Path.Combine(folder, "mariadbd")).FirstOrDefault(File.Exists);
        Assert.SkipWhen(program is null, "MariaDB is not installed; on Debian: apt-get install mariadb-server-core.");
        _folder = Directory.CreateTempSubdirectory("mariadb-");
        var (home, port) = (_folder.FullName, Ports.Reserve());
        var log = Path.Combine(home, "log");

        // Without accounts, the server needs no system tables, and starts in an empty folder.
        _process = Process.Start(new ProcessStartInfo(program,
        [
            "--no-defaults", $"--user={Environment.UserName}", $"--datadir={home}", $"--socket={home}/socket", $"--log-error={log}",
            "--bind-address=127.0.0.1", $"--port={port}", "--skip-grant-tables", "--skip-name-resolve",
            "--innodb-log-file-size=8M", "--innodb-flush-log-at-trx-commit=0", "--table-open-cache=100",
        ]))!;
        var address = $"Server=127.0.0.1;Port={port};User=tests;Connection Timeout=120;Default Command Timeout=120";
        await Waiting.UntilAsync(AnswersAsync);
        return address;

        async Task<bool> AnswersAsync()
        {
            if (_process.HasExited) Assert.Fail(await File.ReadAllTextAsync(log));
            await using var connection = new MySqlConnection(address + ";Pooling=false");
            try
            {
                await connection.OpenAsync();
                return true;
            }
            catch (MySqlException)
            {
                return false;
            }
        }
    }
}
