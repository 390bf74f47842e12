using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// The order of a store with an authority: first the updates that the best chain of confirmations has decided, then the pending ones in
/// stamp order. All of that follows from the feeds. While they only grow, this class reads what is new. After anything else, such as a fork
/// or a cut, it reads them again.
/// </summary>
internal sealed class ConfirmedOrder<TState> : IUpdateOrder<TState>
{
    private readonly ModuleContext _context;
    private readonly ReplayTable<TState> _table;
    private readonly FeedSet _feeds;
    private readonly IConfirmingFeed _own;
    private readonly Timeline<TState> _timeline;
    private readonly SourceNames _names;

    private OrderStart<TState> _start;

    // The saved state with which the confirmed part begins; null if it begins with _start.
    private SavedOrder<TState>? _saved;
    private ConfirmationReader _reader;
    private bool _mustRebuild = true;
    private bool _hasUnread;

    // Whether ForgetShown was called since the feeds were last read from their beginning.
    private bool _hasForgotten;

    // The next change of the history. _confirmed is null as long as it only adds pending updates, which are in _incoming.
    private ConfirmedChange<TState>? _confirmed;
    private List<LogEntry> _incoming = [];
    private ConfirmedView _view = ConfirmedView.Empty;

    // The chain of the last change, and how many of its verdicts the next change takes back.
    private (ConfirmationChain Chain, ConfirmedView View)? _taken;
    private ulong _lost;

    /// <exception cref="ArgumentException">The store requires signatures, but has no genesis that names its authority.</exception>
    public ConfirmedOrder(
        ModuleContext context, ReplayTable<TState> table, FeedSet feeds, IConfirmingFeed own, Timeline<TState> timeline, Waits waits)
    {
        if (feeds.Signatures.AreRequired && context.Options.Genesis is null)
        {
            throw new ArgumentException(
                $"The store '{table.StoreName}' has an authority, which is the owner that its genesis names. "
                + $"Set {nameof(StoreOptions)}.{nameof(StoreOptions.Genesis)} on all peers. "
                + "A signed log that began without an owner cannot get one: export its state, and begin a new store with that.");
        }

        (_context, _table, _feeds, _own, _timeline) = (context, table, feeds, own, timeline);
        (_names, Waits) = (new SourceNames(feeds), context.Options.IsAuthority ? waits : null);
        _start = new OrderStart<TState>(Cut: null, timeline.State, CoveredOrder.Empty(context.Store, cut: null));
        (Chain, Decided, Pending, _reader) = CreateReaders(_start.Covered.End);
    }

    /// <summary>The peer that may confirm; <see langword="null"/> in a store without signatures, where any peer may.</summary>
    public PeerId? Authority => _feeds.Signatures.AreRequired ? _start.Cut?.Record.NextCutter ?? _context.Options.Genesis!.Owner : null;

    /// <summary>All peers that have been the authority. They replace <see cref="Authority"/> when a covered history is read.</summary>
    public IReadOnlySet<PeerId>? Authorities { get; set; }

    /// <summary>Whether a host lets the authority decide the updates of an author now; <see langword="null"/> without a host.</summary>
    public Func<PeerId, bool>? MayConfirm { get; set; }

    /// <summary>The positions that effects have reached, each with the hash of its confirmation. They may be on another chain.</summary>
    public ImmutableArray<(UInt128 Hash, ulong Position)> Leased
    {
        get;
        set
        {
            field = value;
            var first = KeepFrom;
            Chain.Kept?.RemoveAll(confirmation => confirmation.End.Position <= first);
        }
    } = [];

    /// <summary>
    /// The first position that effects still need; <see langword="null"/> if there are no effects. Cuts end there at the latest, and
    /// the chain keeps its later confirmations.
    /// </summary>
    public ulong? KeepFrom => Leased.IsEmpty ? null : Leased.Min(lease => Chain.FindShared(lease.Hash, lease.Position));

