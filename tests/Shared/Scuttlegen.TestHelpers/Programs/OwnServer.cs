using System.Diagnostics;
using Npgsql;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Rooms.Tests.Postgres;

/// <summary>A PostgreSQL server for one test, on a free loopback port. The test may crash it, back it up and restore it.</summary>
/// <param name="flushes">Whether commits wait for the disk.</param>
internal sealed class OwnServer(bool flushes = false) : IAsyncDisposable
{
    private const string Debian = "/usr/lib/postgresql";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("postgresql-");
    private readonly int _port = Ports.Reserve();
    private string _data = "data";

    public string Database => $"Host=127.0.0.1;Port={_port};Username=tests;Database=postgres;Timeout=120;Command Timeout=120";

    /// <summary>The server's first process, which starts all others.</summary>
    public int ProcessId => int.Parse(File.ReadLines(PidFile).First(), provider: null);

    private string PidFile => Path.Combine(_folder.FullName, _data, "postmaster.pid");

    private string[] Login => ["-h", "127.0.0.1", "-p", $"{_port}", "-U", "tests"];

    /// <summary>Runs SQL, and returns the first column of its rows.</summary>
    public static async Task<List<object>> RunSqlAsync(string database, string sql)
    {
        await using var connection = new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using var rows = await command.ExecuteReaderAsync();
        var values = new List<object>();
        while (await rows.ReadAsync()) values.Add(rows[0]);
        return values;
    }

    public async Task<OwnServer> StartAsync()
    {
        if (!Directory.Exists(Path.Combine(_folder.FullName, _data)))
        {
            if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(_folder.FullName, (UnixFileMode)0b111_111_111);
            await RunAsync("initdb", "-D", _data, "-U", "tests", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync");
        }

        var settings = $"-p {_port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync={flushes} -c restore_command=false";

        // Each database of a finished test still has a pool of idle connections.
        settings += " -c max_connections=400";
        await RunAsync("pg_ctl", "start", "-D", _data, "-l", "log", "-t", "180", "-o", settings);
        using var patience = new CancellationTokenSource(Eventually.Patience);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (await RunSqlAsync(Database, "SELECT pg_is_in_recovery()") is not [false]) await timer.WaitForNextTickAsync(patience.Token);
        return this;
    }

    /// <summary>Ends the server without a checkpoint.</summary>
    public Task CrashAsync() => RunAsync("pg_ctl", "stop", "-D", _data, "-m", "immediate");

    /// <summary>Makes a base backup and a dump.</summary>
    public async Task BackUpAsync()
    {
        await RunAsync("pg_basebackup", [.. Login, "-D", "backup", "--checkpoint=fast", "--no-sync", "--no-manifest"]);
        await RunAsync("pg_dump", [.. Login, "-Fc", "-f", "dump", "postgres"]);
    }

    public Task LoadDumpAsync() => RunAsync("pg_restore", [.. Login, "--clean", "-d", "postgres", "dump"]);

    /// <summary>Replaces the server by its base backup.</summary>
    /// <param name="recovers">Whether it begins a new timeline, as a recovery from an archive or a promoted standby does.</param>
    public async Task RestoreAsync(bool recovers = true)
    {
        await CrashAsync();
        _data = "backup";
        if (recovers) await File.WriteAllTextAsync(Path.Combine(_folder.FullName, _data, "recovery.signal"), "");
        await StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (File.Exists(PidFile)) await CrashAsync();
        _folder.Delete(recursive: true);
    }

    /// <summary>PostgreSQL refuses to run as root, so it then runs as nobody.</summary>
    private async Task RunAsync(string program, params string[] arguments)
    {
        QuickRun.LeaveOut("need PostgreSQL");
        var programs = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Concat(Directory.Exists(Debian) ? Directory.GetDirectories(Debian).Select(static path => Path.Combine(path, "bin")) : [])
            .FirstOrDefault(folder => File.Exists(Path.Combine(folder, "initdb")) && File.Exists(Path.Combine(folder, program)));
        Assert.SkipWhen(programs is null, "PostgreSQL is not installed; on Debian: apt-get install postgresql.");
        using var process = Process.Start(new ProcessStartInfo(Path.Combine(programs, program), arguments)
        {
            UserName = Environment.IsPrivilegedProcess && !OperatingSystem.IsWindows() ? "nobody" : "",
            WorkingDirectory = _folder.FullName,
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        })!;
        var output = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, string.Concat(output));
    }
}
