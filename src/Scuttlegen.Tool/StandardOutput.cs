using System.Runtime.InteropServices;
using System.Text;

namespace Scuttlegen.Tool;

/// <summary>The standard output of this process.</summary>
internal static partial class StandardOutput
{
    private const int Descriptor = 1;
    private const int Interrupted = 4;
    private const short ErrorOrHangUp = 0x8 | 0x10;

    /// <summary>Files and pipes get UTF-8. The encoding of the locale would replace the characters that it lacks.</summary>
    public static TextWriter Open() => Console.IsOutputRedirected
        ? new StreamWriter(Console.OpenStandardOutput(), new UTF8Encoding(false), bufferSize: 32 * 1024) { AutoFlush = true }
        : Console.Out;

    /// <summary>
    /// Calls <paramref name="closed"/> when the program that reads the output has ended. Writing does not tell: .NET ignores a broken pipe.
    /// On Windows it is never called.
    /// </summary>
    public static void Watch(Action closed)
    {
        if (OperatingSystem.IsWindows()) return;
        new Thread(() =>
        {
            if (WaitUntilClosed()) closed();
        })
        { IsBackground = true }.Start();
    }

    /// <returns><see langword="false"/> if the output is of a kind that cannot be watched.</returns>
    private static bool WaitUntilClosed()
    {
        var request = new PollRequest { Descriptor = Descriptor, Events = ErrorOrHangUp };
        while (Poll(ref request, 1, Timeout.Infinite) < 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted) return false;
        }

        return (request.Happened & ErrorOrHangUp) != 0;
    }

    [LibraryImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static partial int Poll(ref PollRequest request, nuint count, int timeout);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollRequest
    {
        public int Descriptor;
        public short Events;
        public short Happened;
    }
}