    /// <summary>Whether effects still need some of the decided updates.</summary>
    public bool AreEffectsBehind => KeepFrom < Chain.End.Position;

    /// <summary>Whether effects need updates that only the storage has.</summary>
    public bool AreEffectsFarBehind => KeepFrom < Chain.Start.Position;

    /// <summary>How often a cut, a fork or a rival chain has made the order begin again.</summary>
    public int Rebuilds { get; private set; }

    /// <summary>Whether <see cref="Chain"/> has to be read again before it fits <see cref="Start"/> and the feeds.</summary>
    public bool MustRebuild => _mustRebuild;

    public ConfirmationChain Chain { get; private set; }

    public DecidedUpdates Decided { get; private set; }

    public PendingUpdates<TState> Pending { get; private set; }

    /// <summary>Set on the authority.</summary>
    public Waits? Waits { get; }

    /// <inheritdoc cref="ConfirmedChange{TState}.LatestLocalTime"/>
    public ulong? LatestLocalTime { get; set; }

    public OwnVerdicts OwnVerdicts { get; } = new();

    public Predictions Predictions => field ??= new Predictions(_feeds, _own);

    /// <summary>The cut with which the log begins, and what it keeps of the order.</summary>
    public OrderStart<TState> Start => _start;

    /// <summary>The confirmations that the history shows.</summary>
    public ConfirmedView Shown { get; private set; } = ConfirmedView.Empty;

    /// <summary>Whether the confirmed state of the history results from the whole chain.</summary>
    public bool IsShown => !_mustRebuild && Shown.End == Chain.End && _timeline.Cut == _start.Cut;

    /// <summary>
    /// Whether the confirmed state results from all that the feeds hold. A confirmation that was just written may have new updates,
    /// which were never pending.
    /// </summary>
    public bool IsSettled =>
        IsShown && Pending.IsEmpty && (Waits is null || !IsAuthority(_own.Feed.Source.Peer) || _reader.HasRead(_own.Feed));

    /// <summary>Whether all confirmations that were read form one chain, this build can read them, and the last change is of it.</summary>
    public bool HasPlainChain =>
        !_mustRebuild && _taken?.Chain == Chain && !Chain.Loose.Any() && !HasLockedConfirmations && Unreadable is null;

    /// <summary>The authority's feeds, each with the number of its batches that were read.</summary>
    public IEnumerable<KeyValuePair<Feed, int>> ReadFeeds => _reader.Progress.Where(read => IsAuthority(read.Key.Source.Peer));

    /// <summary>The feeds of the saved state with which the history begins.</summary>
    public ImmutableArray<FeedOutline> SavedFeeds => _saved?.Feeds ?? [];

    /// <summary>Set if this build cannot read an accepted update of the chain.</summary>
    public UpgradeNeeded? Unreadable => _view.Unreadable;

    /// <summary>
    /// Whether a batch of the authority cannot be decrypted. Without signatures, only this peer and the writer of the last confirmation
    /// count as the authority here. Otherwise any device with another room key would pause it.
    /// </summary>
    public bool HasLockedConfirmations => _reader.Locked.Count > 0
        && _reader.Locked.Any(peer => Authority is not null || peer == _own.Feed.Source.Peer || peer == Chain.End.Writer?.Peer);

    public bool HasChanges => _mustRebuild || _hasUnread || _confirmed is not null || _incoming.Count > 0;

    /// <summary>The store reports its pending updates instead.</summary>
    public int StagedCount => 0;

    /// <summary>Identifies the confirmations that the history shows.</summary>
    public ulong ShownHash => (ulong)Shown.End.Hash;

    private IEnumerable<Feed> ConfirmingFeeds =>
        Enumerable.Range(0, _feeds.Count).Select(index => _feeds[index]).Where(feed => IsAuthority(feed.Source.Peer));

    /// <summary>Whether a peer's confirmations count.</summary>
    public bool IsAuthority(PeerId peer) => Authorities?.Contains(peer) ?? (Authority is not { } authority || peer == authority);

