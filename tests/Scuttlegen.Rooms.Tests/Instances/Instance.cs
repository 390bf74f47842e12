using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>
/// An instance in a process of its own. With an office, it has the effect and the table of <see cref="KilledHost"/>. It runs until its
/// input ends, so it never outlives the tests.
/// </summary>
/// <param name="company">Has the folder and the database.</param>
/// <param name="office">The connection string of the company's own database; empty for none.</param>
/// <param name="isPatient">See <see cref="Silo.JoinCluster"/>.</param>
internal sealed class Instance(Company company, string office, bool isPatient) : IAsyncDisposable
{
    public const string Argument = "--instance";

    private volatile bool _isServing;

    public Process Process { get; private set; } = null!;

    /// <summary>The first argument, which chooses the application that the process runs.</summary>
    public string Role { get; init; } = Argument;

    public int SiloPort { get; } = Ports.Reserve();

    public int Port { get; private set; }

    /// <summary>Whether a load balancer sends it new connections.</summary>
    public bool IsServing => _isServing;

    /// <summary>The build that starts next. The second one writes names in capitals into the table.</summary>
    public int Build { get; set; } = 1;

    public static Office OpenOffice(string database) => new(new DbContextOptionsBuilder<Office>().UseNpgsql(database).Options);

    public static IEnumerable<FindingRow> RowsOf(int build, string room, Site site) =>
        Office.RowsOf(room, site).Select(row => build == 1 ? row : row with { By = row.By.ToUpperInvariant() });

    public static async Task RunAsync(string[] arguments)
    {
        var (office, port, build) = (arguments[2], int.Parse(arguments[3], provider: null), int.Parse(arguments[4], provider: null));
        await using var company = new Company(arguments[0]) { Database = arguments[1] };
        company.Configure = (rooms, services) =>
        {
            rooms.JoinCluster(port, bool.Parse(arguments[5]));
            if (office.Length == 0)
            {
                rooms.Limit(maxOpen: 10_000, TimeSpan.FromHours(1));
                return;
            }

            services.AddScoped(_ => OpenOffice(office));
            rooms.Limit(idleTimeout: TimeSpan.FromSeconds(2)).OnConfirmed<Found>("report-number", KilledHost.NumberAsync)
                .Project(static (Office office) => office.Findings, (room, site) => RowsOf(build, room, site));

            // Both builds are one assembly, so the host cannot tell them apart by itself.
            rooms.Settings.Projections[0] = rooms.Settings.Projections[0] with { Build = $"{build}" };
        };
        await company.StartAsync();
        Console.WriteLine(company.Port);
        while (await Console.In.ReadLineAsync() is { } line)
        {
            if (line == "resume") await company.Host.ResumeAsync();
            if (line.Split(' ') is ["write", .. var rooms])
                await Task.WhenAll(rooms.Select(room => company.Host.DispatchAsync(room, new Found("rust"))));
            if (line == "memory") GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            Console.WriteLine(line switch
            {
                "memory" => Environment.WorkingSet,
                "returned" => (await company.Host.ListReturnsAsync()).Count(static device => device.HasReturned),
                _ => 0,
            });
        }
    }

    public async Task StartAsync()
    {
        Process?.Dispose();
        string[] arguments = [Role, company.Folder, company.Database!, office, $"{SiloPort}", $"{Build}", $"{isPatient}"];
        Process = Process.Start(new ProcessStartInfo("dotnet", [typeof(Instance).Assembly.Location, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = Process.StandardError.ReadToEndAsync();
        var port = await Process.StandardOutput.ReadLineAsync(Company.Soon);
        if (port is null) Assert.Fail(await errors);
        (Port, _isServing) = (int.Parse(port, CultureInfo.InvariantCulture), true);
    }

    /// <summary>Gives it a command, and waits for the answer.</summary>
    public async Task<long> AskAsync(string command)
    {
        await Process.StandardInput.WriteLineAsync(command);
        return long.Parse((await Process.StandardOutput.ReadLineAsync(Company.Soon))!, CultureInfo.InvariantCulture);
    }

    public async Task SignalAsync(string signal)
    {
        _isServing = false;
        using var kill = Process.Start("sh", ["-c", $"kill -{signal} {Process.Id}"]);
        await kill.WaitForExitAsync(Company.Soon);
    }

    public async Task StopAsync()
    {
        _isServing = false;
        Process.StandardInput.Close();
        await Process.WaitForExitAsync(Company.Soon);
        Assert.Equal(0, Process.ExitCode);
    }

    public Task KillAsync()
    {
        _isServing = false;
        Process.Kill();
        return Process.WaitForExitAsync(Company.Soon);
    }

    public async ValueTask DisposeAsync()
    {
        if (Process is null) return;
        await KillAsync();
        Process.Dispose();
    }
}
