using System.ComponentModel;

namespace Scuttlegen.People;

/// <summary>A signer that can give a device a new key, when a deleted user has signed up again. The stored key does not change.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRenewableSigner : ISigner
{
    /// <summary>Creates a signer whose key follows from this one's secret and a salt. It stays usable after this one is disposed.</summary>
    /// <param name="salt">Random bytes that the device has stored.</param>
    ISigner Renew(ReadOnlySpan<byte> salt);
}
