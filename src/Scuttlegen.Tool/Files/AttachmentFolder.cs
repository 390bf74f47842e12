using System.Globalization;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms;

namespace Scuttlegen.Tool.Files;

/// <summary>What the folder of a host holds, as <c>room/reference/piece</c>. The host may add and delete pieces while it is read.</summary>
internal sealed class AttachmentFolder
{
    // The host writes each piece here first.
    private const string Unfinished = "_unfinished";

    private readonly DirectoryInfo _root;

    /// <summary>Reads the names and sizes.</summary>
    /// <exception cref="UsageException">There is no such folder, or it holds only other files.</exception>
    public AttachmentFolder(string path, CancellationToken cancellationToken)
    {
        _root = Directory.Exists(path) ? new DirectoryInfo(path) : throw new UsageException($"There is no folder '{path}'.");
        foreach (var entry in EntriesOf(_root))
        {
            if (entry is DirectoryInfo room && RoomMessage.IsName(room.Name)) AddRoom(room, cancellationToken);
            else if (entry is not DirectoryInfo { Name: Unfinished }) AddForeign(entry);
        }

        if (Files is [] && Foreign is [var other, ..])
            throw new UsageException($"'{path}' holds no attachments, but '{other}'. Name the folder of UseAttachmentFolder.");
    }

    /// <summary>The attachments, by room and reference.</summary>
    public List<StoredFile> Files { get; } = [];

    /// <summary>The relative paths of files and folders that no host has written. Such folders are not entered.</summary>
    public List<string> Foreign { get; } = [];

    private static IEnumerable<FileSystemInfo> EntriesOf(DirectoryInfo folder)
    {
        try
        {
            return folder.GetFileSystemInfos().OrderBy(static entry => entry.Name, StringComparer.Ordinal);
        }
        catch (DirectoryNotFoundException)
        {
            // The host has just deleted it.
            return [];
        }
    }

    // A host finds only the names that it writes: no capital letters, and no leading zeros.
    private static bool IsNameOf<T>(string name, out T value)
        where T : struct, IParsable<T> => T.TryParse(name, CultureInfo.InvariantCulture, out value) && value.ToString() == name;

    private void AddRoom(DirectoryInfo room, CancellationToken cancellationToken)
    {
        foreach (var entry in EntriesOf(room))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (entry is DirectoryInfo folder && IsNameOf(folder.Name, out Attachment reference)) AddFile(room.Name, reference, folder);
            else AddForeign(entry);
        }
    }

    private void AddFile(string room, Attachment reference, DirectoryInfo folder)
    {
        var file = new StoredFile(room, reference, folder.FullName);
        foreach (var entry in EntriesOf(folder))
        {
            // Exists keeps what it has found, so Length cannot fail after it.
            if (entry is not FileInfo found || !IsNameOf(found.Name, out int piece) || piece < 0 || piece >= file.Count) AddForeign(entry);
            else if (found.Exists) file.Add(piece, found.Length);
        }

        Files.Add(file);
    }

    private void AddForeign(FileSystemInfo entry) => Foreign.Add(Path.GetRelativePath(_root.FullName, entry.FullName));
}
