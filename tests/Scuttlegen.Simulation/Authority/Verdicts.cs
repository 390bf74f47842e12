using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>
/// The oracle: all confirmations that have reached a disk, and the state after each. It reads their bytes itself, and shares no code with
/// the runtime's order. It checks each verdict when that becomes durable.
/// </summary>
internal sealed class Verdicts
{
    private readonly World _world;
    private readonly Allowances _allowed;
    private readonly RoomEncryption _encryption = new(SimulatedPeer.Store, new TestCipher(0, 0) { HoldsAll = true });
    private readonly Dictionary<(Source, ulong), ChainHash> _hashes = [];
    private readonly Dictionary<Origin, long> _numbers = [];
    private readonly Dictionary<long, (Dispatched Update, long[] Causes)> _dispatched = [];
    private readonly Dictionary<UInt128, Link> _links = [];
    private readonly HashSet<Link> _continued = [];

    public Verdicts(World world, Allowances allowed)
    {
        (_world, _allowed) = (world, allowed);
        Span<byte> store = stackalloc byte[ChainHash.Size];
        SimulatedPeer.Store.CopyTo(store);
        _links[BinaryPrimitives.ReadUInt128BigEndian(store)] = new Link(Previous: null, Writer: null, [], [], [], []);
    }

    /// <summary>Raised when a peer has stored a new confirmation of its own.</summary>
    public event Action<SimulatedPeer, Link>? Written;

    public IEnumerable<Dispatched> Dispatched => _dispatched.Values.Select(static item => item.Update);

    /// <summary>Notes an update, and the numbers of the pending updates that its author saw.</summary>
    public void Add(Dispatched update, long[] causes) => _dispatched.Add(update.Action.Number, (update, causes));

    public Dispatched Find(object action) => _dispatched[BoardAction.NumberOf(action)].Update;

    /// <summary>The durable confirmation with a hash; <see langword="null"/> if there is none.</summary>
    public Link? Find(UInt128 hash) => _links.GetValueOrDefault(hash);

    /// <summary>Reads a batch that a peer has stored, unless it was read before.</summary>
    public void Read(SimulatedPeer peer, StoredBatch stored)
    {
        var before = _hashes.GetValueOrDefault((stored.Source, stored.ChainBefore), ChainHash.StartOf(SimulatedPeer.Store, stored.Source));
        var after = before.Next(stored.Header.Span, stored.Body.Span);
        if (before.Prefix != stored.ChainBefore || !_hashes.TryAdd((stored.Source, after.Prefix), after)) return;
        var batch = Batch.Read(stored.Header.Span, stored.Body.Span);
        if (batch.Header.Origin is not null) return;
        for (var updates = _encryption.Open(stored.Source, batch).Updates; updates.MoveNext();)
        {
            if (updates.Kinds[updates.Kind] == "$confirmed") ReadConfirmation(peer, updates.Payload);
        }

        foreach (var (index, number) in SimulatedDisk.NumbersIn(stored).Index())
            _numbers[new Origin(stored.Source, after.Prefix, batch.Header.FirstSequence + (uint)index)] = number;
    }

    /// <summary>Folds an update.</summary>
    /// <param name="state">The state before it.</param>
    /// <param name="verdict">The update, with its id.</param>
    /// <param name="anchors">The places that rejected letters have left.</param>
    /// <param name="version">The version of the application that judges it.</param>
    /// <returns>The state after it; <see langword="null"/> if a guard refuses it or a reducer throws.</returns>
    public static Desk? Fold(Desk state, Verdict verdict, ImmutableDictionary<string, string> anchors, BoardVersion version)
    {
        foreach (var (part, action) in verdict.Update.Actions.Index())
        {
            if (action.Kind == BoardKind.Failed || !state.Allows(action, version) || state.IsExhaustedBy(action)) return null;
            var id = new ActionId(verdict.Stamp.Source, verdict.Sequence, part);
            var rules = Math.Min(verdict.Update.Version, version.Number);
            state = state.Reduce(action, id, verdict.Stamp.Time, rules, anchors.GetValueOrDefault);
        }

        return state;
    }

