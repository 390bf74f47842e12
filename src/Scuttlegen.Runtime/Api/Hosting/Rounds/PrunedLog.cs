using System.Buffers.Binary;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Says how much of a log is pruned. The local value <c>decisions/pruned</c> has, in 8 bytes, the position before which the copies in the
/// application's database are pruned too.
/// </summary>
internal sealed class PrunedLog<TState>(FinalLog<TState> log)
{
    private const string ValueKey = "decisions/pruned", ExpiryKey = "decisions/expiring";
    private const uint SequencesAtOnce = 64;

    /// <summary>Changes with each cut that may have pruned updates; 0 if none has.</summary>
    public ulong Revision => log.Access.Read(static replica => replica.Cut?.Record is { Forgotten: > 0 } cut ? cut.Number : 0);

    /// <summary>When the room has to make a checkpoint to keep its horizon; <see langword="null"/> if never.</summary>
    public DateTimeOffset? NextCheckpoint => log.Access.Read(static replica => replica.Checkpoints?.NextPruning) is { } time
        ? DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(time, 0, BatchHeader.MaxWallClock))
        : null;

    /// <summary>Has the copies pruned as far as the log is.</summary>
    /// <param name="prune">Gets the range of the newly pruned positions, and the date of the first update that the log still has.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public async Task FollowAsync(Func<long, long, DateTimeOffset, Task> prune, CancellationToken cancellationToken)
    {
        var end = log.End.Updates;
        await log.Driver.WhenStoredAsync(cancellationToken).ConfigureAwait(false);
        if (FindFirstKept(end) is not var (before, date)) return;
        var stored = await log.Values.ReadValueAsync(ValueKey, cancellationToken).ConfigureAwait(false);
        var from = stored is { Length: sizeof(long) } ? BinaryPrimitives.ReadInt64BigEndian(stored) : 0;
        if (from >= before) return;
        await prune(from, before, date).ConfigureAwait(false);
        var value = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(value, before);
        await log.Values.WriteValueAsync(ValueKey, value, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Has old keys deleted. A pruned row has no date, so the local value <c>decisions/expiring</c> keeps a position, and a time by which
    /// all earlier decisions were made. It moves on when those keys have expired.
    /// </summary>
    /// <param name="pruned">The position before which the log is pruned.</param>
    /// <param name="date">The date of the update at that position.</param>
    /// <param name="age">How old a key must be.</param>
    /// <param name="forget">Deletes the keys before a position.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public async Task ExpireAsync(
        long pruned, DateTimeOffset date, TimeSpan age, Func<long, Task> forget, CancellationToken cancellationToken)
    {
        if (await log.Values.ReadValueAsync(ExpiryKey, cancellationToken).ConfigureAwait(false) is { Length: 2 * sizeof(long) } stored)
        {
            var time = BinaryPrimitives.ReadInt64BigEndian(stored.AsSpan(sizeof(long)));
            if (log.Time.GetUtcNow().ToUnixTimeMilliseconds() - time < age.TotalMilliseconds) return;
            await forget(Math.Min(pruned, BinaryPrimitives.ReadInt64BigEndian(stored))).ConfigureAwait(false);
        }

        var value = new byte[2 * sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(value, pruned);
        BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(sizeof(long)), date.ToUnixTimeMilliseconds());
        await log.Values.WriteValueAsync(ExpiryKey, value, cancellationToken).ConfigureAwait(false);
    }

    /// <returns><see langword="null"/> if the storage keeps updates that devices have pruned.</returns>
    private (long Position, DateTimeOffset Date)? FindFirstKept(long end)
    {
        if (log.Driver.Lookup is not { } storage) return null;
        var (feeds, encryption) = log.Read(static authority => (ListFeeds(authority), authority.Context.Encryption.ForAnotherThread()));
        var first = (Position: end, Date: log.Time.GetUtcNow());
        foreach (var (source, forgotten, last) in feeds)
        {
            if (forgotten > 0 && PageServer.ReadLast(storage, source, forgotten).Any()) return null;
            var found = new ConfirmationChain(start: default);
            var reader = new ConfirmationReader(found, encryption);
            for (var next = forgotten + 1; next <= last && !found.Loose.Any(); next += SequencesAtOnce)
            {
                foreach (var batch in storage.Read(source, next, next + SequencesAtOnce - 1))
                    reader.Read(source, Batch.ReadStored(batch.Header.Span, batch.Body.Span, default));
            }

            if (found.Loose.MinBy(static each => each.Position) is { } kept && (long)kept.Position < first.Position)
                first = ((long)kept.Position, DateTimeOffset.FromUnixTimeMilliseconds(kept.WallClock));
        }

        return first;
    }

    private static List<(Source Source, ulong Forgotten, ulong Last)> ListFeeds(Authority<TState> authority) =>
    [
        .. from index in Enumerable.Range(0, authority.Parts.Feeds.Count)
           let feed = authority.Parts.Feeds[index]
           where authority.Order.IsAuthority(feed.Source.Peer)
           select (feed.Source, feed.Covered?.Forgotten ?? 0, feed.LastSequence),
    ];
}
