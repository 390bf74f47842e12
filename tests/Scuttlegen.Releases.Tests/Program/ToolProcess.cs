using System.Diagnostics;

namespace ReleaseProgram;

/// <summary>Runs a command of the tool, and returns its exit code.</summary>
/// <param name="arguments">The command line without the program.</param>
/// <param name="print">Gets the standard output, in pieces.</param>
/// <param name="stop">Stops the command, as Ctrl+C does.</param>
public delegate Task<int> RunTool(string[] arguments, Action<string> print, CancellationToken stop);

/// <summary>The installed tool of a release.</summary>
public static class ToolProcess
{
    public static RunTool At(string program) => async (arguments, print, stop) =>
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        await using var signal = stop.Register(() =>
        {
            using var kill = Process.Start("sh", ["-c", $"kill -TERM {process.Id}"]);
            kill.WaitForExit();
        });
        while (await process.StandardOutput.ReadLineAsync(CancellationToken.None) is { } line) print(line + "\n");
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode;
    };
}
