using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps each piece of an attachment in a file, <c>room/reference/piece</c>. It takes only the keys of <see cref="HostFiles"/>, and their
/// prefixes up to the last slash. A piece is written under another name first, so a crash leaves all of it or nothing.
/// </summary>
internal sealed class FolderStorage : IKeyValueStorage
{
    private readonly string _root, _unfinished;

    // A folder is not removed while a piece is moved into it, or while it is listed and opened.
    private readonly Lock _folders = new();

    /// <exception cref="IOException">The folder cannot be created.</exception>
    public FolderStorage(string root)
    {
        PrivateFiles.CreateFolder(root);

        // No room has this name.
        (_root, _unfinished) = (root, Directory.CreateDirectory(Path.Combine(root, "_unfinished")).FullName);
        foreach (var left in Directory.EnumerateFiles(_unfinished)) File.Delete(left);
    }

    public async ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        var buffer = new byte[IKeyValueStorage.MaxValueBytes];
        return await CopyValueAsync(key, buffer, cancellationToken).ConfigureAwait(false) is not { } length ? null
            : length <= buffer.Length ? buffer[..length]
            : throw new IOException($"The file '{Path.Combine(_root, key)}' is longer than any value.");
    }

    public async ValueTask<int?> CopyValueAsync(string key, Memory<byte> destination, CancellationToken cancellationToken = default)
    {
        try
        {
            if (OperatingSystem.IsWindows()) return await Task.Run(CopyLocked, cancellationToken).ConfigureAwait(false);
            using var file = OpenPiece();
            var length = (int)Math.Min(file.Length, int.MaxValue);
            if (length <= destination.Length) await file.ReadExactlyAsync(destination[..length], cancellationToken).ConfigureAwait(false);
            return length;
        }
        catch (IOException missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }

        FileStream OpenPiece() => new(Path.Combine(_root, key), FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);

        // Windows neither replaces nor deletes a file that is being read.
        int CopyLocked()
        {
            lock (_folders)
            {
                using var file = OpenPiece();
                var length = (int)Math.Min(file.Length, int.MaxValue);
                if (length <= destination.Length) file.ReadExactly(destination.Span[..length]);
                return length;
            }
        }
    }

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
        new(Task.Run(() => Write(Path.Combine(_root, key), value.Span), cancellationToken));

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        new(Task.Run(() => Delete(Path.Combine(_root, key)), cancellationToken));

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        var folder = Path.Combine(_root, prefix);
        string[] files;
        FolderNames opened;
        lock (_folders)
        {
            files = Directory.Exists(folder) ? Directory.GetFiles(folder) : [];
            opened = files.Length > 0 ? FolderNames.Open(folder) : default;
        }

        // A piece that was just moved here may not be durable yet.
        using (opened) opened.Flush();
        return new([.. files.Select(file => prefix + Path.GetFileName(file)).Order(StringComparer.Ordinal)]);
    }

    private void Write(string path, ReadOnlySpan<byte> bytes)
    {
        var (unfinished, folder) = (Path.Combine(_unfinished, Guid.NewGuid().ToString("n")), Path.GetDirectoryName(path)!);
        try
        {
            using (var file = PrivateFiles.Open(unfinished, FileMode.CreateNew, FileAccess.Write, FileShare.Read))
            {
                file.Write(bytes);
                file.Flush(flushToDisk: true);
            }

            FolderNames opened;
            lock (_folders)
            {
                if (!Directory.Exists(folder)) CreateFolder(folder);
                File.Move(unfinished, path, overwrite: true);
                opened = FolderNames.Open(folder);
            }

            using (opened) opened.Flush();
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    private void CreateFolder(string folder)
    {
        FolderNames.Flush(Directory.CreateDirectory(folder).Parent!.FullName);
        FolderNames.Flush(_root);
    }

    private void Delete(string path)
    {
        var folder = new DirectoryInfo(Path.GetDirectoryName(path)!);
        lock (_folders)
        {
            if (!folder.Exists) return;
            File.Delete(path);
            var isEmpty = !folder.EnumerateFileSystemInfos().Any();
            if (isEmpty) folder.Delete();
            FolderNames.Flush(isEmpty ? folder.Parent!.FullName : folder.FullName);
        }
    }
}
