using System.Globalization;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tool.Logs;

/// <summary>Checks everything that a log holds.</summary>
internal sealed class VerifyCommand : ToolCommand<LogSettings>
{
    private const string Damaged = "The log is damaged. 'scuttlegen log recover' keeps what is intact.";
    private const string DamagedIndex =
        "No update is lost. The store rebuilds the index when it notices the damage; 'scuttlegen log recover' does so now.";

    private const string Incomplete = "The log is incomplete. Open the store, and connect it to a peer that has the snapshot.";

    protected override async Task<int> RunAsync(Terminal terminal, LogSettings settings, CancellationToken cancellationToken)
    {
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        try
        {
            using var log = await OpenedLog.OpenAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false);
            using var check = new LogCheck(log.Reader);
            var isIntact = await terminal.WithProgressAsync("Checking", report => check.Run(report, cancellationToken))
                .ConfigureAwait(false);
            if (check.LacksCut) check.Problems.Add("The snapshot with which the log began is lost.");
            if (check.IndexDamage is { } damage) check.Problems.Add($"An index is damaged: {damage}.");
            var finding = check switch
            {
                _ when !isIntact => Damaged,
                { LacksCut: true } => Incomplete,
                { IndexDamage: not null } => DamagedIndex,
                _ => null,
            };
            return Report(terminal, settings.Json, log.Reader.Store, finding, check.Problems, check.Feeds);
        }
        catch (FeedStorageException damaged) when (damaged.Error == FeedStorageError.Damaged)
        {
            // The damage is so early in the file that the log cannot be opened.
            return Report(terminal, settings.Json, store: null, Damaged, [damaged.Message], []);
        }
    }

    private static int Report(
        Terminal terminal, bool isJson, StoreId? store, string? finding, List<string> problems, IReadOnlyCollection<CheckedFeed> feeds)
    {
        if (isJson)
        {
            terminal.WriteJson(new
            {
                Store = store?.ToString(),
                IsIntact = finding is null,
                Problems = problems,
                Feeds = feeds.Select(
                    static feed => new { Source = feed.Source.ToString(), feed.Updates, feed.Waiting, feed.HasForked, feed.Problem }),
            });
        }
        else
        {
            if (feeds.Count > 0) terminal.WriteTable(["Source", "#Updates", ""], feeds.Select(ToRow));
            foreach (var problem in problems) terminal.WriteLine(problem);
            terminal.WriteLine(finding ?? "The log is intact.");
        }

        return finding is null ? ExitCode.Success : ExitCode.Finding;
    }

    private static string[] ToRow(CheckedFeed feed) =>
    [
        feed.Source.ToString(),
        feed.Updates.ToString("N0", CultureInfo.InvariantCulture),
        feed.Problem
            ?? (feed.HasForked ? "forked, and ends there" : feed.Waiting > 0 ? $"{feed.Waiting} more wait for missing updates" : ""),
    ];
}
