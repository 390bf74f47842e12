using System.ComponentModel;

namespace Scuttlegen.Encryption;

/// <summary>An optional ability of an <see cref="ISigner"/> whose platform hashes large inputs much faster than .NET does there.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IAsyncHasher
{
    /// <summary>Computes the SHA-256 of some bytes. Several calls may run at a time.</summary>
    Task<byte[]> Sha256Async(byte[] bytes);
}
