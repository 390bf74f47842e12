using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// A hash tree over this peer's digest, with two levels below the root. Each source belongs to one of 4,096 parts, and 64 parts form a
/// group (<see cref="DigestParts"/>). Two peers that differ in a few of thousands of sources compare the hashes of groups and parts. So
/// they find these sources with one question, and need not send their whole digests. Dynamo compares its replicas with such trees, too
/// (G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", 2007).
/// </summary>
internal sealed class DigestTree
{
    private readonly ulong[] _parts = new ulong[DigestParts.GroupCount * DigestParts.PartsPerGroup];

    /// <summary>Computes the hash of each part: the XOR of the hashes of its feeds and fork proofs, as for the whole digest.</summary>
    public DigestTree(FeedSet feeds)
    {
        for (var i = 0; i < feeds.Count; i++) _parts[DigestParts.IndexOf(feeds[i].Source)] ^= feeds.DigestHashOf(feeds[i]);
        foreach (var proof in feeds.Proofs.All) _parts[DigestParts.IndexOf(proof.Source)] ^= proof.Hash;
    }

    /// <summary>The hashes of the parts of a group.</summary>
    public ReadOnlySpan<ulong> PartsOf(int group) => _parts.AsSpan(group * DigestParts.PartsPerGroup, DigestParts.PartsPerGroup);

    /// <summary>The hashes of all groups from <paramref name="first"/> on.</summary>
    public ulong[] HashGroups(int first)
    {
        var hashes = new ulong[DigestParts.GroupCount - first];
        for (var i = 0; i < hashes.Length; i++)
        {
            foreach (var hash in PartsOf(first + i)) hashes[i] ^= hash;
        }

        return hashes;
    }

    /// <summary>
    /// Answers a comparison: for each group whose hash differs from the one in the message, lists the hashes of the group's parts. If not
    /// all such groups fit, the answer names the group at which to go on.
    /// </summary>
    /// <param name="message">The hashes of the groups of another peer's digest.</param>
    /// <param name="room">
    /// How many bytes of hashes the answer may have. The first group that differs is included even if it is larger.
    /// </param>
    public DifferencesMessage Answer(CompareMessage message, int room)
    {
        var ours = HashGroups(message.FirstGroup);
        var groups = new List<(int, ulong[])>();
        for (var i = 0; i < ours.Length; i++)
        {
            if (ours[i] == message.Hashes[i]) continue;
            var parts = PartsOf(message.FirstGroup + i);
            room -= DifferencesMessage.SizeOf(parts);
            if (room < 0 && groups.Count > 0) return new DifferencesMessage(message.Request, message.FirstGroup + i, [.. groups]);
            groups.Add((message.FirstGroup + i, parts.ToArray()));
        }

        return new DifferencesMessage(message.Request, null, [.. groups]);
    }

    /// <summary>The parts in which this digest differs from that of the sender of an answer.</summary>
    public DigestParts FindDifferences(DifferencesMessage answer)
    {
        var differences = new DigestParts();
        foreach (var (group, theirs) in answer.Groups)
        {
            var ours = PartsOf(group);
            for (var part = 0; part < theirs.Length; part++)
            {
                if (ours[part] != theirs[part]) differences[group] |= 1UL << part;
            }
        }

        return differences;
    }
}
