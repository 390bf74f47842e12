using System.Text;

namespace Scuttlegen.Ed25519;

/// <summary>A file that holds the text of a store's genesis.</summary>
/// <param name="path">The file's full path.</param>
internal sealed class InvitationFile(string path)
{
    /// <summary>Creates the file for an owner, unless it exists by now.</summary>
    public void TryCreate(PeerId owner)
    {
        // With a fixed nonce, the same key always gives the same genesis. So the owner can recreate a lost file.
        var genesis = Genesis.Create(owner, nonce: new byte[Genesis.NonceSize]);
        NewFile.TryCreate(path, Encoding.ASCII.GetBytes($"{genesis}\n"));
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
}
