using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>Fork proofs that are longer than the frames of a narrow medium. The link sends them in fragments.</summary>
public sealed class LongProofTests
{
    private const int FrameBytes = 1024;

    private static readonly Source Asker = Lab.SourceOf(3);

    private readonly Lab _lab = new(1, isSigned: true);
    private readonly ForkProof _proof;
    private readonly Lab.Peer _holder;

    public LongProofTests()
    {
        var common = new Author(Lab.SourceOf(2)).Write(1);
        var (one, other) = (common.Branch().Write(30), common.Branch().Write(30, amount: 1000));
        _proof = ForkProof.Create(Lab.Store, one.Source, one.Hashes[1], BranchOf(one), BranchOf(other));
        Assert.True(_proof.Bytes.Length > FrameBytes);
        _holder = _lab.Add(1);
        _holder.Replica.MaxFrameBytes = FrameBytes;
        _holder.Replica.Receive(ProofMessage.ToFrame(Lab.Store, Asker, _proof), _lab.Now);

        // Only the last batch is signed, so the proof lists all of them.
        static ForkBranch BranchOf(Author author) =>
            ForkBranch.Of([.. author.Batches.Skip(1).SkipLast(1).Select(Author.Unsigned), author.Batches[^1]]);
    }

    [Fact]
    public void A_newcomer_gets_the_proof()
    {
        var newcomer = _lab.Add(3);
        newcomer.Replica.MaxFrameBytes = FrameBytes;
        _lab.Run(10);
        Assert.Equal(1, newcomer.Count<FeedFrozen>());
    }
}
