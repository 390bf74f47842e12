using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Scuttlegen;

/// <summary>
/// Makes the names in a folder survive a loss of power. .NET has no call for that. Windows needs none, because NTFS logs names itself.
/// A folder that may not be read cannot be flushed, and is left to the file system.
/// </summary>
internal readonly partial struct FolderNames : IDisposable
{
    private const int ReadOnly = 0;
    private const int AccessDenied = 13;

    private readonly SafeFileHandle? _folder;

    private FolderNames(SafeFileHandle folder) => _folder = folder;

    /// <summary>Opens a folder. It can be flushed even after it has been removed.</summary>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static FolderNames Open(string folder)
    {
        if (OperatingSystem.IsWindows()) return default;
        var descriptor = Open(folder, ReadOnly);
        if (descriptor >= 0) return new FolderNames(new SafeFileHandle(descriptor, ownsHandle: true));
        if (Marshal.GetLastPInvokeError() == AccessDenied) return default;
        throw new IOException($"The folder '{folder}' cannot be opened: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <exception cref="IOException">The folder cannot be opened, or the disk fails.</exception>
    public static void Flush(string folder)
    {
        using var names = Open(folder);
        names.Flush();
    }

    /// <exception cref="IOException">The disk fails.</exception>
    public void Flush()
    {
        if (_folder is not null) RandomAccess.FlushToDisk(_folder);
    }

    public void Dispose() => _folder?.Dispose();

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int Open(string path, int flags);
}
