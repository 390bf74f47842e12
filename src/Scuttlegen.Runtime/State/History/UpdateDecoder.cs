using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Decodes the updates of batches. If a payload is not an action of its kind, the update changes nothing on any peer. An update of an
/// unknown kind is kept, and changes nothing until the application is upgraded to a version that knows the kind. An update that is
/// encrypted with a missing key changes nothing until the key is added.
/// </summary>
internal sealed class UpdateDecoder<TState>
{
    private const int MaxReported = 256;

    private readonly ReplayTable<TState> _table;
    private readonly int _version;
    private readonly RoomEncryption _encryption;
    private readonly LockedBatches _locked = new();
    private readonly Action<StoreEvent> _raise;
    private readonly Action<Exception> _halt;

    // The index of each kind that the store knows, by name.
    private readonly Dictionary<string, int> _kinds = new(StringComparer.Ordinal);

    // The cause that all updates of a retired kind share, by its name.
    private readonly Dictionary<string, UnappliedCause> _retired = new(StringComparer.Ordinal);

    // The unknown kinds that were reported.
    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);

    // The next three fields count the updates and batches that change nothing. For each key, only the first, second, fourth, eighth …
    // occurrence raises an event. A counter holds a limited number of keys. Once it is full, it counts each new key under the shared key
    // that its lambda returns.
    private readonly OccurrenceCounts<(Source Source, string Kind, string? Verifier)> _voided = new(
        static key => (default, key.Kind, key.Verifier));
    private readonly OccurrenceCounts<(Source Source, RoomKeyId Key)> _undecryptable = new(static _ => default);
    private readonly OccurrenceCounts<Source> _bodiesVoided = new(static _ => default);
    private readonly ImmutableArray<KindHooks> _hooks;
    private readonly FeedPrefixes? _prefixes;
    private readonly KindVersions? _versions;
    private readonly UnappliedCauses _causes = new();
    private readonly List<(int Source, ulong Sequence)> _reported = [];

    // Whether decoding the present batch has raised an event.
    private bool _hasRaised;

    // The slices of the state that actions with skipped members have written.
    private ulong _incompleteSlices;

    /// <param name="table">The store's codecs and verifiers.</param>
    /// <param name="encryption">Decrypts bodies.</param>
    /// <param name="raise">Raises events about updates that change nothing on this peer.</param>
    /// <param name="halt">
    /// Halts the history. Called if memory or stack runs out while an update is decoded or verified, because the effect of this update and
    /// of all later ones is then unknown.
    /// </param>
    public UpdateDecoder(ReplayTable<TState> table, RoomEncryption encryption, Action<StoreEvent> raise, Action<Exception> halt)
    {
        _table = table;
        (_version, LatestVersion) = (table.ApplicationVersion, table.LatestVersion);
        _encryption = encryption;
        _raise = happened =>
        {
            _hasRaised = true;
            raise(happened);
        };
        _halt = halt;
        Used = new UsedKinds(table.Kinds.Length);
        _hooks = table.Hooks;
        _versions = KindVersions.Of(table);
        if (_hooks.Any(static hooks => hooks.HasFlag(KindHooks.FeedPrefix))) _prefixes = new FeedPrefixes();
        for (var i = 0; i < table.Kinds.Length; i++) _kinds.Add(table.Kinds[i], i);
        foreach (var kind in table.RetiredKinds) _retired[kind] = new(UnappliedReason.UnknownKind, kind) { IsRetired = true };

        // Updates with several actions count as a known kind only if the table has ActionTypes. A table without them comes from an earlier
        // version of the generator. It cannot say which of the actions a guard refuses, and the replay needs to know that.
        if (!table.ActionTypes.IsEmpty) _kinds.Add(ActionGroup.Kind, LogEntry.GroupKind);
    }

    /// <inheritdoc cref="ReplayTable{TState}.LatestVersion"/>
    public int LatestVersion { get; }

    public UsedKinds Used { get; }

    /// <summary>The batches that cannot be decrypted because this peer lacks their keys.</summary>
    public LockedBatches Locked => _locked;

    /// <summary>
    /// Gets each update that a later version of the application wrote: its kind, its payload, its stamp, and that version.
    /// </summary>
    public Action<string, ReadOnlySpan<byte>, Stamp, int>? LaterVersionSeen { get; set; }

    /// <summary>
    /// The kind of the first decoded action that had members which a later version of the application has appended; <see langword="null"/>
    /// if there was none. The decoded action lacks these members.
    /// </summary>
    public string? KindWithSkippedMembers { get; private set; }

    /// <summary>Whether any verifier reads the earlier updates of the feed.</summary>
    public bool HasFeedReadingVerifiers => _prefixes is not null;

    /// <summary>
    /// The batches whose decoding raised events about updates that change nothing, by source index and last sequence. At most 256. A saved
    /// state lists them, so that the next opening raises these events again.
    /// </summary>
    public IReadOnlyList<(int Source, ulong Sequence)> Reported => _reported;

    /// <summary>For each source, the last update with an unknown kind, also inside a group or under a room key that came later.</summary>
    public Dictionary<Source, (ulong Time, string Kind)> LastUnknown { get; } = [];

    /// <summary>Creates a decoder that raises no events, and throws if memory or stack runs out.</summary>
    public static UpdateDecoder<TState> Quiet(ReplayTable<TState> table, RoomEncryption encryption) =>
        new(table, encryption, raise: static _ => { }, halt: System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw);

    /// <summary>Decodes an action that this peer has just encoded, so that this peer reduces the same value as the receivers.</summary>
    /// <exception cref="ActionRefusedException">The encoded action cannot be decoded.</exception>
    public object DecodeOwn(int kind, ReadOnlySpan<byte> payload)
    {
        try
        {
            return DecodeAction(kind, payload, out _)!;
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            throw new ActionRefusedException(
                _table.NameOf(kind),
                $"The action '{_table.NameOf(kind)}' cannot be decoded again, so every peer would ignore it: {exception.Message}",
                exception);
        }
    }

    /// <summary>Decodes a batch, and appends its updates to <paramref name="entries"/>.</summary>
    public void DecodeBatch(Batch batch, Source source, int sourceIndex, List<LogEntry> entries)
    {
        _hasRaised = false;
        DecodeUpdates(batch, source, sourceIndex, entries);
        if (_hasRaised && _reported.Count < MaxReported) _reported.Add((sourceIndex, batch.Header.LastSequence));
    }

    /// <summary>Does the same as <see cref="DecodeBatch"/>, for a batch that may come from the storage.</summary>
    /// <exception cref="InvalidDataException">The batch is damaged. Bodies from the storage are checked only here.</exception>
    public void DecodeStored(Batch batch, Source source, int sourceIndex, List<LogEntry> entries)
    {
        try
        {
            DecodeBatch(batch, source, sourceIndex, entries);
        }
        catch (WireFormatException malformed)
        {
            throw FeedIntake.Damaged(source, malformed);
        }
    }

    /// <summary>The logical times that <see cref="DecodeStored"/> gives the updates of a batch.</summary>
    /// <exception cref="InvalidDataException">The batch is damaged.</exception>
    public ulong[] ReadTimes(Batch batch, Source source)
    {
        var times = new ulong[batch.Header.Count];
        for (var i = 0; i < times.Length; i++) times[i] = batch.Header.BaseTime + (uint)i;
        if (_table.IsKeeper || _table.HasAuthority) return times;
        try
        {
            var opened = _encryption.Open(source, batch);
            if (!opened.IsOpen) return times;
            for (var updates = opened.Updates; updates.MoveNext();) times[updates.Sequence - batch.Header.FirstSequence] = updates.Time;
            return times;
        }
        catch (WireFormatException malformed)
        {
            throw FeedIntake.Damaged(source, malformed);
        }
    }

    private void DecodeUpdates(Batch batch, Source source, int sourceIndex, List<LogEntry> entries)
    {
        entries.EnsureCapacity(entries.Count + batch.Header.Count);

        // A keeper (StoreKeeper) is a peer that only stores and relays updates. It knows no kinds, so it reads no bodies.
        if (_table.IsKeeper)
        {
            AddUnread(batch.Header, source, sourceIndex, _causes.Of(UnappliedReason.UnknownKind, kind: null), entries);
            return;
        }

        var opened = _encryption.Open(source, batch);
        if (!opened.IsOpen)
        {
            var cause = opened.Result == BodyStatus.Locked
                ? _causes.Of(UnappliedReason.MissingRoomKey, kind: null, batch.Header.Key!.Id.ToString())
                : _causes.Of(UnappliedReason.Undecodable, kind: null, detail: opened.Why);
            AddUnread(batch.Header, source, sourceIndex, cause, entries);
            if (opened.Result == BodyStatus.Locked) NoteLocked(batch.Header, source, sourceIndex);
            else ReportBodyVoided(batch.Header, source, opened.Why);
            return;
        }

        var updates = opened.Updates;
        var kinds = updates.Kinds;
        Span<int> indices = kinds.Length <= 64 ? stackalloc int[kinds.Length] : new int[kinds.Length];
        for (var i = 0; i < kinds.Length; i++) indices[i] = _kinds.GetValueOrDefault(kinds[i], LogEntry.NoKind);
        while (updates.MoveNext())
        {
            var kind = indices[updates.Kind];
            var stamp = new Stamp(updates.Time, source);
            entries.Add(DecodeUpdate(
                kinds[updates.Kind], kind, updates.Payload, stamp, updates.Sequence, updates.WallClock, sourceIndex, batch.Header.Version));
        }
    }

    /// <summary>Decodes one update, which <paramref name="version"/> of the application wrote.</summary>
    public LogEntry DecodeUpdate(
        string kindName, ReadOnlySpan<byte> payload, Stamp stamp, ulong sequence, long wallClock, int sourceIndex, int version) =>
        DecodeUpdate(
            kindName, _kinds.GetValueOrDefault(kindName, LogEntry.NoKind), payload, stamp, sequence, wallClock, sourceIndex, version);

    /// <summary>Decodes an update that the authority has accepted. No verifier judges it again.</summary>
    public LogEntry DecodeAccepted(
        string kindName, ReadOnlySpan<byte> payload, Stamp stamp, ulong sequence, long wallClock, int sourceIndex, int version)
    {
        var kind = _kinds.GetValueOrDefault(kindName, LogEntry.NoKind);
        return DecodeUpdate(kindName, kind, payload, stamp, sequence, wallClock, sourceIndex, version, isAccepted: true);
    }

    /// <summary>Whether data that this build cannot read may have changed the slices that a kind writes.</summary>
    public bool MayLackDataOf(int kind) => _unknown.Count > 0 || (_incompleteSlices & SlicesOf(kind)) != 0;

    /// <summary>Whether this store knows the kind.</summary>
    public bool TryGetKind(string name, out int kind) => _kinds.TryGetValue(name, out kind);

    /// <summary>
    /// Decodes the action of an update that is not in the log yet. Raises no event if this fails, because <see cref="DecodeBatch"/> will
    /// raise it later.
    /// </summary>
    public bool TryDecodeAction(int kind, ReadOnlySpan<byte> payload, out object? action)
    {
        try
        {
            action = DecodeAction(kind, payload, out _);
            return action is not null;
        }
        catch (Exception exception) when (IsPayloadsFault(exception))
        {
            action = null;
            return false;
        }
    }

    /// <summary>
    /// Notes an update of this peer, so that the verifiers of later updates see it. The update's own verifiers must have accepted it. Call
    /// this method only if <see cref="HasFeedReadingVerifiers"/> is true.
    /// </summary>
    public void NoteOwn(in LogEntry entry, Source self)
    {
        var update = ToUpdate(_table.NameOf(entry.Kind), entry.Action, new Stamp(entry.Time, self), entry.Sequence, entry.WallClock);
        _prefixes!.Add(entry.Source, new FeedUpdate(update, IsVoid: false));
    }

    /// <summary>Forgets the updates of a feed after sequence <paramref name="last"/>.</summary>
    public void Truncate(int source, ulong last)
    {
        _prefixes?.Truncate(source, last);
        _locked.Truncate(source, last);
        _reported.RemoveAll(reported => reported.Source == source && reported.Sequence > last);
    }

    /// <summary>Forgets the batches that a snapshot covers.</summary>
    public void Forget(HistoryStart covered)
    {
        _locked.RemoveWhere(covered.Covers);
        _reported.RemoveAll(reported => covered.Covers(reported.Source, reported.Sequence));
    }

    /// <summary>
    /// Returns the batches that could not be decrypted before, but can be now, because keys were added. Decode them again, in the order of
    /// their feeds.
    /// </summary>
    /// <returns>
    /// For each source, the first sequences of these batches. If <c>IsRestOfFeed</c> is <see langword="true"/>, there is only the lowest of
    /// these sequences, and all updates of the feed from there on have to be decoded again.
    /// </returns>
    public List<(int Source, List<ulong> FirstSequences, bool IsRestOfFeed)> TakeDecryptable()
    {
        var opened = new List<(int, List<ulong>, bool)>();
        foreach (var (source, firsts) in _locked.TakeDecryptable(_encryption.Holds))
        {
            // If verifiers read the earlier updates of a feed, decode the whole rest of the feed again. They have judged the later updates
            // while these batches were unreadable, and may decide differently now.
            var isRestOfFeed = _prefixes is not null;
            if (isRestOfFeed) Truncate(source, firsts[0] - 1);
            opened.Add((source, isRestOfFeed ? [firsts[0]] : firsts, isRestOfFeed));
        }

        return opened;
    }

    /// <summary>
    /// Finds out whether a verifier refuses an update. Verifiers see only the update and the earlier updates of its feed, so they decide
    /// the same on every peer.
    /// </summary>
    /// <param name="entry">The decoded update.</param>
    /// <param name="source">The source of the update.</param>
    /// <returns>The refusal; <see langword="null"/> if all verifiers accept the update.</returns>
    public VerifierRefusal? FindRefusal(in LogEntry entry, Source source)
    {
        if (_hooks.IsEmpty || (entry.Kind != LogEntry.GroupKind && !_hooks[entry.Kind].HasFlag(KindHooks.Verifier))) return null;
        var update = ToUpdate(_table.NameOf(entry.Kind), entry.Action, new Stamp(entry.Time, source), entry.Sequence, entry.WallClock);
        var prefix = _prefixes?.Before(entry.Source, entry.Sequence) ?? default;
        if (entry.Action is not ActionGroup group) return FindRefusal(entry.Kind, in update, prefix);

        // Verify each action as if it were an update of its own. The actions before it in the group count as earlier updates of the feed.
        var updates = update.GetParts();
        for (var i = 0; i < updates.Length; i++)
        {
            var kind = group.Parts[i].Kind;
            if (!_hooks[kind].HasFlag(KindHooks.Verifier)) continue;
            var before = _prefixes is null ? default : prefix.Then(updates, i);
            if (FindRefusal(kind, in updates.ItemRef(i), before) is { } refusal) return refusal;
        }

        return null;
    }

    private VerifierRefusal? FindRefusal(int kind, in Update update, FeedPrefix prefix)
    {
        var verifier = "";
        try
        {
            return _table.Verify(kind, update.Action!, update, prefix, ref verifier)
                ? null
                : new VerifierRefusal(_table.Kinds[kind], verifier, $"its verifier '{verifier}' refuses it", Exception: null);
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            return new VerifierRefusal(
                _table.Kinds[kind],
                verifier,
                $"its verifier '{verifier}' threw {exception.GetType().Name}: {exception.Message}",
                exception);
        }
    }

    private LogEntry DecodeUpdate(
        string kindName,
        int kind,
        ReadOnlySpan<byte> payload,
        in Stamp stamp,
        ulong sequence,
        long wallClock,
        int sourceIndex,
        int version,
        bool isAccepted = false)
    {
        if (version > _version) LaterVersionSeen?.Invoke(kindName, payload, stamp, version);
        object? action = null;
        UnappliedCause? cause;
        try
        {
            action = DecodeOrReport(kindName, kind, payload, stamp, out cause);
            if (action is not null && !_hooks.IsEmpty && !isAccepted)
                cause = VerifyOrReport(new LogEntry(action, kind, stamp.Time, sequence, wallClock, sourceIndex), stamp);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            if (isAccepted || !_table.HasAuthority) _halt(exception);
            cause = _causes.Of(UnappliedReason.Halted, kindName, thrown: exception);
        }

        if (cause?.Reason == UnappliedReason.Halted && !isAccepted && _table.HasAuthority)
        {
            var entry = new LogEntry(action: null, kind, stamp.Time, sequence, wallClock, sourceIndex);
            (action, cause) = RetryPending(kindName, payload.ToArray(), stamp, entry);
        }

        if (_prefixes is not null && !isAccepted)
            AddToPrefix(sourceIndex, kindName, action, stamp, sequence, wallClock, isVoid: cause is not null);

        // If the update could not be decoded or verified, its entry has no kind, and holds the cause instead of the action. Any other entry
        // has the index by which the replay table selects reducers and guards. If these depend on the version that wrote the update, use
        // the index for that version instead of the kind. If the update has several actions, do so for each of them.
        if (cause is not null) kind = LogEntry.NoKind;
        else if (_versions is not null && action is ActionGroup group) action = GroupCodec.Join(_table, group.Parts, _versions, version);
        else if (_versions is not null) kind = _versions.IndexOf(kind, version);
        return new LogEntry(cause ?? action, kind, stamp.Time, sequence, wallClock, sourceIndex);
    }

    /// <summary>
    /// Decodes and verifies a pending update again, after memory or stack ran out. If the machine is to blame, the update counts as
    /// unreadable, so that it waits.
    /// </summary>
    private (object? Action, UnappliedCause? Cause) RetryPending(string kindName, byte[] payload, Stamp stamp, LogEntry entry)
    {
        object? action = null;
        UnappliedCause? cause = null;
        if (Exhaustion.Retry(Decode) is not var (failure, isToBlame)) return (action, cause);
        return (null, isToBlame ? UnappliedCause.Exhausts(kindName, failure) : _causes.Of(UnappliedReason.Halted, kindName, null, failure));

        void Decode()
        {
            action = DecodeOrReport(kindName, entry.Kind, payload, stamp, out cause);
            if (action is null) return;
            cause = VerifyOrReport(new LogEntry(action, entry.Kind, entry.Time, entry.Sequence, entry.WallClock, entry.Source), stamp);
        }
    }

    /// <summary>
    /// Lets the verifiers judge an update. If one refuses it, raises an event, and returns the cause. Otherwise returns
    /// <see langword="null"/>.
    /// </summary>
    private UnappliedCause? VerifyOrReport(in LogEntry entry, in Stamp stamp)
    {
        if (FindRefusal(in entry, stamp.Source) is not { } refusal) return null;
        ReportVoided(refusal.Kind, stamp, refusal.Reason, refusal.Verifier);
        return _causes.Of(UnappliedReason.Verifier, refusal.Kind, refusal.Verifier, refusal.Exception);
    }

    /// <summary>Adds the updates of a body that cannot be read. Only their stamps and sequences are known, from the header.</summary>
    private void AddUnread(BatchHeader header, Source source, int sourceIndex, UnappliedCause cause, List<LogEntry> entries)
    {
        for (var i = 0U; i < header.Count; i++)
        {
            var entry = new LogEntry(
                cause, LogEntry.NoKind, header.BaseTime + i, header.FirstSequence + i, header.BaseWallClock, sourceIndex);
            entries.Add(entry);
            AddToPrefix(sourceIndex, null, null, new Stamp(entry.Time, source), entry.Sequence, entry.WallClock, isVoid: true);
        }
    }

    /// <summary>Keeps an update for the verifiers that read the earlier updates of a feed, if there are any.</summary>
    private void AddToPrefix(int source, string? kind, object? action, in Stamp stamp, ulong sequence, long wallClock, bool isVoid) =>
        _prefixes?.Add(source, new FeedUpdate(ToUpdate(kind, action, stamp, sequence, wallClock), isVoid));

    private void NoteLocked(BatchHeader header, Source source, int sourceIndex)
    {
        var key = header.Key!.Id;
        if (!_locked.TryAdd(sourceIndex, header.FirstSequence, key)) return;
        if (_undecryptable.Count((source, key), out var occurrences))
            _raise(new UpdatesUndecryptable(new Stamp(header.BaseTime, source), key, occurrences));
    }

    private void ReportBodyVoided(BatchHeader header, Source source, string why)
    {
        if (_bodiesVoided.Count(source, out var occurrences))
            _raise(new BodyVoided(new Stamp(header.BaseTime, source), header.Count, why, occurrences));
    }

    private static Update ToUpdate(string? kind, object? action, Stamp stamp, ulong sequence, long wallClock) =>
        new(stamp, sequence, DateTimeOffset.FromUnixTimeMilliseconds(wallClock), kind, action);

    /// <summary>
    /// Decodes an action. If its kind is unknown or the payload is not an action of that kind, raises an event, and returns
    /// <see langword="null"/> and the cause.
    /// </summary>
    private object? DecodeOrReport(string kindName, int kind, ReadOnlySpan<byte> payload, in Stamp stamp, out UnappliedCause? cause)
    {
        cause = null;
        try
        {
            var unknown = kindName;
            if (kind != LogEntry.NoKind && DecodeAction(kind, payload, out unknown) is { } action)
            {
                Used.Note(kind, action);
                return action;
            }

            if (kindName == UnappliedCause.ConfirmationKind && _table.HasAuthority)
            {
                cause = UnappliedCause.Confirmation;
                return null;
            }

            // An update of several actions is never retired, because its other actions would lose their effects too.
            if (_retired.TryGetValue(kindName, out cause)) return null;

            ReportUnknown(unknown!, stamp);
            cause = _causes.Of(UnappliedReason.UnknownKind, unknown);
            return null;
        }
        catch (Exception exception) when (IsPayloadsFault(exception))
        {
            Used.Undecodable.Add(kindName);
            ReportVoided(kindName, stamp, exception.Message, verifier: null);
            cause = _causes.Of(UnappliedReason.Undecodable, kindName, detail: exception.Message);
            return null;
        }
    }

    /// <summary>Decodes the payload of an update: an action, or an <see cref="ActionGroup"/>.</summary>
    /// <returns>The action or group; <see langword="null"/> if the store does not know the kind of an action in the group.</returns>
    private object? DecodeAction(int kind, ReadOnlySpan<byte> payload, out string? unknownKind)
    {
        unknownKind = null;
        if (kind == LogEntry.GroupKind)
        {
            // From now on, replays have to look for updates with several actions.
            _table.HasGroups = true;
            return GroupCodec.Read(_table, _kinds, payload, out unknownKind, NoteSkipped);
        }

        var reader = new CborReader(payload);
        var action = _table.Read(kind, ref reader);
        reader.EnsureEnd();
        if (reader.HasSkippedMembers) NoteSkipped(kind);
        return action;
    }

    private void NoteSkipped(int kind)
    {
        KindWithSkippedMembers ??= _table.Kinds[kind];
        _incompleteSlices |= SlicesOf(kind);
    }

    private ulong SlicesOf(int kind) => kind < _table.Facts.Length ? _table.Facts[kind].Writes : ulong.MaxValue;

    private void ReportVoided(string kind, in Stamp stamp, string reason, string? verifier)
    {
        if (_voided.Count((stamp.Source, kind, verifier), out var occurrences))
            _raise(new UpdateVoided(stamp, kind, reason, occurrences) { Verifier = verifier });
    }

    private void ReportUnknown(string kind, in Stamp stamp)
    {
        // A saved state has to name one such batch of each source.
        _hasRaised |= !LastUnknown.TryGetValue(stamp.Source, out var last);
        if (stamp.Time > last.Time) LastUnknown[stamp.Source] = (stamp.Time, kind);
        const int maxKinds = 1024;
        if (_unknown.Count < maxKinds && _unknown.Add(kind)) _raise(new UnknownKind(stamp, kind));
    }

    // Blame the payload for every exception, unless memory or stack ran out. Any other exception comes from the bytes or from the action's
    // constructor, so every peer gets the same one.
    private static bool IsPayloadsFault(Exception exception) => !Exhaustion.IsCauseOf(exception);
}

/// <summary>Why a verifier refuses an update.</summary>
/// <param name="Kind">The kind of the action that it refuses.</param>
/// <param name="Verifier">The verifier, as <c>Type.Method</c>.</param>
/// <param name="Reason">The reason as part of a sentence about the update, such as <c>its verifier 'Rules.IsSigned' refuses it</c>.</param>
/// <param name="Exception">The exception that the verifier threw; <see langword="null"/> if it returned <see langword="false"/>.</param>
internal sealed record VerifierRefusal(string Kind, string Verifier, string Reason, Exception? Exception);
