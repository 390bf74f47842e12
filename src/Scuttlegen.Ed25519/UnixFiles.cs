using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace Scuttlegen.Ed25519;

/// <summary>What POSIX promises of files and .NET has no method for.</summary>
[UnsupportedOSPlatform("windows")]
internal static partial class UnixFiles
{
    private const int ReadOnly = 0;

    /// <summary>
    /// Forces the names in a folder to the disk. A folder that may not be read cannot be flushed, and is left to the file system.
    /// </summary>
    public static void FlushFolder(string folder)
    {
        using var handle = new SafeFileHandle(Open(folder, ReadOnly), ownsHandle: true);
        if (!handle.IsInvalid) RandomAccess.FlushToDisk(handle);
    }

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);
}
