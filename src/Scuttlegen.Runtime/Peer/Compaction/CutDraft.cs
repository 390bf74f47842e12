using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The data for a new cut: the history and the feeds at one moment. <see cref="Write"/> may run on any thread while the store is used.
/// </summary>
/// <param name="lastCut">The cut with which the log begins until now, if there is one.</param>
/// <param name="store">The store and room.</param>
/// <param name="table">The store's reducers and codecs.</param>
/// <param name="history">
/// The history. It holds all updates of the feeds. Its only other updates are newer ones of this peer that are in no feed yet.
/// </param>
/// <param name="ownIndex">The index of this peer's source.</param>
/// <param name="feeds">The feeds. If signatures are required, the author's signatures cover all batches in them.</param>
/// <param name="reissues">
/// The re-issues that take effect. A re-issue is an update that was written again because a fork had cut off the original (<c>Origin</c>).
/// <c>KeptPlace</c> is the original's place in the history, if the re-issue has kept it.
/// </param>
/// <param name="encryption">Decrypts the batches. Only this draft uses it.</param>
/// <param name="missingState">Why this peer's state lacks data that other peers have; <see langword="null"/> if no reason is known.</param>
internal sealed class CutDraft<TState>(
    CutChain? lastCut,
    StoreId store,
    ReplayTable<TState> table,
    History<TState> history,
    int ownIndex,
    ImmutableArray<FeedCopy> feeds,
    ImmutableArray<(Origin Origin, Reissue Reissue, HistoryPlace? KeptPlace)> reissues,
    RoomEncryption encryption,
    string? missingState)
{
    /// <summary>The end of the error message that refuses a snapshot because the state has no version.</summary>
    public const string NoVersion = "later versions of the application could not read the snapshot. Set StateVersion = 1 in [GossipStore].";

    public ReplayTable<TState> Table { get; } = table;

    public ImmutableArray<FeedCopy> Feeds { get; } = feeds;

    public RoomEncryption Encryption { get; } = encryption;

    /// <summary>Chooses what to cover in a store with an authority; <see langword="null"/> in other stores.</summary>
    public ConfirmedCut? Confirmed { get; init; }

    /// <summary>The latest logical time of the batches in <see cref="Feeds"/>.</summary>
    public ulong LastTime { get; init; }

    /// <summary>After writing: the authors whose unreadable updates were left out, because they could not write.</summary>
    public HashSet<PeerId> PassedOver { get; } = [];

    /// <summary>Writes the snapshot.</summary>
    /// <param name="options">What to cover.</param>
    /// <param name="now">The current wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <returns><see langword="null"/> if there is nothing new to cover and nothing to forget.</returns>
    /// <exception cref="CutRefusedException">
    /// The snapshot would lose data that this peer cannot read, or the state would be different after it was read again.
    /// </exception>
    public WrittenSnapshot? Write(CutOptions options, long now)
    {
        var date = options.OlderThan <= TimeSpan.Zero ? long.MaxValue : now - (long)options.OlderThan.TotalMilliseconds;
        var before = Feeds.Select(static feed => feed.Covered).OfType<CoveredFeed>().ToList();
        if (Confirmed is not null) return WriteConfirmed(options, date, now, before);
        var time = FindTime(date);
        if (time == 0 && before.Count == 0) return null;

        // Count the updates whose logical time is at most `time`. They are exactly those before this stamp, because the default source
        // sorts before all others.
        var count = history.CountUpTo(new Stamp(time + 1, default));
        ThrowIfDataIsLost(options, time);
        var covered = Cover(time, now, now - (long)options.Remember.TotalMilliseconds);
        var updates = Snapshot.CountOf(covered);
        var forgotten = Snapshot.CountForgotten(covered);
        if (updates <= Snapshot.CountOf(before) && forgotten <= Snapshot.CountForgotten(before)) return null;
        var state = history.StateAfter(count);
        var bytes = WriteState(Table, covered, state, encryption: Encryption);
        return new(bytes, StateHash.Of(Table, state), updates, forgotten, CountBytes(covered), time, Table.OwnerIn(state));
    }

    /// <summary>Writes the state after all updates, or after the confirmed ones, so that another store can begin with it.</summary>
    /// <param name="giveUpUnreadable">Whether to write the state although it lacks data that this peer cannot read.</param>
    /// <inheritdoc cref="Write" path="/exception"/>
    public StateSnapshot Export(bool giveUpUnreadable)
    {
        if (!giveUpUnreadable && FindLoss(ulong.MaxValue) is { } loss)
        {
            throw new CutRefusedException(
                $"The state was not exported, because {loss} Export on a peer with the newest version and all room keys. If there is "
                + $"none, pass {nameof(giveUpUnreadable)}: true.");
        }

        var state = history.Confirmed is { } confirmed ? confirmed.State : history.State;
        var bytes = WriteState(Table, covered: [], state);
        DecodedSnapshot<TState>.ReadBack(Table, bytes, StateHash.Of(Table, state));
        return new StateSnapshot(bytes);
    }

    /// <summary>Writes a snapshot of a state, so that the given encryption can encrypt it in place.</summary>
    /// <exception cref="CutRefusedException">
    /// The state has no version, or it would be different after it was read again.
    /// </exception>
    public static ArraySegment<byte> WriteState(
        ReplayTable<TState> table, List<CoveredFeed> covered, TState state, CoveredOrder? order = null, RoomEncryption? encryption = null)
    {
        if (table.StateVersion == 0) throw new CutRefusedException($"No snapshot was made: {NoVersion}");
        using var buffer = new GrowingBuffer();
        var notes = new ReadBackCheck();
        var writer = new CborWriter(buffer) { IsCompact = true, ChecksCodecs = true, Check = notes };
        Snapshot.WriteHead(ref writer, covered, order is null ? table.StateVersion : CoveredOrder.Marker);
        if (order is not null)
        {
            writer.WriteArrayHeader(3);
            order.Write(ref writer);
            writer.WriteUInt32((uint)table.StateVersion);
        }

        var start = writer.Length;
        try
        {
            table.WriteState(state, ref writer);
        }
        catch (InsufficientExecutionStackException exception)
        {
            throw TooDeep(exception);
        }

        if ((writer.Loss ?? StateReadBack.FindLoss(table, state, writer.Written[start..], notes)) is { } loss)
            throw new CutRefusedException($"No snapshot was made, because the state would be different after it was read again: {loss}.");
        var bytes = encryption?.AllocatePlaintext(writer.Length) ?? GC.AllocateUninitializedArray<byte>(writer.Length);
        buffer.MoveTo(bytes);
        return bytes;
    }

    public static CutRefusedException TooDeep(Exception cause) =>
        new($"No snapshot was made, because the state is {WireLimits.TooDeep}.", cause);

    /// <summary>Writes the snapshot of a store with an authority.</summary>
    private WrittenSnapshot? WriteConfirmed(CutOptions options, long date, long now, List<CoveredFeed> before)
    {
        var (covered, order, time) = Confirmed!.Cover(store, Feeds, Encryption, date, now, now - (long)options.Remember.TotalMilliseconds);
        var (updates, forgotten) = (Snapshot.CountOf(covered), Snapshot.CountForgotten(covered));
        var decided = (int)(order.End.Position - Confirmed.FirstPosition);
        var isNew = decided > 0 || updates > Snapshot.CountOf(before) || forgotten > Snapshot.CountForgotten(before);
        if (!isNew && (options.IsCheckpoint || !Confirmed.MayHoldForgotten)) return null;
        ThrowIfDataIsLost(options, time);

        // This peer's local actions stand between the confirmed updates.
        var count = decided;
        foreach (var local in history.FindLocalActions()) count += local < count ? 1 : 0;
        var state = history.StateAfter(count);
        var bytes = WriteState(Table, covered, state, order, Encryption);
        return new(bytes, StateHash.Of(Table, state), updates, forgotten, CountBytes(covered), time, Table.OwnerIn(state));
    }

    private void ThrowIfDataIsLost(CutOptions options, ulong time)
    {
        if (options.GiveUpUnreadable || FindLoss(time) is not { } loss) return;
        throw new CutRefusedException(
            $"The log was not cut, because {loss} Cut on a peer with the newest version and all room keys. If there is none, set "
            + $"{nameof(CutOptions)}.{nameof(CutOptions.GiveUpUnreadable)}: all peers then go on from this peer's state.");
    }

    /// <summary>
    /// Finds the logical time up to which the cut covers updates; 0 if there is nothing to cover. Ideally, the cut covers exactly the
    /// updates that were written before <paramref name="date"/>. If the clock of a peer was wrong, such a logical time may not exist. So
    /// this method chooses the time that misplaces the fewest updates: older ones that are not covered, and newer ones that are. Then it
    /// lowers that time until each batch is either covered as a whole or not at all.
    /// </summary>
    private ulong FindTime(long date)
    {
        // `wrong` is the number of misplaced updates if the cut ends after the current entry, minus that number if nothing is covered.
        // Covering an update from before the date lowers it by 1, and covering a newer one raises it by 1.
        // If all updates are old enough, the dates of those in a saved state do not matter, so they need not be read from the storage.
        var (time, stretches) = date == long.MaxValue
            ? (history.UnloadedUntil, history.Loaded.Stretches.AsEnumerable())
            : (0UL, history.Stretches);
        var (wrong, fewest) = (0L, 0L);
        foreach (var stretch in stretches)
        {
            foreach (ref readonly var entry in stretch.Span)
            {
                // End the cut before the first update of this peer that is in no feed yet, because that update cannot be covered.
                if (entry.Source == ownIndex && entry.Sequence > Feeds[ownIndex].LastSequence)
                    return BetweenBatches(Math.Min(time, entry.Time - 1));
                wrong += entry.WallClock < date ? -1 : 1;
                if (wrong < fewest) (fewest, time) = (wrong, entry.Time);
            }
        }

        // A re-issue with its former place has a later time in its feed than in the history. A cut up to now has to reach that too.
        return BetweenBatches(date == long.MaxValue ? Math.Max(time, LastTime) : time);
    }

    /// <summary>The latest logical time, at or before <paramref name="time"/>, that does not divide a batch.</summary>
    private ulong BetweenBatches(ulong time)
    {
        // A span is a range of logical times that the cut must cover as a whole or not at all.
        var spans = new List<(ulong First, ulong Last)>();
        foreach (var header in Feeds.SelectMany(static feed => feed.Batches).Select(static batch => batch.Header))
        {
            if (header.LastTime > header.BaseTime && header.BaseTime <= time) spans.Add((header.BaseTime, header.LastTime));
        }

        // A re-issue may have kept its former place. The cut must cover both that place and the re-issue's batch, or neither.
        foreach (var (_, reissue, kept) in reissues)
        {
            if (kept is { } position && position.Time <= time) spans.Add((position.Time, reissue.Stamp.Time));
        }

        // If the time divides a span, lower it to just before that span. Go from the latest span to the earliest, so that a lowered time
        // cannot fall into a span that was checked already.
        spans.Sort(static (x, y) => y.First.CompareTo(x.First));
        foreach (var (first, last) in spans)
        {
            if (first <= time && last > time) time = first - 1;
        }

        return time;
    }

    /// <summary>Returns the parts of the feeds that the snapshot covers, in the order of the sources.</summary>
    /// <param name="time">The highest logical time to cover.</param>
    /// <param name="now">As in <see cref="FeedCopy.Cover"/>.</param>
    /// <param name="forgetUntil">As in <see cref="FeedCopy.Cover"/>.</param>
    private List<CoveredFeed> Cover(ulong time, long now, long forgetUntil)
    {
        var reissued = reissues.Where(item => item.Reissue.Stamp.Time <= time).ToList();
        var origins = reissued.ToLookup(static item => item.Origin.Source, static item => item.Origin);
        var kept = reissued.Select(static item => item.KeptPlace).OfType<HistoryPlace>().ToLookup(static position => position.Source);
        var covered = new SortedDictionary<Source, CoveredFeed>();
        for (var i = 0; i < Feeds.Length; i++)
        {
            var part = Feeds[i].Cover(time, origins[Feeds[i].Source], now, forgetUntil);

            // For each feed, record the last place (sequence and logical time) that a covered re-issue has kept from its original. No later
            // re-issue may get that place or an earlier one.
            foreach (var position in kept[i].Where(position => position.Sequence > part.KeptSequence))
                part = part with { KeptSequence = position.Sequence, KeptTime = position.Time };
            if (part.Sequence > 0 || part.Reissued.Length > 0 || part.KeptSequence > 0) covered.Add(part.Source, part);
        }

        // The original of a re-issue may come from a source of which this peer has no feed. List that source, too, with nothing but its
        // re-issued updates.
        foreach (var group in origins.Where(group => !covered.ContainsKey(group.Key)))
        {
            covered.Add(group.Key, CoveredFeed.Nothing(store, group.Key) with { Reissued = CoveredReissue.Join(covered: [], group) });
        }

        return [.. covered.Values];
    }

    /// <summary>The size of all covered updates, including those that earlier cuts covered.</summary>
    private ulong CountBytes(List<CoveredFeed> covered)
    {
        var ends = covered.ToDictionary(static feed => feed.Source, static feed => feed.Sequence);
        var bytes = lastCut?.Record.Bytes ?? 0;
        foreach (var feed in Feeds)
        {
            var end = ends.GetValueOrDefault(feed.Source);
            foreach (var batch in feed.Batches.TakeWhile(batch => batch.Header.LastSequence <= end)) bytes += (ulong)batch.Length;
        }

        return bytes;
    }

    /// <summary>Says what a snapshot of the updates up to a logical time would lose; <see langword="null"/> if nothing.</summary>
    private string? FindLoss(ulong time)
    {
        if (Confirmed is not null) return missingState ?? Confirmed.Loss ?? Confirmed.FindSkippedMembers(Table, Feeds, Encryption);
        var batches = Feeds.SelectMany(static (feed, index) => feed.Batches.Select(batch => (feed.Source, index, batch)));
        return missingState ?? new UnreadData<TState>(Table, history, batches, Encryption).Find(time, PassedOver);
    }
}