    /// <summary>Says why the authority holds back the updates of a writer, if an upgrade would end that.</summary>
    public UpgradeNeeded? FindHeldBack()
    {
        if (FindUnreadableOfWriter(lacksKey: false) is not { } update) return null;
        return new UpgradeNeeded($"It holds back updates of {update.Key.Source:S}. {WhyUnreadable(update.Entry, update.Header.Version)}");
    }

    /// <summary>Finds a writer's pending update that this peer cannot read, for lack of a room key or for another reason.</summary>
    public PendingUpdate? FindUnreadableOfWriter(bool lacksKey) => Pending.Unreadable.FirstOrDefault(update =>
        lacksKey == (update.Entry.Cause?.Reason == UnappliedReason.MissingRoomKey)
        && _table.MayWriteIn(_timeline.State, update.Key.Source.Peer));

    /// <summary>Lets the order begin with a cut. The feeds must already begin after it.</summary>
    public void BeginWith(SignedCut cut, TState state, CoveredOrder? covered)
    {
        _start = new OrderStart<TState>(cut, state, covered ?? CoveredOrder.Empty(_context.Store, cut));
        Rebuild();
    }

    public void Rebuild()
    {
        _mustRebuild = true;
        _saved = null;
        Rebuilds++;
    }

    /// <summary>Lets the next change build the history again, but only from the saved state on.</summary>
    public void RebuildAfterSaved() => _mustRebuild = true;

    /// <summary>Whether a saved state has to list a rejection, however old it is. A hosted room needs only its own.</summary>
    public bool MustSave(Decision rejected) =>
        _context.Options.Hosting?.Limits is null || !rejected.Places.IsEmpty || rejected.Stamp.Source.Peer == _context.Self.Peer;

    public void KeysAdded()
    {
        if (_reader.Locked.Count > 0 || _timeline.Decoder.Locked.Count > 0) Rebuild();
    }

    /// <summary>Does nothing: <see cref="Read"/> finds the update once it is in its feed.</summary>
    public void Stage(in LogEntry entry)
    {
    }

    /// <summary>Does nothing: <see cref="BeginWith"/> follows, with what the snapshot keeps of the order.</summary>
    public void CutBegun(HistoryStart<TState> start)
    {
    }

    /// <summary>Lets the history begin with a saved state when it is next built.</summary>
    /// <param name="saved">The state.</param>
    /// <param name="savedCount">The value of <see cref="UnloadedLog{TState}.SavedCount"/>.</param>
    public void Resume(SavedState<TState> saved, int savedCount) =>
        _saved = new SavedOrder<TState>(saved, savedCount, _start, _feeds, _timeline.Memory, IsAuthority);

    /// <summary>Decodes the updates that a saved state contains, in their confirmed order. Ends at the first unreadable one.</summary>
    /// <param name="saved">Describes the updates.</param>
    /// <param name="read">Reads the batches of a feed, up to a sequence.</param>
    public IEnumerable<SavedUpdate> ReadDecided(SavedLog saved, Func<Feed, ulong, IEnumerable<Batch>> read)
    {
        // Confirmations copy the updates of the other feeds. These feeds are read only to check them, and to count their unknown kinds.
        var feeds = saved.Feeds.Select(outline => (Outline: outline, Batches: read(_feeds.GetOrAdd(outline.Source), outline.LastSequence)))
            .ToLookup(feed => IsAuthority(feed.Outline.Source.Peer));
        foreach (var _ in feeds[false].SelectMany(static feed => feed.Batches))
        {
        }

        var (places, position) = (_start.Covered.GetPlaces(first: _start.Covered.End.Position), 0);
        var confirming = feeds[true].OrderBy(static feed => feed.Outline.Segments[^1].LastTime)
            .Select(static feed => (feed.Outline.Source, feed.Batches));
        foreach (var decision in SavedOrder<TState>.ReadDecisions(_start.Covered.End, confirming, _context.Encryption))
        {
            var entry = ToEntry(decision);
            if (IsUnreadable(decision, entry)) yield break;
            if (!decision.Places.IsEmpty) places = places.Add(decision.Stamp.Source, decision.Sequence, position, decision.Places);
            yield return new SavedUpdate(entry, places);
            position++;
        }
    }

