using System.Text;

namespace Scuttlegen.Ed25519;

/// <summary>A file that holds the text of a store's genesis.</summary>
/// <param name="path">The file's full path.</param>
internal sealed class InvitationFile(string path)
{
    /// <summary>Makes the genesis of a store that the signer owns.</summary>
    public static Genesis Propose(ISigner owner)
    {
        // Two programs with one key and one name for their stores must not become peers.
        if (owner is Ed25519Signer { HasSharedKey: true }) return Genesis.Create(owner.Peer);

        // With a fixed nonce, the same key always gives the same genesis. So the owner can recreate a lost file.
        return Genesis.Create(owner.Peer, nonce: new byte[Genesis.NonceSize]);
    }

    /// <summary>Creates the file, unless it holds this genesis by now.</summary>
    /// <exception cref="IOException">It cannot be created, or holds another genesis.</exception>
    public void Create(Genesis genesis)
    {
        if (TryCreate(genesis) || Read().Equals(genesis)) return;
        throw new IOException(
            $"Another store has created the invitation '{path}' while this one was opening. Pass create: true on one peer only. "
            + "If this peer's log is new, delete it, and start again to join that store.");
    }

    /// <exception cref="FileNotFoundException">The file is missing.</exception>
    /// <exception cref="InvalidDataException">The file holds no valid invitation.</exception>
    public Genesis Read()
    {
        try
        {
            using var file = SmallFile.Open(path);
            return Genesis.Parse(SmallFile.Read(file));
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new FileNotFoundException(
                $"The invitation '{path}' is missing. Copy it from the store's owner. "
                + "Only the owner passes create: true to UseInvitation, because on another peer that begins a separate store.",
                path,
                missing);
        }
        catch (Exception invalid) when (invalid is FormatException or InvalidDataException)
        {
            throw new InvalidDataException(
                $"The file '{path}' holds no valid invitation. {invalid.Message} "
                + "If UseInvitation has created it, the owner can also delete it, and start with create: true.",
                invalid);
        }
    }

    private bool TryCreate(Genesis genesis)
    {
        try
        {
            return NewFile.TryCreate(path, Encoding.ASCII.GetBytes($"{genesis}\n"));
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"The invitation '{path}' cannot be created. Correct its path or the rights of its folder. "
                + $"If this peer's log is new, delete it too, because it belongs to this invitation. The cause: {refused.Message}",
                refused);
        }
    }
}
