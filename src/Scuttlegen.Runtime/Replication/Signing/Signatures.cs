using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Signs the feed of this peer, and checks the signatures of all feeds. A signature covers the whole feed up to its batch. A store accepts
/// either only signed batches, or only unsigned ones.
/// </summary>
/// <param name="store">The store and room.</param>
/// <param name="signer">Signs and checks; <see langword="null"/> in a store without signatures.</param>
internal sealed class Signatures(StoreId store, ISigner? signer)
{
    /// <summary>Whether this store accepts only signed updates. If not, it accepts only unsigned ones.</summary>
    public bool AreRequired => signer is not null;

    /// <summary>
    /// Adds this peer's signature to a batch. The signature covers the whole feed up to and including the batch. <paramref name="after"/>
    /// is the chain hash after the batch. In a store without signatures, returns the batch as it is.
    /// </summary>
    public Batch Sign(Source self, Batch batch, ChainHash after)
    {
        if (signer is null) return batch;
        Span<byte> buffer = stackalloc byte[SignedMessage.MaxBytes];
        return batch.WithSignature(Sign(signer, SignedMessage.OfBatch(store, self, batch.Header.LastSequence, after, buffer)));
    }

    /// <summary>
    /// Whether a signature is the author's and covers the feed up to <paramref name="lastSequence"/>. <paramref name="after"/> is the chain
    /// hash after that sequence. Call this only if <see cref="AreRequired"/> is true.
    /// </summary>
    public bool Verify(Source source, ulong lastSequence, ChainHash after, ReadOnlySpan<byte> signature)
    {
        Span<byte> buffer = stackalloc byte[SignedMessage.MaxBytes];
        return signer!.Verify(source.Peer, SignedMessage.OfBatch(store, source, lastSequence, after, buffer).Bytes, signature);
    }

    /// <summary>
    /// Signs the number of this peer's session. The number is random, and identifies one opening of the store. Heartbeats carry it, so that
    /// this peer notices another process that uses its source. Returns <see langword="null"/> in a store without signatures.
    /// </summary>
    public byte[]? SignSession(Source self, ulong session)
    {
        Span<byte> buffer = stackalloc byte[SignedMessage.MaxBytes];
        return signer is null ? null : Sign(signer, SignedMessage.OfSession(store, self, session, buffer));
    }

    /// <summary>
    /// Whether a claimed session is genuine: its source has signed it. In a store without signatures, every session counts as genuine.
    /// </summary>
    public bool IsSessionOf(Source source, ulong session, ReadOnlySpan<byte> signature)
    {
        Span<byte> buffer = stackalloc byte[SignedMessage.MaxBytes];
        return signer is null || signer.Verify(source.Peer, SignedMessage.OfSession(store, source, session, buffer).Bytes, signature);
    }

    /// <summary>This peer's signature over bytes that name their purpose and store; empty in a store without signatures.</summary>
    public ReadOnlyMemory<byte> SignBytes(ReadOnlySpan<byte> record)
    {
        if (signer is null) return default;
        var signature = new byte[signer.SignatureSize];
        signer.Sign(record, signature);
        return signature;
    }

    /// <summary>Whether a peer has signed bytes. Call this only if <see cref="AreRequired"/> is true.</summary>
    public bool IsSignedBy(PeerId author, ReadOnlySpan<byte> record, ReadOnlySpan<byte> signature) =>
        signer!.Verify(author, record, signature);

    /// <summary>Says why a <see cref="CutRecord"/> is not signed as this store requires; <see langword="null"/> if it is.</summary>
    /// <param name="record">The record.</param>
    /// <param name="signature">The signature; empty if there is none.</param>
    /// <param name="cutter">The peer that must have signed the record; <see langword="null"/> if the store has no owner.</param>
    public string? FindCutFault(ReadOnlySpan<byte> record, ReadOnlySpan<byte> signature, PeerId? cutter)
    {
        if (signer is null) return signature.IsEmpty ? null : "it is signed, and this store takes only unsigned updates";
        if (cutter is not { } entitled) return "this store has no owner who could cut it";
        return !signature.IsEmpty && signer.Verify(entitled, record, signature) ? null : $"{entitled} has not signed it";
    }

    private static byte[] Sign(ISigner signer, SignedMessage message)
    {
        var signature = new byte[signer.SignatureSize];
        signer.Sign(message.Bytes, signature);
        return signature;
    }
}
