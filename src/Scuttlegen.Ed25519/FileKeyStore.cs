using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Scuttlegen.Ed25519;

/// <summary>
/// Keeps a key in a file that only its owner can read. Created whole or not at all: of two processes that create it at once, both use the
/// same key. On Unix the file has the mode 600. It may gain rights for its group, as in a Kubernetes pod with <c>fsGroup</c>, but is
/// refused if all users have any. On Windows it has the rights of its folder.
/// </summary>
/// <remarks>
/// <para>The file is text: a line that says what it is, the key, and the public key, by which damage is noticed; both in base64.
/// An editor may have added a byte order mark, and changed its line ends and blanks.</para>
/// <para>Beside it, in the folder <c>&lt;key file&gt;-marks</c>, each source that writes with the key has a file with its last sequence
/// (<see cref="IHighWaterMarks"/>). By them a store notices that its log was put back from a backup while the key stayed.</para>
/// </remarks>
public sealed class FileKeyStore : IKeyStore, IHighWaterMarks
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode Everybody = UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;
    private const string Title = "scuttlegen ed25519 key 1";
    private const int Base64Size = 44;

    private readonly MarkFolder _marks;

    /// <summary>Creates the store; nothing is read or written yet.</summary>
    /// <param name="path">The file, absolute or relative to the current folder of this moment. Folders that are missing are created, for their owner alone.</param>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    public FileKeyStore(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        if (System.IO.Path.EndsInDirectorySeparator(path)) throw new ArgumentException($"A key is kept in a file, not in a folder: '{path}'.", nameof(path));
        Path = System.IO.Path.GetFullPath(path);
        _marks = new MarkFolder(Path + "-marks");
    }

    /// <summary>Where a user's key is kept if nobody says otherwise: <c>scuttlegen/ed25519.key</c> in the folder for local application data.</summary>
    public static string DefaultPath => System.IO.Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify), "scuttlegen", "ed25519.key");

    /// <summary>The file's full path.</summary>
    public string Path { get; }

    /// <inheritdoc/>
    /// <exception cref="KeyFileException">Others can read the file, it is no key file, or it is damaged.</exception>
    /// <exception cref="IOException">It cannot be read or created.</exception>
    /// <exception cref="UnauthorizedAccessException">The operating system refuses.</exception>
    public Ed25519Key LoadOrCreate() => Load() ?? Create() ?? Load() ?? throw new KeyFileException(Path, $"The key file '{Path}' comes and goes.");

    /// <summary>Keeps a key that was created or exported elsewhere.</summary>
    /// <exception cref="KeyFileException">There is a file already: it is not overwritten.</exception>
    /// <exception cref="IOException">It cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">The operating system refuses.</exception>
    public void Save(Ed25519Key key)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (!TrySave(key)) throw new KeyFileException(Path, $"There is a file '{Path}' already, and a key is never overwritten: choose another file.");
    }

    /// <inheritdoc/>
    /// <exception cref="UnauthorizedAccessException">The operating system refuses.</exception>
    public ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult(_marks.Read(source));

    /// <inheritdoc/>
    /// <exception cref="UnauthorizedAccessException">The operating system refuses.</exception>
    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default)
    {
        _marks.Write(source, sequence);
        return ValueTask.CompletedTask;
    }

    private Ed25519Key? Load()
    {
        try
        {
            using var file = SmallFile.Open(Path);
            RefuseIfOthersCanRead(file);
            return Parse(SmallFile.Read(file));
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (InvalidDataException unreadable)
        {
            throw new KeyFileException(Path, $"The file '{Path}' cannot be read as a key file. {unreadable.Message}");
        }
    }

    private Ed25519Key? Create()
    {
        var key = Ed25519Key.Create();
        if (TrySave(key)) return key;
        key.Dispose();
        return null;
    }

    private bool TrySave(Ed25519Key key)
    {
        var content = Format(key);
        try
        {
            return NewFile.TryCreate(Path, content, OwnerOnly);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(content);
        }
    }

    private void RefuseIfOthersCanRead(FileStream file)
    {
        if (OperatingSystem.IsWindows()) return;
        var mode = File.GetUnixFileMode(file.SafeFileHandle);
        if ((mode & Everybody) == 0) return;
        throw new KeyFileException(
            Path,
            $"The key file '{Path}' can be used by others (its mode is {Convert.ToString((int)mode, 8)}): whoever reads it can write in "
            + $"this peer's name. If nobody has, run: chmod 600 '{Path}'. For a secret in Kubernetes, set defaultMode: 0400.");
    }

    private static byte[] Format(Ed25519Key key)
    {
        var start = Title.Length + 1;
        var content = new byte[start + (2 * (Base64Size + 1))];
        Encoding.ASCII.GetBytes($"{Title}\n", content);
        Span<byte> bytes = stackalloc byte[Ed25519Key.Size];
        key.Export(bytes);
        Base64.EncodeToUtf8(bytes, content.AsSpan(start), out _, out _);
        CryptographicOperations.ZeroMemory(bytes);
        key.Peer.CopyTo(bytes);
        Base64.EncodeToUtf8(bytes, content.AsSpan(start + Base64Size + 1), out _, out _);
        content[start + Base64Size] = content[^1] = (byte)'\n';
        return content;
    }

    private Ed25519Key Parse(Span<char> text)
    {
        Span<byte> seed = stackalloc byte[Ed25519Key.Size], peer = stackalloc byte[PeerId.Size];
        Span<Range> lines = stackalloc Range[4];
        try
        {
            var count = text.SplitAny(lines, "\r\n", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (text[lines[0]] is not Title)
                throw new KeyFileException(Path, $"The file '{Path}' is no key file: its first line is not '{Title}'.");
            if (TryDecode(text[lines[1]], seed) && TryDecode(text[lines[2]], peer))
            {
                // The rest could be a second key.
                if (count > 3)
                    throw new KeyFileException(Path, $"The key file '{Path}' goes on after its key: remove all after its third line.");

                var key = Ed25519Key.Import(seed);
                if (key.Peer == new PeerId(peer)) return key;
                key.Dispose();
            }
        }
        finally
        {
            CryptographicOperations.ZeroMemory(seed);
            text.Clear();
        }

        throw new KeyFileException(
            Path,
            $"The key file '{Path}' is damaged: its first line must be followed by a key and its public key, each in one line of "
            + $"{Base64Size} characters. Put back a copy of it. Without one, this peer must begin again with a new key and a new log.");
    }

    // The decoder ignores the spare bits of the last digit. Damage there is noticed, too.
    private static bool TryDecode(ReadOnlySpan<char> base64, Span<byte> destination) =>
        base64.Length == Base64Size
        && Base64.IsValid(base64)
        && Convert.TryFromBase64Chars(base64, destination, out var written)
        && written == destination.Length;
}
