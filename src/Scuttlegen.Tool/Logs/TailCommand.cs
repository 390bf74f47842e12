using System.ComponentModel;
using Scuttlegen.Tool.Values;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Prints the last updates of a log, and those that a running peer gets from then on.</summary>
internal sealed class TailCommand : ToolCommand<TailCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (settings.Follow && settings.Peer is null)
            throw new UsageException(
                "--follow needs a running peer, because nothing is added to a closed log: add --peer ADDRESS --store NAME.");
        if (settings.Lines < 0) throw new UsageException($"--lines takes a number from 0 on, not {settings.Lines}.");
        using var printer = new UpdatePrinter(WireContract.Read(settings.Contracts));
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        var outputEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using (var log = await OpenedLog.OpenAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false))
        {
            var ordered = new OrderedLog(log.Reader, keys);
            var last = ordered.ReadLast(settings.Lines, settings.Selects).ToList();
            last.ForEach(Print);
            if (last.Count < settings.Lines) LogNotes.OnSnapshot(terminal, ordered);
            LogNotes.OnKeys(terminal, ordered, keys);
            terminal.Flush();
            if (!settings.Follow) return ExitCode.Success;
            terminal.WatchOutput(() => outputEnded.TrySetResult());
            await PeerFollower.FollowAsync(terminal, settings, keys, log.Reader, PrintNow, outputEnded.Task, cancellationToken)
                .ConfigureAwait(false);
        }

        return ExitCode.Success;

        void Print(LoggedUpdate update)
        {
            if (settings.Selects(update)) terminal.WriteLine(printer.Print(update, settings.Json));
        }

        void PrintNow(LoggedUpdate update)
        {
            try
            {
                Print(update);
                terminal.Flush();
            }
            catch (IOException failure)
            {
                outputEnded.TrySetException(failure);
            }
        }
    }

    internal sealed class Settings : UpdateSettings
    {
        [CommandOption("-n|--lines <COUNT>")]
        [Description("How many updates to print. Default: 10.")]
        [DefaultValue(10)]
        public int Lines { get; init; } = 10;

        [CommandOption("-f|--follow")]
        [Description(
            "Goes on with the updates that a running peer gets, until Ctrl+C. Late updates come when they arrive, and not at their "
            + "place in the order.")]
        public bool Follow { get; init; }
    }
}
