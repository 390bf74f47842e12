using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>The header of a batch and the hash of its body. This is enough to compute the next chain hash.</summary>
internal readonly record struct ChainLink(ReadOnlyMemory<byte> Header, ReadOnlyMemory<byte> BodyHash)
{
    public static ChainLink Of(Batch batch) => new(batch.HeaderMemory, SHA256.HashData(batch.BodyBytes));

    public ChainHash After(ChainHash before) => before.NextWithBodyHash(Header.Span, BodyHash.Span);
}

/// <summary>
/// One of the two batches of a fork proof, with the author's signature. If a later batch carries the signature, the branch also holds the
/// headers and body hashes up to that batch (<paramref name="Links"/>), because they are needed to check the signature. In an unsigned
/// feed, <paramref name="Links"/> and <paramref name="Signature"/> are empty.
/// </summary>
/// <param name="First">The batch.</param>
/// <param name="Links">The batches after it, up to the signed one.</param>
/// <param name="Signature">
/// The signature over the feed up to the last batch of <paramref name="Links"/>, or up to <paramref name="First"/> if that list is empty.
/// </param>
internal sealed record ForkBranch(ChainLink First, ImmutableArray<ChainLink> Links, ReadOnlyMemory<byte> Signature)
{
    /// <summary>
    /// Creates a branch that begins with the first of these consecutive batches. If the last batch is signed, the branch reaches up to it.
    /// Otherwise the branch holds only the first batch.
    /// </summary>
    public static ForkBranch Of(ReadOnlySpan<Batch> run)
    {
        var signature = run[^1].Signature;
        return new ForkBranch(ChainLink.Of(run[0]), signature.IsEmpty ? [] : LinksOf(run[1..]), signature);
    }

    /// <summary>Creates a branch from unsigned batches and the signed branch that follows them.</summary>
    public static ForkBranch Of(ReadOnlySpan<Batch> run, ForkBranch next) =>
        new(ChainLink.Of(run[0]), [.. LinksOf(run[1..]), next.First, .. next.Links], next.Signature);

    /// <summary>
    /// Compares the first batches of two branches: the bytes of their headers, then of their bodies' hashes. Links and signatures do not
    /// count.
    /// </summary>
    public static int Compare(ForkBranch one, ForkBranch other)
    {
        var order = one.First.Header.Span.SequenceCompareTo(other.First.Header.Span);
        return order != 0 ? order : one.First.BodyHash.Span.SequenceCompareTo(other.First.BodyHash.Span);
    }

    /// <summary>Whether the signature is the author's and covers this branch.</summary>
    /// <param name="source">The author.</param>
    /// <param name="before">The chain hash before the first batch of the branch.</param>
    /// <param name="signatures">Checks the signature.</param>
    public bool IsSignedBy(Source source, ChainHash before, Signatures signatures)
    {
        var (hash, last) = (First.After(before), BatchHeader.Read(First.Header.Span).LastSequence);
        foreach (var link in Links)
        {
            var header = BatchHeader.Read(link.Header.Span);
            if (header.FirstSequence != last + 1) return false;
            (hash, last) = (link.After(hash), header.LastSequence);
        }

        return signatures.Verify(source, last, hash, Signature.Span);
    }

    private static ImmutableArray<ChainLink> LinksOf(ReadOnlySpan<Batch> batches)
    {
        var links = ImmutableArray.CreateBuilder<ChainLink>(batches.Length);
        foreach (var batch in batches) links.Add(ChainLink.Of(batch));
        return links.MoveToImmutable();
    }
}
