using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// An index of the accepted answers after a lease. An answer is decided after the action that it answers, so the lease keeps all that its
/// effect may ask for. All members need the store's lock.
/// </summary>
internal sealed class AcceptedAnswers<TState>(Lease lease)
{
    private readonly Dictionary<string, List<string>> _actionsByCall = [];

    // For each call in the index, the position after the confirmation with its first answer.
    private readonly Queue<(ulong End, string Call)> _order = [];
    private StoredConfirmations<TState>? _stored;
    private int _rebuilds = -1;
    private ulong _readUntil;

    /// <summary>Reads some more confirmations, and forgets those that the lease has passed.</summary>
    /// <returns>The hashes of a call's accepted answers; <see langword="null"/> if there is more to read first.</returns>
    public List<string>? TryFind(string call, Authority<TState> authority)
    {
        var order = authority.Order;
        var chain = order.Chain;
        if (order.MustRebuild) return null;
        var isSameChain = order.Rebuilds == _rebuilds;
        var cursor = lease.Cursor;
        var start = chain.FindShared(cursor.Hash, cursor.Position);
        while (_order.TryPeek(out var oldest) && (!isSameChain || oldest.End <= start)) _actionsByCall.Remove(_order.Dequeue().Call);
        _readUntil = isSameChain ? Math.Max(_readUntil, start) : start;
        _rebuilds = order.Rebuilds;
        foreach (var confirmation in ReadSome(authority))
        {
            _readUntil = confirmation.End.Position;
            foreach (var decision in confirmation.ReadDecisions())
            {
                if (decision.Cause is not null || decision.Key.Source.Peer != authority.Self.Peer) continue;
                var value = FindHeader(decision.Key, authority.Parts.Feeds)?.Answer;
                if (AnswerTag.Read(value, authority.Context.Encryption) is not { } tag) continue;
                if (_actionsByCall.TryAdd(tag.Call, [])) _order.Enqueue((_readUntil, tag.Call));
                _actionsByCall[tag.Call].Add(tag.Action);
            }
        }

        var hasMore = _readUntil < chain.Start.Position || chain.KeptAfter(_readUntil).Any();
        return hasMore ? null : [.. _actionsByCall.GetValueOrDefault(call) ?? []];
    }

    /// <summary>Finds the batch in which an update was written first: in its feed, or among those that a fork has cut off.</summary>
    public static BatchHeader? FindHeader(Origin key, FeedSet feeds) =>
        feeds.FindBatch(key) is var (feed, batch)
            ? feed[batch].Header
            : feeds.Evidence.Of(key.Source).Where(cutOff => cutOff.After.Prefix == key.Batch)
                .Select(static cutOff => cutOff.Batch.Header).FirstOrDefault();

    private IEnumerable<Confirmation> ReadSome(Authority<TState> authority)
    {
        var chain = authority.Order.Chain;
        if (_readUntil >= chain.Start.Position) return chain.KeptAfter(_readUntil).Take(FinalUpdates<TState>.MostConfirmations);
        if (_stored is not { IsValid: true }) _stored = new(authority.Order, authority.Parts.Feeds, authority.Context.Encryption);
        return _stored.ReadSome().Where(confirmation => confirmation.End.Position > _readUntil);
    }
}
