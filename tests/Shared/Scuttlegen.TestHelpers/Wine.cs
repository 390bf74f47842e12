using System.Runtime.InteropServices;

namespace Scuttlegen.Tests;

/// <summary>The faults of Wine 8 for which tests are skipped. On Windows itself, these tests run.</summary>
internal static class Wine
{
    public const string NoEllipticKeys = "its ncrypt.dll creates no keys on elliptic curves";

    public static bool IsRunning { get; } =
        OperatingSystem.IsWindows() && NativeLibrary.TryGetExport(NativeLibrary.Load("ntdll.dll"), "wine_get_version", out _);

    public static void Skip(string fault) => Assert.SkipWhen(IsRunning, $"Skipped under Wine: {fault}.");
}
