using System.ComponentModel;
using Scuttlegen.Tool.Values;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Writes the updates of a log as JSON Lines, in their order.</summary>
internal sealed class ExportCommand : ToolCommand<ExportCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        using var printer = new UpdatePrinter(WireContract.Read(settings.Contracts));

        // The summary of an export into a file goes to the output. It must not be mixed with the updates.
        var file = settings.Output is null or "/dev/stdout" ? null : ExportFile.Choose(settings.Output);
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        using var log = await OpenedLog.OpenAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false);
        var ordered = new OrderedLog(log.Reader, keys, passesDamagedCut: true);
        if (file is null)
        {
            foreach (var line in ReadLines(static _ => { })) terminal.WriteLine(line);
        }
        else
        {
            var count = await terminal.WithProgressAsync("Exporting", report => file.Write(ReadLines(report))).ConfigureAwait(false);
            if (settings.Json) terminal.WriteJson(new { Exported = count, ordered.Missing, File = settings.Output });
            else terminal.WriteLine($"Exported {count} updates to {settings.Output}.");
        }

        LogNotes.OnSnapshot(terminal, ordered);
        LogNotes.OnKeys(terminal, ordered, keys);
        return ExitCode.Success;

        IEnumerable<string> ReadLines(Action<double> report)
        {
            var read = 0L;
            foreach (var update in ordered.Read())
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (++read % 4096 == 0) report((double)read / ordered.Count);
                if (settings.Selects(update)) yield return printer.ToJson(update);
            }
        }
    }

    internal sealed class Settings : UpdateSettings
    {
        [CommandOption("-o|--output <FILE>")]
        [Description("The file to write. It replaces only an earlier export. Default: the terminal.")]
        public string? Output { get; init; }
    }
}