/// <summary>A snapshot, before it is encrypted.</summary>
/// <param name="Bytes">Its bytes. Encrypting overwrites them.</param>
/// <param name="StateHash">The hash of the state in it.</param>
/// <param name="Updates">How many updates it covers.</param>
/// <param name="Forgotten">How many of them are forgotten.</param>
/// <param name="CoveredBytes">The size of the covered updates, in bytes.</param>
/// <param name="Time">The highest logical time that it covers.</param>
/// <param name="Owner">The owner of the store according to the state in it, if the state has one.</param>
internal sealed record WrittenSnapshot(
    ArraySegment<byte> Bytes, ChainHash StateHash, ulong Updates, ulong Forgotten, ulong CoveredBytes, ulong Time, PeerId? Owner);

/// <summary>A feed at one moment.</summary>
/// <param name="Source">The source.</param>
/// <param name="Covered">The part that the current snapshot covers, if there is one.</param>
/// <param name="Start">The chain hash before the first batch.</param>
/// <param name="LastSequence">The last sequence of the feed.</param>
/// <param name="Batches">The batches after the covered part. They can be enumerated on any thread.</param>
internal sealed record FeedCopy(Source Source, CoveredFeed? Covered, ChainHash Start, ulong LastSequence, BatchSnapshot Batches)
{
    /// <summary>Extends the covered part by all batches up to a logical time.</summary>
    /// <param name="time">The time.</param>
    /// <param name="reissued">Updates of this source that are covered because another incarnation wrote them again.</param>
    /// <param name="now">The current wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <param name="forgetUntil">The new cut forgets the updates that were covered by cuts made at this wall-clock time or earlier.</param>
    public CoveredFeed Cover(ulong time, IEnumerable<Origin> reissued, long now, long forgetUntil)
    {
        var (sequence, last, hash) = (Covered?.Sequence ?? 0, Covered?.Time ?? 0, Start);
        var batches = new List<ulong>(Covered?.DecodeBatches() ?? []);
        foreach (var batch in Batches)
        {
            if (batch.Header.LastTime > time) break;
            (sequence, last, hash) = (batch.Header.LastSequence, batch.Header.LastTime, hash.Next(batch.HeaderBytes, batch.BodyBytes));
            batches.Add(hash.Prefix);
        }

        // Each CoveredEnd says when a cut was made, and up to which sequence it covered this feed. If an earlier cut is dated in the
        // future, because the clock of its maker was ahead, change its date to now. Otherwise its updates would be forgotten late.
        var ends = (Covered?.Ends ?? []).Select(end => end with { WallClock = Math.Min(end.WallClock, now) }).ToList();
        if (sequence > (Covered?.Sequence ?? 0)) ends.Add(new CoveredEnd(now, sequence, batches.Count));

        // Forget the feed up to the end of the last cut that was made at or before forgetUntil. Remove the ends, batches and re-issues of
        // the forgotten part from the lists of the snapshot.
        var newlyForgotten = ends.FindLast(end => end.WallClock <= forgetUntil);
        var lastForgotten = Math.Max(newlyForgotten.Sequence, Covered?.Forgotten ?? 0);
        var remainingEnds = ends
            .Where(end => end.Sequence > lastForgotten)
            .Select(end => end with { Batches = end.Batches - newlyForgotten.Batches });
        var remainingReissues = CoveredReissue.Join(Covered?.Reissued ?? [], reissued)
            .Where(item => item.FirstSequence + item.Count > lastForgotten + 1);
        return new CoveredFeed(
            Source,
            sequence,
            last,
            hash,
            lastForgotten,
            ForgottenChain: newlyForgotten.Batches > 0 ? batches[newlyForgotten.Batches - 1] : Covered?.ForgottenChain ?? 0,
            CoveredFeed.EncodeBatches(batches[newlyForgotten.Batches..]),
            [.. remainingEnds],
            [.. remainingReissues],
            Covered?.KeptSequence ?? 0,
            Covered?.KeptTime ?? 0);
    }
}
