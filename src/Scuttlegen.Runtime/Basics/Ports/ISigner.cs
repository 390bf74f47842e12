using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Signs this peer's batches and checks the signatures of others. The <see cref="PeerId"/> of the author must be enough to check a
/// signature. Checks must be pure: the same bytes give the same result on every peer, at any time. Do not confuse this interface with
/// <see cref="SignerAttribute"/>, which marks methods that sign single actions.
/// </summary>
/// <remarks>
/// One store uses one instance, makes one call at a time, and disposes the instance. All peers of a store must use the same signature
/// scheme.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISigner : IDisposable
{
    /// <summary>The length of a signature, in bytes; at most 1,024.</summary>
    int SignatureSize { get; }

    /// <summary>The peer whose key this instance holds.</summary>
    PeerId Peer { get; }

    /// <summary>
    /// Computes a SHA-256, if the signer's platform hashes large inputs much faster than .NET does there. Several calls may run at a time.
    /// Default <see langword="null"/>.
    /// </summary>
    Func<byte[], Task<byte[]>>? Sha256 => null;

    /// <summary>Signs in the name of <see cref="Peer"/>.</summary>
    /// <param name="message">The bytes to sign.</param>
    /// <param name="signature">Receives the signature: <see cref="SignatureSize"/> bytes.</param>
    void Sign(ReadOnlySpan<byte> message, Span<byte> signature);

    /// <summary>
    /// Whether <paramref name="author"/> made <paramref name="signature"/> over <paramref name="message"/>. Never throws, whatever bytes it
    /// gets.
    /// </summary>
    /// <param name="author">The alleged author.</param>
    /// <param name="message">The bytes that are said to be signed.</param>
    /// <param name="signature">The signature, of any length.</param>
    bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature);
}
