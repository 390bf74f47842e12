using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Peers;

namespace Scuttlegen.Tool.Logs;

/// <summary>The log that a command reads. The log of a running peer is first copied into a temporary file.</summary>
internal sealed class OpenedLog : IDisposable
{
    private readonly DirectoryInfo? _folder;

    private OpenedLog(LogReader reader, DirectoryInfo? folder) => (Reader, _folder) = (reader, folder);

    public LogReader Reader { get; }

    /// <exception cref="UsageException">No log was named, or two were.</exception>
    /// <exception cref="IOException">The log cannot be read, or the peer cannot be reached.</exception>
    public static async Task<OpenedLog> OpenAsync(
        Terminal terminal, LogSettings settings, RoomKeys keys, CancellationToken cancellationToken)
    {
        if (settings.Peer is null)
        {
            return new OpenedLog(
                LogReader.Open(settings.Log ?? throw new UsageException("Name the file of the log, or a running peer with --peer.")), null);
        }

        if (settings.Log is not null) throw new UsageException("Name either the file of a log, or a running peer with --peer.");
        var peer = await settings.FindPeerAsync(cancellationToken).ConfigureAwait(false);
        return await terminal.WithProgressAsync("Fetching", report => CopyAsync(peer, settings, keys, report, cancellationToken))
            .ConfigureAwait(false);
    }

    /// <summary>Copies the log of a running peer.</summary>
    /// <exception cref="UsageException">The store was not named, or the key of the log's snapshot was not.</exception>
    /// <exception cref="IOException">The peer cannot be reached.</exception>
    public static async Task<OpenedLog> CopyAsync(
        RunningPeer peer, StoreSettings settings, RoomKeys keys, Action<double> report, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-");
        try
        {
            var path = Path.Combine(folder.FullName, "copy.db");
            await PeerSession.FetchAsync(peer, settings, keys, path, report, cancellationToken).ConfigureAwait(false);
            RequireKeyOfSnapshot(path, keys);
            var reader = LogReader.Open(path);
            if (OperatingSystem.IsWindows()) return new OpenedLog(reader, folder);

            // An open file needs no name. So the copy is gone with the process, also if that is killed.
            folder.Delete(recursive: true);
            return new OpenedLog(reader, null);
        }
        catch
        {
            folder.Delete(recursive: true);
            throw;
        }
    }

    public void Dispose()
    {
        Reader.Dispose();
        _folder?.Delete(recursive: true);
    }

    /// <summary>A peer gives the updates after a cut only to peers that have read its snapshot. So the copy would lack them.</summary>
    private static void RequireKeyOfSnapshot(string path, RoomKeys keys)
    {
        using var copy = LogReader.Open(path);
        if (copy.ReadCutRecord()?.Key is not { } key || keys.Holds(key)) return;
        throw new UsageException(
            $"The log of the peer begins with a snapshot that is encrypted with the room key {key}. "
            + "To get the updates after it, name the file of that key with --room-key.");
    }
}
