namespace Scuttlegen;

/// <summary>Explains what to do if the native library libsodium cannot be loaded.</summary>
internal static class Libsodium
{
    private static string Advice =>
        OperatingSystem.IsWindows() ? "On Windows it needs VCRUNTIME140.dll: install the Microsoft Visual C++ Redistributable."
        : OperatingSystem.IsIOS() && !OperatingSystem.IsMacCatalyst()
            ? "Its package has no build for the iOS Simulator: run the application on a device or with Mac Catalyst."
        : "Check that the package libsodium has a build for this system, and that the application was published with it.";

    /// <summary>Gets an algorithm. The first one loads the library.</summary>
    /// <exception cref="PlatformNotSupportedException">The library cannot be loaded.</exception>
    public static T Load<T>(Func<T> algorithm)
    {
        try
        {
            return algorithm();
        }
        catch (PlatformNotSupportedException missing)
        {
            throw new PlatformNotSupportedException(
                $"The library libsodium, which signs and encrypts, cannot be loaded. {Advice}", missing);
        }
    }
}