    private void ReadConfirmation(SimulatedPeer writer, ReadOnlySpan<byte> payload)
    {
        var hash = BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(payload));
        if (_links.ContainsKey(hash)) return;
        var reader = new CborReader(payload);
        reader.ReadArrayHeader(5);
        var (term, position) = (reader.ReadUInt64(), reader.ReadUInt64());
        var previous = Find(reader.ReadUInt128()) ?? throw new BrokenRule($"{writer} continues a confirmation that is not durable.");
        BrokenRule.Unless(position == (ulong)previous.Log.Count, $"{writer} gives the position {position} after {previous.Log.Count}.");
        if (!_continued.Add(previous))
        {
            BrokenRule.Unless(_allowed.AuthorityCopies, $"{writer} confirms position {position} a second time.");
            _world.See("a rival chain");
        }

        var link = previous with { Previous = previous, Writer = writer.Source.Peer, Term = term };
        reader.SkipValue();
        for (var runs = reader.ReadArrayHeader(); runs > 0; runs--) link = ReadRun(ref reader, link, writer);
        if (link.Log.Count - previous.Log.Count > 64) _world.See("a round that runs as a job");
        if (_world.IsTraced) _world.Trace($"{writer} has stored {hash:x32}: term {term}, from {position} to {link.Log.Count}");
        _links[hash] = link;
        Written?.Invoke(writer, link);
    }

    private Link ReadRun(ref CborReader reader, Link link, SimulatedPeer writer)
    {
        reader.ReadArrayHeader(7);
        var (source, sequence, time) = (reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64());
        reader.SkipValues(2);
        var (fields, batch) = (reader.ReadArrayHeader(), reader.ReadHash64());
        var key = fields == 1 ? new Origin(source, batch, sequence) : new Origin(reader.ReadSource(), batch, reader.ReadUInt64());
        for (var count = reader.ReadArrayHeader(); count > 0; count--, key = key with { Sequence = key.Sequence + 1 })
        {
            reader.ReadArrayHeader();
            time += reader.ReadUInt64();
            reader.SkipValue();
            UnappliedReason? reason = reader.TryReadNull() ? (UnappliedReason)(reader.ReadUInt32() % 64) : null;
            reader.SkipValues(2);
            var places = reason is null ? 0 : reader.ReadMapHeader();
            reader.SkipValues(2 * places);
            BrokenRule.Unless(_numbers.TryGetValue(key, out var number), $"{writer} decides {key}, which is no durable original.");
            var verdict = new Verdict(_dispatched[number].Update, new Stamp(time, source), sequence++, reason) { Term = link.Term };
            link = Decide(link, verdict, writer, leavesPlaces: places > 0);
        }

        return link;
    }

    private Link Decide(Link link, Verdict verdict, SimulatedPeer writer, bool leavesPlaces)
    {
        var (update, stamp, sequence, reason, _) = verdict;
        var (number, version) = (update.Action.Number, writer.Table.Version);
        if (_world.IsTraced) _world.Trace($"{writer} decides {number} as {stamp:S}, sequence {sequence}: {reason?.ToString() ?? "yes"}");
        BrokenRule.Unless(!link.ByNumber.ContainsKey(number), $"{writer} decides {number} twice.");
        BrokenRule.Unless(stamp == update.Stamp || _allowed.Copies, $"{writer} changes the stamp of {number}.");
        BrokenRule.Unless(
            _allowed.MissingCauses || _dispatched[number].Causes.All(link.ByNumber.ContainsKey), $"{writer} decides {number} too early.");
        var isFree = sequence > link.LastSequences.GetValueOrDefault(stamp.Source);
        var (state, anchors) = (link.State, link.Anchors);
        var isPoison = reason == UnappliedReason.Authority && isFree && verdict.IsReadableBy(version);
        if (isPoison) _world.See("an update that exhausts the authority");
        if (isPoison || reason is null or UnappliedReason.Guard or UnappliedReason.Exception)
        {
            BrokenRule.Unless(isFree, $"{writer} gives {number} a sequence that does not ascend.");
            var after = Fold(state, verdict, anchors, version);
            BrokenRule.Unless(after is null == reason is not null, $"{writer} has the wrong verdict on {number}: {reason}.");

            // An update that the authority cannot judge may leave places. One that it has judged must.
            (state, leavesPlaces) = (after ?? state, after is null);
        }
        else
        {
            var isUnreadable = reason == UnappliedReason.MissingRoomKey || !verdict.IsReadableBy(version);
            var mayGiveUp = _allowed.MonthHasPassed || _allowed.GaveUpUnreadable;
            BrokenRule.Unless(!isFree || (isUnreadable && mayGiveUp), $"{writer} throws {number} away: {reason}.");
            _world.See(isFree ? "an unreadable update rejected" : "an id that is taken");
        }

        foreach (var (part, action) in update.Actions.Index().Where(item => leavesPlaces && item.Item.Kind == BoardKind.Typed))
            anchors = anchors.SetItem(new ActionId(stamp.Source, sequence, part).ToString(), action.Text);
        if (stamp != update.Stamp) _world.See("an update confirmed under another stamp");
        BrokenRule.Unless(state.Orphans == 0 || _allowed.MissingCauses, $"The accepted letter {number} is invisible.");
        verdict = verdict with { State = state };
        return link with
        {
            Log = link.Log.Add(verdict),
            ByNumber = link.ByNumber.Add(number, verdict),
            LastSequences = isFree ? link.LastSequences.SetItem(stamp.Source, sequence) : link.LastSequences,
            Anchors = anchors,
        };
    }
}