    public void Follow(List<FeedChange> changes)
    {
        foreach (var change in changes)
        {
            if (change.IsShortened) _timeline.Decoder.Truncate(change.Feed.Index, change.LastSequence);

            // A saved state does not list the keys of its updates, so it cannot tell whether a re-issue repeats one of them.
            if (change.Removed.Count > 0 || (_saved is not null && change.Entered?.Header.Origin is not null)) Rebuild();

            // Nor can an order that has forgotten these keys. This peer's own re-issues follow a fork proof or evidence.
            if (_hasForgotten && change.Entered is not { Header.Origin: null }) Rebuild();
            if (_mustRebuild) continue;
            _hasUnread = true;
            Pending.Note(change.Feed);

            // A fork proof may give re-issues their former places.
            if (change.Entered is null) _confirmed ??= new ConfirmedChange<TState>(Start: null);
            if (!IsAuthority(change.Feed.Source.Peer)) continue;
            if (change.IsCutOff) _reader.ReadEvidence(change.Feed.Source, _feeds.Evidence);
            else _reader.Read(change.Feed);
        }

        // Decode the confirmed updates now, because the store gives its lock away between two calls.
        if (!_mustRebuild) Extend();
    }

    /// <summary>Reads what is new in the feeds, including this peer's own.</summary>
    public void Read()
    {
        // A confirmation counts only once it is durable. After a crash, the authority could otherwise decide its updates in another way.
        if (_own.IsStoringConfirmation) return;
        if (!_mustRebuild)
        {
            Pending.Note(_own.Feed);
            if (IsAuthority(_own.Feed.Source.Peer)) _reader.Read(_own.Feed);
            Extend();
        }

        if (_mustRebuild) _ = ReadInSteps().Count();
        Pending.Advance(_own.Feed, NoteReady);
        _hasUnread = false;
    }

    /// <summary>Reads the loaded feeds in steps, before the first change. Enumerate the result to its end.</summary>
    public IEnumerable<WorkStep> Load()
    {
        foreach (var step in ReadInSteps()) yield return step;
        foreach (var step in Pending.SkipDecided()) yield return step;
        Read();
    }

    /// <summary>
    /// Reads the confirmations of the loaded feeds in parts, so that the caller can take a change after each. Call <see cref="Load"/>
    /// afterwards, for the last part. It begins again if the chain has a rival.
    /// </summary>
    /// <returns>After each part, the share of the authority's bytes that is read, from 0 to 1.</returns>
    public IEnumerable<double> ReadInParts(long bytesPerPart)
    {
        BeginReading();
        var confirming = ConfirmingFeeds.OrderBy(static feed => feed.LastTime).ToList();
        var (all, partEnd) = (confirming.Sum(static feed => feed.Bytes), bytesPerPart);
        foreach (var feed in confirming)
        {
            while (!_mustRebuild && _reader.Read(feed, most: 1))
            {
                if (_reader.Bytes < partEnd) continue;
                partEnd = _reader.Bytes + bytesPerPart;
                Extend();
                _ = Pending.SkipDecided().Count();
                if (!_mustRebuild) yield return Math.Min(1, (double)_reader.Bytes / all);
            }
        }

        foreach (var feed in confirming) _reader.ReadEvidence(feed.Source, _feeds.Evidence);
        if (!_mustRebuild) Extend();

        // The next change must bring all pending updates, and TakeChange lists them all only if _confirmed is set.
        _confirmed ??= new ConfirmedChange<TState>(Start: null);

        // The application has not seen the verdicts of the parts. So if a rival chain replaces them, none is reported as lost.
        if (_mustRebuild) _taken = null;
    }

