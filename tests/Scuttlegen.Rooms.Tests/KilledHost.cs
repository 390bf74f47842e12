using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A host in a process of its own. An effect gives each finding a company-wide number, and a table mirrors them.</summary>
internal static class KilledHost
{
    public const string Argument = "--host";

    /// <summary>Dropping this finding kills the process, as a stack overflow would.</summary>
    public const string Fatal = "fatal";

    private const string DatabaseVariable = "KILLED_HOST_DATABASE";

    private static bool _isRunning;

    [Deterministic]
    public static bool Survives(string text)
    {
#pragma warning disable SCUT1003, SCUT2004 // It kills the process on purpose.
        if (_isRunning && text == Fatal) Process.GetCurrentProcess().Kill();
#pragma warning restore SCUT1003, SCUT2004
        return true;
    }

    public static Process Start(Company company) => Process.Start(
        new ProcessStartInfo("dotnet", [typeof(KilledHost).Assembly.Location, Argument, company.Folder, $"{company.Port}"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            Environment = { [DatabaseVariable] = company.Database },
        })!;

    public static Office OpenOffice(string folder) =>
        new(new DbContextOptionsBuilder<Office>().UseSqlite($"Data Source={Path.Combine(folder, "office.db")};Pooling=false").Options);

    /// <summary>Starts the process, and sets the company's port.</summary>
    public static async Task<Process> StartAsync(Company company)
    {
        var process = Start(company);
        company.Port = int.Parse((await process.StandardOutput.ReadLineAsync(Company.Soon))!, CultureInfo.InvariantCulture);
        return process;
    }

    /// <summary>Runs until its input ends, so it never outlives the tests.</summary>
    public static async Task RunAsync(string folder, int port)
    {
        _isRunning = true;
        await using var company = new Company(folder) { Port = port, Database = Environment.GetEnvironmentVariable(DatabaseVariable) };
        company.Configure = (rooms, services) =>
        {
            services.AddScoped(_ => OpenOffice(folder));
            rooms.OnConfirmed<Found>("report-number", NumberAsync).Project(static (Office office) => office.Findings, Office.RowsOf);
        };
        await company.StartAsync();
        Console.WriteLine(company.Port);
        await Console.In.ReadToEndAsync();
    }

    public static async Task NumberAsync(Confirmed<Found, Site> found)
    {
        var office = found.Services.GetRequiredService<Office>();
        var report = await office.Reports.SingleOrDefaultAsync(report => report.Key == found.Key)
            ?? office.Add(new Report(0, found.Key)).Entity;
        await office.SaveChangesAsync();
        await found.DispatchAsync(new Numbered(found.Action.Text, report.Id));
    }
}
