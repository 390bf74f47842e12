namespace Scuttlegen.Rooms;

/// <summary>The failure of a host that has no space for another open room. Callers get a plain <see cref="IOException"/>.</summary>
internal static class FullHost
{
    // ERROR_TOO_MANY_OPEN_FILES, with the bit that marks a code as the application's own. It reaches other instances with the exception.
    private const int Code = unchecked((int)0xA007_0004);

    // Instances of 0.3.0 and 0.4.0 send no code, and look for these words.
    private const string Sentence = "open rooms are in use. Try again, or raise the host's limit.";

    public static IOException Create(int rooms) => new($"All {rooms} {Sentence}", Code);

    public static bool IsCauseOf(Exception failure) =>
        failure.HResult == Code || failure.Message.EndsWith(Sentence, StringComparison.Ordinal);
}
