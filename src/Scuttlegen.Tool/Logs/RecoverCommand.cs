using System.ComponentModel;
using Scuttlegen.Sqlite;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Makes a damaged log usable.</summary>
internal sealed class RecoverCommand : ToolCommand<RecoverCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (!File.Exists(settings.Log) && !File.Exists(settings.Log + "-recovering"))
            throw new IOException($"There is no log '{settings.Log}'.");
        var store = settings.Store is null ? ReadStore(settings.Log) : settings.RequireStoreId();
        var report = await terminal
            .WithProgressAsync("Recovering", _ => SqliteFeedStorage.RecoverAsync(settings.Log, store, cancellationToken))
            .ConfigureAwait(false);
        if (settings.Json)
        {
            terminal.WriteJson(new
            {
                report.FoundNoLoss,
                report.Path,
                Backup = report.BackupPath,
                Self = report.Self.ToString(),
                report.UnreadableBatches,
                report.UnreadableProofs,
                report.UnreadableValues,
                report.MissingPages,
                report.IsCutLost,
                Feeds = report.Feeds.Select(
                    static feed => new { Source = feed.Source.ToString(), feed.Kept, feed.Waiting, feed.Dropped, feed.Problem }),
            });
        }
        else
        {
            foreach (var line in report.ToString().TrimEnd().Split('\n')) terminal.WriteLine(line);
            terminal.WriteLine(
                report.FoundNoLoss ? "Nothing is known to be lost." : "Other peers give back what they hold, when the store is opened.");
        }

        return report.FoundNoLoss ? ExitCode.Success : ExitCode.Finding;
    }

    /// <summary>Reads in the log which store it holds.</summary>
    /// <exception cref="UsageException">That part is damaged, too.</exception>
    private static StoreId ReadStore(string path)
    {
        try
        {
            using var file = LogFile.OpenToRead(LogPath.Resolve(Path.GetFullPath(path)));
            return file.Store;
        }
        catch (FeedStorageException damaged) when (damaged.Error is FeedStorageError.Damaged or FeedStorageError.NotALog)
        {
            throw new UsageException(
                "The log is damaged where it says which store it holds. "
                    + "Name the store, as in --store BoardStore, and its room and genesis if it has them.",
                damaged);
        }
    }

    internal sealed class Settings : StoreIdSettings
    {
        [CommandOption("--unsigned")]
        [Description("The peers of the store sign nothing (AllowUnsigned).")]
        public bool Unsigned { get; init; }

        [CommandOption("--max-clock-lead <NUMBER>")]
        [Description("The MaxClockLead of the store's peers, if the application has raised it.")]
        public ulong? MaxClockLead { get; init; }

        [CommandArgument(0, "<LOG>")]
        [Description("The file of the log. No store may have it open.")]
        public string Log { get; init; } = "";

        [CommandOption("--json")]
        [Description("Prints JSON.")]
        public bool Json { get; init; }
    }
}
