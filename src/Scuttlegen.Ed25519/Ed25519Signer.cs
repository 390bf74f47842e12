using System.Security.Cryptography;
using NSec.Cryptography;
using Scuttlegen.People;

namespace Scuttlegen.Ed25519;

/// <summary>Ed25519 of libsodium, under the protocol's strict rule (<see cref="StrictSignature"/>), so that every peer says the same of the same bytes.</summary>
internal sealed class Ed25519Signer : IRenewableSigner, IHighWaterMarks
{
    private readonly Ed25519Key _key;
    private readonly bool _ownsKey;
    private readonly IHighWaterMarks? _marks;

    /// <summary>Creates a signer.</summary>
    /// <param name="key">The key to sign with.</param>
    /// <param name="ownsKey">Whether it is disposed with the signer.</param>
    /// <param name="marks">Where the key is kept, if that also keeps marks.</param>
    /// <exception cref="NotSupportedException">The libsodium of this process accepts more than other peers do.</exception>
    public Ed25519Signer(Ed25519Key key, bool ownsKey, IHighWaterMarks? marks = null)
    {
        StrictSignature.DemandStrictLibrary();
        _key = key;
        _ownsKey = ownsKey;
        _marks = marks;
    }

    public int SignatureSize => SignatureAlgorithm.Ed25519.SignatureSize;

    public PeerId Peer => _key.Peer;

    /// <summary>Whether the key is the one that all programs of this user have by default.</summary>
    public bool HasSharedKey => _marks is FileKeyStore file && file.Path == FileKeyStore.DefaultPath;

    public void Sign(ReadOnlySpan<byte> message, Span<byte> signature) => SignatureAlgorithm.Ed25519.Sign(_key.Key, message, signature);

    public bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        Span<byte> bytes = stackalloc byte[PeerId.Size];
        author.CopyTo(bytes);
        return signature.Length == SignatureSize
            && StrictSignature.IsWellFormed(bytes, signature)
            && PublicKey.TryImport(SignatureAlgorithm.Ed25519, bytes, KeyBlobFormat.RawPublicKey, out var publicKey)
            && SignatureAlgorithm.Ed25519.Verify(publicKey!, message, signature);
    }

    public ISigner Renew(ReadOnlySpan<byte> salt)
    {
        byte[] input = [.. new byte[Ed25519Key.Size], .. salt];
        _key.Export(input);
        var seed = SHA256.HashData(input);
        var renewed = Ed25519Key.Import(seed);
        CryptographicOperations.ZeroMemory(input);
        CryptographicOperations.ZeroMemory(seed);
        return new Ed25519Signer(renewed, ownsKey: true, _marks);
    }

    public ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken) =>
        _marks?.ReadMarkAsync(source, cancellationToken) ?? ValueTask.FromResult(0UL);

    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken) =>
        _marks?.WriteMarkAsync(source, sequence, cancellationToken) ?? ValueTask.CompletedTask;

    public void Dispose()
    {
        if (_ownsKey) _key.Dispose();
    }
}
