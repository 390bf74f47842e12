namespace Scuttlegen.Ed25519;

/// <summary>Creates a file whole or not at all, and never replaces one. Of two processes that create it at once, one succeeds.</summary>
internal static class NewFile
{
    /// <summary>Writes a temporary file in the same folder, and then gives it its name.</summary>
    /// <param name="path">The file's full path. Missing folders are created, for their owner alone.</param>
    /// <param name="content">All bytes of the file.</param>
    /// <param name="mode">Its rights on Unix; <see langword="null"/> for the default of the process.</param>
    /// <returns><see langword="false"/> if a file of that name exists.</returns>
    public static bool TryCreate(string path, ReadOnlySpan<byte> content, UnixFileMode? mode = null)
    {
        var folders = DurableFolders.Create(Path.GetDirectoryName(path)!);
        var temporary = $"{path}.{Guid.NewGuid():n}";
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, BufferSize = 0 };
            if (!OperatingSystem.IsWindows()) options.UnixCreateMode = mode;
            using (var file = new FileStream(temporary, options))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }

            // On Unix, File.Move checks the name and renames in two steps. So it could replace a file that was created in between.
            if (OperatingSystem.IsWindows() || !TryLink(temporary, path)) File.Move(temporary, path, overwrite: false);
            folders.Flush();
            return true;
        }
        catch (IOException) when (File.Exists(path))
        {
            return false;
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <returns><see langword="false"/> if the name is taken, or the file system has no hard links.</returns>
    private static bool TryLink(string file, string name)
    {
        try
        {
            File.CreateHardLink(name, file);
            return true;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
