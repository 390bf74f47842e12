using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>The authors whose batches a rate holds back. A server names them in its heartbeats.</summary>
internal sealed class ThrottledAuthors
{
    // After a wait, the batches first have to be fetched again. An author stays listed meanwhile, so that its status does not flicker.
    private static readonly TimeSpan Refetch = TimeSpan.FromSeconds(5);

    private readonly Dictionary<PeerId, TimeSpan> _listedUntil = [];

    public ImmutableArray<PeerId> List(TimeSpan now)
    {
        Prune(now);
        return _listedUntil.Count == 0 ? [] : [.. _listedUntil.Keys];
    }

    public void NoteRefused(PeerId author, TimeSpan wait, TimeSpan now)
    {
        Prune(now);
        if (_listedUntil.Count < PeerCondition.MaxThrottled || _listedUntil.ContainsKey(author))
            _listedUntil[author] = wait < TimeSpan.MaxValue - Refetch - now ? now + wait + Refetch : TimeSpan.MaxValue;
    }

    /// <summary>A wait can end early, for example after a restore.</summary>
    public void NoteAdmitted(PeerId author, TimeSpan now)
    {
        if (_listedUntil.TryGetValue(author, out var until) && until > now + Refetch) _listedUntil[author] = now + Refetch;
    }

    private void Prune(TimeSpan now)
    {
        foreach (var (author, until) in _listedUntil)
        {
            if (until <= now) _listedUntil.Remove(author);
        }
    }
}
