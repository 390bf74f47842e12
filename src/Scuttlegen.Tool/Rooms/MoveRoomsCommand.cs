using System.ComponentModel;
using System.Globalization;
using Scuttlegen.Rooms;
using Scuttlegen.Sqlite;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool;

/// <summary>Which rooms move, and where to.</summary>
internal sealed class MoveRoomsSettings : CommandSettings
{
    [CommandArgument(0, "<FOLDER>")]
    [Description("The folder that the host names in UseSqliteFolder. Stop the host first.")]
    public string Folder { get; init; } = "";

    [CommandArgument(1, "<DATABASE>")]
    [Description("The connection string of UsePostgres. The password may be in the variable PGPASSWORD.")]
    public string Database { get; init; } = "";

    [CommandOption("--schema <NAME>")]
    [Description("The schema of UsePostgres. Default: scuttlegen.")]
    public string Schema { get; init; } = "scuttlegen";
}

/// <summary>Moves the rooms of a host from a folder to PostgreSQL.</summary>
internal sealed class MoveRoomsCommand : ToolCommand<MoveRoomsSettings>
{
    protected override async Task<int> RunAsync(Terminal terminal, MoveRoomsSettings settings, CancellationToken cancellationToken)
    {
        var (database, moved) = (new PostgresSettings(settings.Database, settings.Schema), (Rooms: 0, Batches: 0L));
        await terminal.WithProgressAsync("Moving", async report =>
            moved = await new FolderMove(settings.Folder, FindStore, report, cancellationToken).RunAsync(database).ConfigureAwait(false))
            .ConfigureAwait(false);
        terminal.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Moved rooms: {moved.Rooms:N0}, with {moved.Batches:N0} batches."));
        return ExitCode.Success;
    }

    private static StoreId FindStore(string path)
    {
        using var log = LogReader.Open(path);
        return log.Store;
    }
}
