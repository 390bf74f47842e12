using System.ComponentModel;
using Scuttlegen.Tool.Values;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Prints the updates of a log in their order.</summary>
internal sealed class ShowCommand : ToolCommand<ShowCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (settings.Limit < 0) throw new UsageException($"--limit takes a number from 0 on, not {settings.Limit}.");
        using var printer = new UpdatePrinter(WireContract.Read(settings.Contracts));
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        using var log = await OpenedLog.OpenAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false);
        var ordered = new OrderedLog(log.Reader, keys, passesDamagedCut: true);
        foreach (var update in ordered.Read().Where(settings.Selects).Take(settings.Limit ?? int.MaxValue))
        {
            cancellationToken.ThrowIfCancellationRequested();
            terminal.WriteLine(printer.Print(update, settings.Json));
        }

        LogNotes.OnSnapshot(terminal, ordered);
        LogNotes.OnKeys(terminal, ordered, keys);
        return ExitCode.Success;
    }

    internal sealed class Settings : UpdateSettings
    {
        [CommandOption("-n|--limit <COUNT>")]
        [Description("Stops after so many updates.")]
        public int? Limit { get; init; }
    }
}
