using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>
/// Comparisons. A digest may name thousands of sources, while two peers differ in a few. So this peer first asks in which parts the digests
/// differ (<see cref="DigestTree"/>), and then pulls only these parts. The parts are arranged in numbered groups. If one answer cannot hold
/// all groups that differ, another comparison begins at the first group that was left out.
/// </content>
internal sealed partial class GossipProtocol
{
    /// <summary>
    /// If this peer knows at most this many sources, it pulls without a comparison. A digest of 64 sources is about as long as a comparison
    /// and its answer, and does not cost another round trip.
    /// </summary>
    public int MaxSourcesWithoutComparison { get; set; } = 64;

    /// <summary>
    /// Whether to compare before pulling. Three conditions must hold: this peer knows enough sources for a comparison to pay off, the
    /// request fits a frame, and no clones share the address (they differ in different parts).
    /// </summary>
    private bool MayCompare(Source peer) =>
        _feeds.Count > MaxSourcesWithoutComparison
        && MaxFrameBytes >= CompareMessage.MaxFrameBytes
        && _addresses.TokensFrom(peer).Length == 1;

    /// <summary>Asks a peer in which parts the digests differ. <see cref="ReceiveDifferences"/> then sends the pull.</summary>
    private void StartComparison(Source from, int firstGroup, TimeSpan now, bool isRestarted = false)
    {
        var request = _addresses.CreateRequestId(++_requestsDrawn);
        _pull = new PullUnderWay(from, request, PullScope.Everything, End: null, Evidence: default, now)
        {
            FirstComparedGroup = firstGroup,
            IsRestarted = isRestarted,
        };
        var hashes = new DigestTree(_feeds).HashGroups(firstGroup);
        Send(from, new CompareMessage(request, hashes, _addresses.TokenFrom(from)).ToFrame(_store, Self));
    }

    private void ReceiveComparison(CompareMessage message, Arrival arrival)
    {
        var (from, now) = arrival;
        if (_requests.MayAnswer(from, message.Token, now))
            _requests.Answer(from, new DigestTree(_feeds).Answer(message, MaxFrameBytes - FrameOverhead).ToFrame(_store, Self), now);
    }

    private void ReceiveDifferences(DifferencesMessage answer, Arrival arrival)
    {
        var (from, now) = arrival;
        TryResume(from, answer.Request, now);
        if (_pull is not { FirstComparedGroup: { } firstGroup } pull || pull.Request != answer.Request || pull.From != from) return;
        _planner.NoteRoundTrip(pull, now);

        // Pull even if no part differs: the answer also brings cuts and evidence, which are not part of the comparison. Go on comparing
        // only if the answer names a later group than this comparison began with. Otherwise the comparisons might never end.
        var scope = new PullScope
        {
            Parts = new DigestTree(_feeds).FindDifferences(answer),
            NextGroup = answer.Next > firstGroup ? answer.Next : null,
        };
        StartPull(from, scope, now);
    }
}
