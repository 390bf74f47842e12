using System.Security.Cryptography;
using Scuttlegen.People;

namespace Scuttlegen.Browser;

/// <summary>
/// Ed25519 of libsodium. The package contains one fixed build of it, which accepts exactly the signatures that other peers accept.
/// </summary>
internal sealed class BrowserSigner(BrowserKey key, bool ownsKey = false) : IRenewableSigner
{
    private const int Size = 64;

    public int SignatureSize => Size;

    public PeerId Peer => key.Peer;

    public void Sign(ReadOnlySpan<byte> message, Span<byte> signature) => Sodium.Sign(message, key.Secret, signature[..Size]);

    public bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        if (signature.Length != Size) return false;
        Span<byte> publicKey = stackalloc byte[PeerId.Size];
        author.CopyTo(publicKey);
        return Sodium.Verify(signature, message, publicKey);
    }

    public Func<byte[], Task<byte[]>> Sha256 => static async bytes =>
        await Sodium.Sha256Async(bytes).ConfigureAwait(false) is { } hash ? Convert.FromBase64String(hash) : SHA256.HashData(bytes);

    public ISigner Renew(ReadOnlySpan<byte> salt) => new BrowserSigner(key.Renew(salt), ownsKey: true);

    // Other stores may use the caller's key.
    public void Dispose()
    {
        if (ownsKey) key.Dispose();
    }
}
