using System.Runtime.InteropServices;

namespace Scuttlegen.Tool;

/// <summary>Runs the command line in this process, until it ends or a signal stops it.</summary>
internal static class Program
{
    private static async Task<int> Main(string[] arguments)
    {
        using var stop = new CancellationTokenSource();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
        var terminal = new Terminal(StandardOutput.Open(), Console.Error) { WatchOutput = StandardOutput.Watch };
        try
        {
            return await ToolApplication.RunAsync(arguments, terminal, stop.Token).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // Not even the error could be written: the terminal is gone.
            return ExitCode.Failure;
        }

        // The first signal asks the command to stop. The second one ends the process, in case the command does not. But a terminal that
        // is closed often sends SIGHUP twice.
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = !stop.IsCancellationRequested || signal.Signal == PosixSignal.SIGHUP;
            stop.Cancel();
        }
    }
}
