using System.ComponentModel;
using System.Globalization;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Files;

/// <summary>Which attachments a command reads.</summary>
internal sealed class FilesSettings : CommandSettings
{
    [CommandArgument(0, "<FOLDER>")]
    [Description("The folder that the host names in UseAttachmentFolder. The host may be running.")]
    public string Folder { get; init; } = "";

    [CommandOption("--json")]
    [Description("Prints JSON.")]
    public bool Json { get; init; }
}

/// <summary>Lists the attachments of a host, by the names and sizes of their pieces.</summary>
internal sealed class ListFilesCommand : ToolCommand<FilesSettings>
{
    protected override Task<int> RunAsync(Terminal terminal, FilesSettings settings, CancellationToken cancellationToken) =>
        Task.FromResult(FilesReport.Write(terminal, settings.Json, new AttachmentFolder(settings.Folder, cancellationToken)));
}

/// <summary>Lists the attachments of a host, and checks all their bytes.</summary>
internal sealed class VerifyFilesCommand : ToolCommand<FilesSettings>
{
    protected override async Task<int> RunAsync(Terminal terminal, FilesSettings settings, CancellationToken cancellationToken)
    {
        var folder = new AttachmentFolder(settings.Folder, cancellationToken);
        await terminal.WithProgressAsync("Checking", async report =>
        {
            foreach (var (index, file) in folder.Files.Index())
            {
                await file.VerifyAsync(cancellationToken).ConfigureAwait(false);
                report((index + 1.0) / folder.Files.Count);
            }
        }).ConfigureAwait(false);
        return FilesReport.Write(terminal, settings.Json, folder);
    }
}

/// <summary>What both commands print.</summary>
internal static class FilesReport
{
    /// <returns>An <see cref="ExitCode"/>. An incomplete file is no finding, because its upload may be under way.</returns>
    public static int Write(Terminal terminal, bool isJson, AttachmentFolder folder)
    {
        if (isJson)
        {
            terminal.WriteJson(new
            {
                Files = folder.Files.Select(static file => new
                {
                    file.Room,
                    Reference = file.Reference.ToString(),
                    file.Reference.Length,
                    file.State,
                    file.MissingPieces,
                    file.DamagedPieces,
                }),
                folder.Foreign,
            });
        }
        else
        {
            if (folder.Files.Count > 0) terminal.WriteTable(["Room", "Reference", "#Bytes", ""], folder.Files.Select(ToRow));
            foreach (var path in folder.Foreign) terminal.WriteLine($"Foreign: {path}");
            var counts = folder.Files.CountBy(static file => file.State).Select(static state => $"{state.Value} {state.Key}");
            terminal.WriteLine($"Attachments: {string.Join(", ", counts.DefaultIfEmpty("none"))}.");
        }

        return folder.Files.Exists(static file => file.DamagedPieces.Count > 0) ? ExitCode.Finding : ExitCode.Success;
    }

    private static string[] ToRow(StoredFile file) =>
    [
        file.Room,
        file.Reference.ToString(),
        file.Reference.Length.ToString("N0", CultureInfo.InvariantCulture),
        file.State + (file.DamagedPieces.Count > 0 ? $": piece {string.Join(", ", file.DamagedPieces)}"
            : file.MissingPieces > 0 ? $": {file.Count - file.MissingPieces} of {file.Count} pieces"
            : ""),
    ];
}
