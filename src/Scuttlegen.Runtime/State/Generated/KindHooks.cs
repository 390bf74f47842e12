using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>Says which methods a kind of action has besides its guards and reducers.</summary>
[Flags]
[EditorBrowsable(EditorBrowsableState.Never)]
public enum KindHooks
{
    /// <summary>No such method.</summary>
    None = 0,

    /// <summary>A <see cref="VerifierAttribute"/> method.</summary>
    Verifier = 1,

    /// <summary>
    /// A verifier that takes a <see cref="Scuttlegen.FeedPrefix"/>. For such verifiers the store keeps the updates of each feed in memory.
    /// </summary>
    FeedPrefix = 2,

    /// <summary>A synchronous <see cref="SignerAttribute"/> method.</summary>
    Signer = 4,

    /// <summary>An asynchronous <see cref="SignerAttribute"/> method.</summary>
    AsyncSigner = 8,

    /// <summary>An <see cref="AdmissionAttribute"/> method.</summary>
    Admission = 16,

    /// <summary>A signer that takes the <see cref="History{TState}"/>.</summary>
    SignerHistory = 32,
}