    /// <summary>Frees what only a fork or a rival chain would need of the shown confirmations. These then read all feeds again.</summary>
    public void ForgetShown()
    {
        _hasForgotten = true;
        Chain.BeginAt(Shown.End);
        Decided.ForgetBefore(Pending.FindFirstUndecided);
    }

    public LogChange<TState> TakeChange()
    {
        if (_mustRebuild) Read();
        var keepTheirIds = Pending.KeepTheirIds;
        var (confirmed, incoming) = (_confirmed, _incoming);
        confirmed?.LatestLocalTime = LatestLocalTime;
        (_confirmed, _incoming, LatestLocalTime) = (null, [], null);
        if (confirmed is null && (keepTheirIds || incoming.Count == 0))
            return new LogChange<TState>(Removed: null, Predictions.Filter(incoming));

        // Exchange all pending updates. Those that are dispatched from now on stay.
        var pending = keepTheirIds
            ? Pending.Ready.Values.SelectMany(static updates => updates)
            : PendingOrder.Arrange(Pending, _feeds, Decided);
        var (own, end) = (_own.Feed.Index, _own.Feed.LastSequence);
        var (view, lost, showVerdicts) = (_view, _lost, OwnVerdicts.Take());
        (_taken, _lost) = ((Chain, view), 0);
        var entries = Predictions.Filter([.. pending.Select(static update => update.Entry)]);
        return new LogChange<TState>(LogRemoval.OfLoaded(entry => entry.Source != own || entry.Sequence <= end), entries)
        {
            Confirmed = confirmed ?? new ConfirmedChange<TState>(Start: null),
            Shown = () =>
            {
                if (view.Unreadable is { } upgrade && upgrade != Shown.Unreadable) _context.Raise(upgrade);
                if (lost > 0) _context.Raise(new ConfirmationsLost((long)lost));
                Shown = view;
                showVerdicts();
            },
        };
    }

    /// <summary>Encodes what a saved state keeps of the order; <see langword="null"/> if the state cannot be saved now.</summary>
    public byte[]? Save() => IsSettled ? SavedOrder<TState>.Write(this, _feeds, _timeline) : null;

    /// <summary>Returns the extension <c>seen</c> for this peer's next batch.</summary>
    public byte[]? TakeSeen() => _names.TakeSeen(Decided, peer => _table.MayWriteIn(_timeline.State, peer));

    /// <summary>Finds out whether the history shows a verdict on an update.</summary>
    /// <param name="stamp">The stamp of the update.</param>
    /// <param name="cause">Why it is rejected; <see langword="null"/> if it is accepted, or if the snapshot no longer lists it.</param>
    public bool TryGetVerdict(Stamp stamp, out UnappliedCause? cause)
    {
        cause = Shown.Rejections.GetValueOrDefault(stamp)?.Decision.Cause;
        var isUnwritten = stamp.Source == _own.Feed.Source && stamp.Time > _own.Feed.LastTime;
        if (isUnwritten || OwnVerdicts.IsAwaited(stamp)) return false;
        return cause is not null || stamp.Time <= Shown.DecidedUntil.GetValueOrDefault(stamp.Source);
    }

    /// <summary>Decodes the original of a rejected update. Its action is <see langword="null"/> if no feed holds it any more.</summary>
    public Update FindOriginal(Decision decision)
    {
        var key = decision.Key;
        var entries = new List<LogEntry>();
        if (_feeds.FindBatch(key) is var (feed, batch))
            UpdateDecoder<TState>.Quiet(_table, _context.Encryption).DecodeBatch(feed[batch], key.Source, feed.Index, entries);

        var entry = entries.Find(entry => entry.Sequence == key.Sequence);
        var update = new Update(decision.Stamp, decision.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(decision.WallClock), null, null);
        return entry.Sequence == 0 ? update : WithAction(update, entry);
    }

