using System.Diagnostics;
using System.Reflection;
using Xunit;

namespace Scuttlegen.Tests.Shared;

/// <summary>One run of a sample, driven by lines of text as a person or a script would. Killed by its process id if the test ends first.</summary>
internal sealed class SampleProcess : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Process _process;
    private readonly List<string> _output = [];
    private readonly List<string> _errors = [];
    private readonly SemaphoreSlim _changed = new(0);

    private SampleProcess(Process process)
    {
        _process = process;
        process.OutputDataReceived += (_, line) => Add(_output, line.Data);
        process.ErrorDataReceived += (_, line) => Add(_errors, line.Data);
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    public IReadOnlyList<string> Output => Copy(_output);

    public IReadOnlyList<string> Errors => Copy(_errors);

    public static string RepositoryRoot => Path.GetFullPath(Metadata("RepositoryRoot"));

    public static SampleProcess StartCounter(params string[] arguments) => StartProject("Counter", arguments);

    public static SampleProcess StartTool(params string[] arguments) =>
        Start("dotnet", [Path.Combine(RepositoryRoot, Metadata("Tool")), .. arguments]);

    /// <summary>Runs a project as <c>dotnet run</c> does, but as it was built with the tests.</summary>
    /// <param name="project">Its folder in <c>samples</c>, such as <c>Life/Life.Terminal</c>, with the project's own name last.</param>
    /// <param name="arguments">The program's arguments.</param>
    public static SampleProcess StartProject(string project, params string[] arguments)
    {
        var folder = Path.Combine(RepositoryRoot, "samples", project);
        return Start("dotnet", [Path.Combine(folder, Metadata("Output"), $"{Path.GetFileName(project)}.dll"), .. arguments], folder);
    }

    public static SampleProcess Start(string program, params string[] arguments) => Start(program, arguments, "");

    public static SampleProcess Start(string program, string[] arguments, string folder) => new(new Process
    {
        StartInfo = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,

            // A page is served from where it was built, not published, only during development.
            Environment = { ["ASPNETCORE_ENVIRONMENT"] = "Development" },
        },
    });

    /// <summary>Waits until a web application listens.</summary>
    /// <returns>Its address, without a slash at the end.</returns>
    public async Task<string> ListensAsync()
    {
        const string Announcement = "Now listening on: ";
        await SeesAsync(Announcement);
        return Output.First(line => line.Contains(Announcement, StringComparison.Ordinal)).Split(Announcement)[1].Trim();
    }

    public async Task SayAsync(string line)
    {
        await _process.StandardInput.WriteLineAsync(line);
        await _process.StandardInput.FlushAsync(TestContext.Current.CancellationToken);
    }

    public void EndInput() => _process.StandardInput.Close();

    public void Kill() => _process.Kill();

    /// <summary>Asks the program to end, as Ctrl+C does, and waits until it has. So it can also end what it has started.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> StopAsync()
    {
        if (OperatingSystem.IsWindows()) Assert.Skip("A program can only be asked to end where there are signals.");
        using var kill = Process.Start("kill", ["-TERM", $"{_process.Id}"]);
        return await ExitAsync();
    }

    public Task SeesAsync(string text) => WaitForAsync(_output, text);

    public Task SeesErrorAsync(string text) => WaitForAsync(_errors, text);

    public async Task<int> ExitAsync()
    {
        await _process.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(Patience, TestContext.Current.CancellationToken);
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited) _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private static string Metadata(string key) =>
        typeof(SampleProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!;

    private async Task WaitForAsync(List<string> lines, string text)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Patience);
        try
        {
            while (!Copy(lines).Any(line => line.Contains(text, StringComparison.Ordinal))) await _changed.WaitAsync(timeout.Token);
        }
        catch (OperationCanceledException)
        {
            Assert.Fail($"'{text}' did not appear within {Patience}.\nOutput:\n{string.Join('\n', Output)}\nErrors:\n{string.Join('\n', Errors)}");
        }
    }

    private void Add(List<string> lines, string? line)
    {
        if (line is null) return;
        lock (lines) lines.Add(line);
        _changed.Release();
    }

    private static List<string> Copy(List<string> lines)
    {
        lock (lines) return [.. lines];
    }
}
