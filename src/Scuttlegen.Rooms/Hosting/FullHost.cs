namespace Scuttlegen.Rooms;

/// <summary>The failure of a host that has no space for another open room. Callers get a plain <see cref="IOException"/>.</summary>
internal static class FullHost
{
    // ERROR_TOO_MANY_OPEN_FILES, with the bit that marks a code as the application's own. It reaches other instances with the exception.
    private const int Code = unchecked((int)0xA007_0004);

    public static IOException Create(int rooms) => new($"All {rooms} open rooms are in use. Try again, or raise the host's limit.", Code);

    public static bool IsCauseOf(Exception failure) => failure.HResult == Code;
}