    private (ConfirmationChain, DecidedUpdates, PendingUpdates<TState>, ConfirmationReader) CreateReaders(ChainEnd start)
    {
        var chain = new ConfirmationChain(start) { Kept = Leased.IsEmpty ? null : [], First = _start.Covered.End };
        var decided = new DecidedUpdates(source => _feeds.TryGet(source, out var feed) ? feed.Covered : null);
        var reader = new ConfirmationReader(chain, _context.Encryption) { Malformed = ReportMalformed };
        var pending = new PendingUpdates<TState>(_feeds, _context.Encryption, _timeline.Decoder, decided, _names, Waits)
        {
            HasBegun = () => chain.End.Writer is not null,
            MayConfirm = author => MayConfirm?.Invoke(author) != false,
            MayBeRejected = stamp => _view.Rejections.ContainsKey(stamp) || _saved?.MayOmitRejection(stamp) == true,
            FoundConfirmation = OwnVerdicts.Forget,
        };
        return (chain, decided, pending, reader);
    }

    private IEnumerable<WorkStep> ReadInSteps()
    {
        while (_mustRebuild)
        {
            foreach (var step in ReadAll()) yield return step;
        }
    }

    /// <summary>Builds the chain and the pending updates from all feeds.</summary>
    private IEnumerable<WorkStep> ReadAll()
    {
        BeginReading();
        foreach (var feed in ConfirmingFeeds)
        {
            while (_reader.Read(feed, BatchSection.BatchesPerStep)) yield return default;
            _reader.ReadEvidence(feed.Source, _feeds.Evidence);
        }

        // A chain from the start has no rival, because it is the best of all. One from a saved state may have.
        var joined = Chain.Extend(out var mayHaveRival);
        if (mayHaveRival && _saved is not null) Rebuild();
        foreach (var some in _mustRebuild ? [] : joined.Chunk(BatchSection.BatchesPerStep))
        {
            Apply([.. some]);
            yield return default;
        }

        _lost = _taken is var (former, view) ? Math.Max(Chain.CountLost(former, view.End), _view.CountLost(view)) : 0;
    }

    /// <summary>Lets the chain, the pending updates and the next change begin with the cut or the saved state.</summary>
    private void BeginReading()
    {
        var covered = _saved?.Covered ?? _start.Covered;
        (Chain, Decided, Pending, _reader) = CreateReaders(covered.End);
        foreach (var outline in _saved?.Feeds ?? [])
        {
            var feed = _feeds.GetOrAdd(outline.Source);
            Decided.Take(feed.Source, outline.LastSequence, outline.Segments[^1].LastTime);
            Pending.Skip(feed, outline.LastSequence);
            _reader.Skip(feed, outline.LastSequence);
        }

        foreach (var (source, sequence, time) in _saved?.Feedless ?? []) Decided.Take(source, sequence, time);
        var times = ImmutableDictionary.CreateBuilder<Source, ulong>();
        for (var i = 0; i < _feeds.Count; i++)
        {
            var feed = _feeds[i];
            if (Decided.LastTimeOf(feed.Source) is > 0 and var time) times[feed.Source] = time;

            // The decoder notes the locked batches again when it reads them.
            _timeline.Decoder.Truncate(i, last: 0);
            Pending.Note(feed);
        }

        var rejections = ImmutableDictionary.CreateBuilder<Stamp, Rejection>();
        foreach (var (_, rejection) in covered.Rejections) rejections[rejection.Decision.Stamp] = rejection;
        _view = new ConfirmedView(covered.End, covered.Terms, rejections.ToImmutable(), times.ToImmutable(), Unreadable: null);
        var places = covered.GetPlaces(first: _start.Covered.End.Position);
        _confirmed = new ConfirmedChange<TState>(new(_start.Cut, _saved is null ? _start.State : _saved.State, places, _saved?.Unloaded));
        _names.Clear();
        OwnVerdicts.BeginWith(covered, Decided);
        (_mustRebuild, _hasForgotten) = (false, false);
    }

