using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>Fork proofs. Each proof freezes one feed: the feed ends for good before the fork.</content>
internal sealed partial class FeedIntake
{
    /// <summary>Adopts the fork proofs that another peer has sent. If a new one is forged, adopts none of them.</summary>
    /// <returns>
    /// How many proofs were new and are kept now, and whether one is about this peer's own feed. Such a proof is kept only after this peer
    /// has changed its source.
    /// </returns>
    public (int Taken, bool IsOwnFeedForked) TakeProofs(Source from, ForkProof[] proofs)
    {
        // Check all proofs before adopting any. Checking signatures takes long, so check only those of new proofs.
        var newProofs = Array.FindAll(proofs, _feeds.Proofs.IsNeeded);
        if (Array.Find(newProofs, proof => !proof.IsGenuine(_feeds.Signatures)) is { } forged)
        {
            var why = _feeds.Signatures.AreRequired
                ? "its author has not signed both branches"
                : "it is signed, and this store takes only unsigned ones";
            _refusals.Add(from, Refusal.BadProof, $"a fork proof of source {forged.Source:S}: {why}");
            return default;
        }

        var taken = 0;
        foreach (var proof in newProofs)
        {
            // Adopting an earlier proof of this list, about the same source, may have made this one unnecessary.
            if (!_feeds.Proofs.IsNeeded(proof)) continue;
            _forks.Report(proof.Source, from, $"its branches diverge at sequence {proof.FirstSequence}");
            if (proof.Source != Self && Adopt(proof)) taken++;
        }

        return (taken, Array.Exists(newProofs, proof => proof.Source == Self));
    }

    /// <summary>Adopts a fork proof that this peer found itself, and queues it to be sent to all peers.</summary>
    /// <returns>Whether the proof was new and is kept now.</returns>
    public bool AdoptFound(ForkProof proof, string detail)
    {
        _forks.Report(proof.Source, Self, detail);
        if (!Adopt(proof)) return false;
        _forks.AddFound(proof);
        return true;
    }

    /// <summary>Freezes the feed that a fork proof is about, and puts the proof into the output, to be stored.</summary>
    /// <returns>Whether the proof was new and is kept now.</returns>
    private bool Adopt(ForkProof proof)
    {
        if (!_feeds.Proofs.IsNeeded(proof)) return false;
        if (!_feeds.HasRoomFor(proof.Source))
        {
            _refusals.Add(
                peer: null, Refusal.NotYet, $"a fork proof of source {proof.Source:S}: this peer has reached its limit of sources");
            return false;
        }

        var feed = _feeds.GetOrAdd(proof.Source);
        var frozenAt = feed.FrozenAt;
        if (_feeds.Freeze(proof) is not { } beyond)
        {
            _refusals.Add(peer: null, Refusal.TooLarge, $"there is no room for another fork proof, of source {proof.Source:S}");
            return false;
        }

        // The storage records proofs only together with this peer's source, in one call. So put both into the output.
        _output.Self = Self;
        _output.Proofs.Add(new StoredProof(proof.Source, proof.Bytes));
        NoteCutOff(proof.Source);

        // Batches at the end of a feed are not stored until a signature covers them. If a signature in the proof does, store them now.
        if (_feeds.IsProvable(feed)) StoreNewlyProvable(feed.Source);

        // If an earlier proof has ended the feed at the same place, no batches were removed, so there is nothing to report.
        if (feed.FrozenAt == frozenAt) return true;
        NoteRemoved(feed, beyond);
        if (beyond.Count > 0) _quotas.RecountKinds(feed);
        _output.Raise(new FeedFrozen(feed.Source, feed.FrozenAt, beyond.Sum(static batch => batch.Batch.Header.Count)));
        return true;
    }

    /// <summary>
    /// Removes the batches after a sequence from a feed, because no signature covers them. Either the signed batch at the end of their run
    /// has not entered the feed, or the author has signed different batches in their place.
    /// </summary>
    private void WithdrawUnsigned(Feed feed, ulong afterSequence)
    {
        var withdrawn = _feeds.Withdraw(feed, afterSequence);
        NoteRemoved(feed, withdrawn);

        // Also drop this source's batches that wait for an admission, because they follow the withdrawn ones.
        _waiting?.Remove(feed.Source);
        if (_unsigned.TryGetValue(feed.Source, out var unsigned))
            unsigned.RemoveAll(batch => BatchHeader.Read(batch.Header.Span).FirstSequence > afterSequence);
        _output.Raise(new UpdatesWithdrawn(feed.Source, feed.LastSequence, withdrawn.Sum(static batch => batch.Batch.Header.Count)));
    }
}