/// <summary>A decided update.</summary>
/// <param name="Update">What was dispatched.</param>
/// <param name="Stamp">The stamp that reducers see.</param>
/// <param name="Sequence">The sequence that reducers see.</param>
/// <param name="Reason">Why it is rejected; <see langword="null"/> if it is accepted.</param>
/// <param name="State">The state after it.</param>
internal sealed record Verdict(Dispatched Update, Stamp Stamp, ulong Sequence, UnappliedReason? Reason, Desk? State = null)
{
    public ulong Term { get; init; }

    public bool IsReadableBy(BoardVersion version) =>
        Update.Version <= version.Number && Update.Actions.All(action => action.Kind != version.Without);
}

/// <summary>A confirmation, with all that its chain has decided. Two links are equal only if they are the same object.</summary>
/// <param name="Previous">The confirmation before it; <see langword="null"/> for the beginning of all chains.</param>
/// <param name="Writer">The authority that wrote it.</param>
/// <param name="Log">The decided updates in their order.</param>
/// <param name="ByNumber">The same updates by the numbers of their actions.</param>
/// <param name="LastSequences">The last sequence of each source.</param>
/// <param name="Anchors">For each rejected letter, the letter beside which it was inserted.</param>
internal sealed record Link(
    Link? Previous,
    PeerId? Writer,
    ImmutableList<Verdict> Log,
    ImmutableDictionary<long, Verdict> ByNumber,
    ImmutableDictionary<Source, ulong> LastSequences,
    ImmutableDictionary<string, string> Anchors)
{
    public ulong Term { get; init; }

    public Desk State => StateAfter(Log.Count);

    public Desk StateAfter(int count) => count == 0 ? Desk.Initial : Log[count - 1].State!;

    /// <summary>How many updates at the beginning the two chains have decided in the same confirmations.</summary>
    public int CountShared(Link other)
    {
        var count = Math.Min(Log.Count, other.Log.Count);
        while (count > 0 && !ReferenceEquals(Log[count - 1], other.Log[count - 1])) count--;
        return count;
    }

    /// <summary>Whether two clones have continued one term differently. That needs clones that open in the same millisecond.</summary>
    public bool PartsWithinTerm(Link other) =>
        CountShared(other) is > 0 and var at && at < Math.Min(Log.Count, other.Log.Count)
        && Log[at].Term == Log[at - 1].Term && other.Log[at].Term == Log[at].Term;

    public bool Equals(Link? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => Log.Count;
}

/// <summary>The faults of a scenario that weaken the promises.</summary>
internal sealed class Allowances
{
    public bool DeviceCopies { get; init; }

    public bool AuthorityCopies { get; init; }

    /// <summary>Whether cuts let peers forget covered batches and rejections.</summary>
    public bool Forgets { get; init; }

    public bool Handovers { get; set; }

    public bool DayHasPassed { get; set; }

    public bool MonthHasPassed { get; set; }

    /// <summary>Whether an authority was resumed before its first confirmation. It then stops waiting for anything in its log.</summary>
    public bool GaveUpUnreadable { get; set; }

    public bool ClockWentBack { get; set; }

    /// <summary>Whether two processes have run as one authority.</summary>
    public bool HasClones { get; set; }

    public bool Copies => DeviceCopies || AuthorityCopies;

    /// <summary>Whether an update may be decided before one that its author had seen.</summary>
    public bool MissingCauses => Copies || DayHasPassed || GaveUpUnreadable;
}

/// <summary>A check of the simulation has failed.</summary>
internal sealed class BrokenRule(string message) : Exception(message)
{
    public static void Unless(bool holds, FormattableString message)
    {
        if (!holds) throw new BrokenRule(FormattableString.Invariant(message));
    }
}