    private void Extend()
    {
        if (!Chain.HasAdded) return;
        var joined = Chain.Extend(out var mayHaveRival);
        if (mayHaveRival) Rebuild();
        else Apply(joined);
    }

    /// <summary>Decodes the updates of confirmations that have joined the chain, and takes them out of the pending ones.</summary>
    private void Apply(List<Confirmation> joined)
    {
        var isInFeedOrder = true;
        foreach (var confirmation in joined)
        {
            var change = _confirmed ??= new ConfirmedChange<TState>(Start: null);
            var decisions = confirmation.ReadDecisions();
            _view = _view.After(confirmation, decisions);
            foreach (var decision in decisions)
            {
                var source = decision.Stamp.Source;
                isInFeedOrder &= decision.Key.Source == source && !_feeds.GetOrAdd(source).IsFrozen;
                Decided.Add(decision);
                if (source.Peer == _own.Feed.Source.Peer)
                    OwnVerdicts.Note(decision.Key, decision.Cause is null ? null : _view.Rejections[decision.Stamp]);
                Add(decision, change);
            }
        }

        if (joined.Count > 0) Pending.RemoveDecided(isInFeedOrder);
    }

    private void Add(Decision decision, ConfirmedChange<TState> change)
    {
        var entry = ToEntry(decision);
        if (!decision.Places.IsEmpty) change.Places[change.Entries.Count] = (decision.Stamp.Source, decision.Places);
        if (IsUnreadable(decision, entry) && _view.Unreadable is null)
        {
            var why = WhyUnreadable(entry, decision.Version);
            _view = _view with { Unreadable = new UpgradeNeeded($"The confirmed state ends before the update {decision.Stamp:S}. {why}") };
            change.FirstUnreadable = change.Entries.Count;
        }

        change.Entries.Add(entry);
    }

    private LogEntry ToEntry(Decision decision) => decision.ToEntry(_timeline.Decoder, _feeds.GetOrAdd(decision.Stamp.Source).Index);

    private bool IsUnreadable(Decision decision, in LogEntry entry) =>
        decision.Cause is null && (entry.Cause is not null || decision.Version > _timeline.Decoder.LatestVersion);

    private static string WhyUnreadable(in LogEntry entry, int version) => entry.Cause switch
    {
        null => $"Version {version} of the application wrote it.",
        { Reason: UnappliedReason.UnknownKind, Kind: { } kind } cause => $"{cause.Message} {UnknownKind.AdviceFor(kind)}",
        var cause => cause.Message,
    };

    private void NoteReady(PendingUpdate update)
    {
        var (entry, own) = (update.Entry, _own.Feed);
        var source = _feeds[entry.Source].Source;
        if (source != own.Source) _names.NoteReady(in entry);

        // Dispatching has appended this peer's new updates to the history already.
        if (source != own.Source || update.Header.Origin is not null) _incoming.Add(entry);
        if (source.Peer != own.Source.Peer) return;
        var stamp = update.Claim?.Stamp ?? new Stamp(entry.Time, source);
        var written = DateTimeOffset.FromUnixTimeMilliseconds(entry.WallClock);
        OwnVerdicts.Await(update.Key, WithAction(new Update(stamp, update.Claim?.Sequence ?? entry.Sequence, written, null, null), entry));
    }

    private Update WithAction(Update update, in LogEntry entry) =>
        entry.Kind == LogEntry.NoKind ? update : update with { Kind = _table.NameOf(entry.Kind), Action = ActionCopy.Of(_table, in entry) };

    private void ReportMalformed(Source writer, WireFormatException malformed) =>
        _context.Refusals.Add(writer, Refusal.Undecodable, $"a confirmation: {malformed.Message}");
}

/// <summary>What the confirmed order begins with.</summary>
/// <param name="Cut">The cut with which the log begins, if any.</param>
/// <param name="State">The state in its snapshot, or the initial state.</param>
/// <param name="Covered">The confirmations that this state contains.</param>
internal sealed record OrderStart<TState>(SignedCut? Cut, TState State, CoveredOrder Covered);
