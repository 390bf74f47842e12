namespace Scuttlegen.Ed25519;

/// <summary>Reads a text file that holds one key or one invitation.</summary>
internal static class SmallFile
{
    private const int MaxLength = 64 * 1024;

    // On Windows, the process that has just renamed the file may still hold it with the right to delete it.
    public static FileStream Open(string path) => new(path, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete, 0);

    /// <returns>The text, in a buffer that the caller may wipe.</returns>
    /// <exception cref="InvalidDataException">The file is too long.</exception>
    public static Span<char> Read(FileStream file)
    {
        using var reader = new StreamReader(file);
        var text = new char[MaxLength + 1];
        var length = reader.ReadBlock(text);
        return length <= MaxLength ? text.AsSpan(0, length) : throw new InvalidDataException($"It has over {MaxLength} characters.");
    }
}
