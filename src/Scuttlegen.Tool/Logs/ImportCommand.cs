using System.ComponentModel;
using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Keys;
using Scuttlegen.Tool.Values;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// Writes the actions in JSON Lines as new updates. Only their authors could sign them in their names, so the updates are those of the peer
/// that imports them.
/// </summary>
internal sealed class ImportCommand : ToolCommand<ImportCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (settings.Log is null == settings.Peer is null)
            throw new UsageException("Name either the log to write to, or a running peer with --peer.");
        if (settings.Key is null && !settings.Unsigned)
            throw new UsageException(
                "Name the key that signs the updates, as in --key alice.key. If the peers of the store sign nothing, add --unsigned.");
        if (settings.Key is { } file) KeyFile.Read(file);
        if (settings.Skip < 0) throw new UsageException($"--skip takes a number from 0 on, not {settings.Skip}.");
        settings.RequireStore();
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);

        // The whole input is checked before anything is written, so a wrong line leaves the log as it is.
        var lines = new ActionLines(WireContract.Read(settings.Contracts));
        Import? import = null;
        List<(string Kind, byte[] Payload)> actions;
        try
        {
            actions = await terminal.WithProgressAsync("Checking", report => lines.Read(settings.Input, report, cancellationToken))
                .ConfigureAwait(false);
            if (settings.Skip > actions.Count)
                throw new UsageException($"--skip is {settings.Skip}, but the input has only {actions.Count} actions.");
            actions.RemoveRange(0, settings.Skip);
            await RequireRoomKeyAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false);
            using var key = settings.Unsigned ? null : new FileKeyStore(settings.Key!).LoadOrCreate();
            import = new Import(terminal, settings, keys, key, actions);
            await (settings.Log is { } log ? import.IntoFileAsync(log, cancellationToken) : import.IntoPeerAsync(cancellationToken))
                .ConfigureAwait(false);
        }
        catch (Exception early) when (import is not { HasWritten: true } && early is (OperationCanceledException or IOException))
        {
            terminal.WriteNote("Nothing was imported.");
            throw;
        }

        if (settings.Json) terminal.WriteJson(new { Imported = actions.Count });
        else terminal.WriteLine($"Imported {actions.Count} actions.");
        return ExitCode.Success;
    }

    /// <summary>
    /// Checks that one of the keys is that of the room, if the log holds anything encrypted. Without a key, the new updates would be
    /// readable for everybody. With the key of another room, no member could read them.
    /// </summary>
    /// <exception cref="UsageException">None of the keys is used in the log.</exception>
    private static async Task RequireRoomKeyAsync(Terminal terminal, Settings settings, RoomKeys keys, CancellationToken cancellationToken)
    {
        if (settings.Log is { } path && new FileInfo(LogPath.Resolve(Path.GetFullPath(path))) is not { Exists: true, Length: > 0 }) return;
        using var log = await OpenedLog.OpenAsync(terminal, settings, keys, cancellationToken).ConfigureAwait(false);
        var ordered = new OrderedLog(log.Reader, keys);
        var used = ordered.Keys.ToHashSet();
        if (ordered.Cut?.Key is { } ofSnapshot) used.Add(ofSnapshot);
        if (used.Count == 0 || used.Any(keys.Holds)) return;
        throw new UsageException(
            $"The log is encrypted with the room key {string.Join(" and ", used)}. "
            + (settings.RoomKeyFiles.Length == 0
                ? "Name the file of the room's key with --room-key, so that the new updates are encrypted, too."
                : "--room-key names another key. Name the file of this room's key.")
            + " Nothing was imported.");
    }

    internal sealed class Settings : LogSettings
    {
        [CommandOption("-i|--input <FILE>", isRequired: true)]
        [Description("The file or pipe with JSON Lines, as 'log export' writes them. Only 'kind' and 'action' are needed.")]
        public string Input { get; init; } = "";

        [CommandOption("--contract <FILE>")]
        [Description("The application's WireContract.Shipped.txt. Can be repeated.")]
        public string[] Contracts { get; init; } = [];

        [CommandOption("--key <FILE>")]
        [Description("The key of the peer that writes the updates: for a log, that of its peer.")]
        public string? Key { get; init; }

        [CommandOption("--skip <COUNT>")]
        [Description("Leaves out the first actions, to go on with an import through --peer that has ended early.")]
        public int Skip { get; init; }
    }
}
