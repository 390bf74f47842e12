using System.Runtime.InteropServices;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// Where the batches of each feed in a log end, with the chain hash there. Two logs have the same updates up to a place where both have the
/// same hash. Takes some 100 bytes of memory for each batch.
/// </summary>
internal sealed class FeedEnds
{
    private readonly Dictionary<Source, Dictionary<ulong, ulong>> _ends = [];
    private readonly Dictionary<Source, ulong> _covered;
    private readonly FeedContinuity _continuity;

    /// <exception cref="FeedStorageException">The log is damaged.</exception>
    public FeedEnds(LogReader log, Action<double> report, CancellationToken cancellationToken)
    {
        _continuity = new FeedContinuity(log.Store);
        var cut = log.ReadCut();
        if (cut is not null) _continuity.TryBeginAfter(cut, out _);
        _covered = cut?.Covered.ToDictionary(static part => part.Source, static part => part.Sequence) ?? [];
        foreach (var proof in log.ReadProofs()) _continuity.TryFreeze(proof, out _);
        var (all, read) = (log.CountBatches(), 0L);
        foreach (var batch in _continuity.InFeedOrder(log.ReadBatches()))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (_continuity.TryContinue(batch, out _)) Note(batch.Source);
            if (++read % 1024 == 0) report((double)read / all);
        }

        foreach (var source in _covered.Keys) Note(source);
    }

    /// <summary>The authors.</summary>
    public IEnumerable<Source> Sources => _ends.Keys;

    /// <summary>How many updates of an author the log has or covers.</summary>
    public ulong CountOf(Source source) => _continuity.LastSequenceOf(source);

    /// <summary>Up to which sequence two logs have the same updates of an author.</summary>
    public static ulong FindCommon(FeedEnds one, FeedEnds other, Source source)
    {
        if (!one._ends.TryGetValue(source, out var ends) || !other._ends.TryGetValue(source, out var others)) return 0;

        // The batches that a cut covers may be deleted, so only the end of the covered part has a hash. They were the same on all peers.
        var covered = Math.Max(one._covered.GetValueOrDefault(source), other._covered.GetValueOrDefault(source));
        var least = Math.Min(covered, Math.Min(one.CountOf(source), other.CountOf(source)));
        return ends.Where(end => others.TryGetValue(end.Key, out var hash) && hash == end.Value).Select(static end => end.Key)
            .Append(least).Max();
    }

    private void Note(Source source)
    {
        ref var ends = ref CollectionsMarshal.GetValueRefOrAddDefault(_ends, source, out _);
        (ends ??= [])[_continuity.LastSequenceOf(source)] = _continuity.HeadOf(source).Prefix;
    }
}
