using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Gives a reducer the data of the update, such as its author, and random values. The random values are the same on every peer and in every
/// replay. To use the context, declare it as the reducer's third parameter.
/// </summary>
/// <remarks>
/// <para>
/// Do not use the context after the reducer has returned, because the next reducer gets the same instance. Each call of a reducer starts a
/// new stream of draws (random values). The stream's seed is made from the store's id, the update's source and sequence, and the reducer's
/// stable name (see <see cref="DrawsAsAttribute"/>). So adding a draw to one reducer does not change the draws of others. In new code,
/// give each draw <see cref="this[string]">a name</see>: <c>context["card"].NewGuid()</c>. Then other draws cannot change it.
/// </para>
/// <para>
/// The algorithm never changes. The random number generator is xoshiro256** (D. Blackman, S. Vigna, "Scrambled Linear Pseudorandom Number
/// Generators", 2021). Its initial state, four little-endian 64-bit words, is the SHA-256 of <c>"scuttlegen draws 1" ‖ store id (16 bytes)
/// ‖ source (40 bytes) ‖ sequence (8 bytes, big-endian) ‖ reducer's stable name (UTF-8)</c>. If several actions were dispatched as one
/// update, <see cref="Part"/> × 2⁴⁰ is added to the sequence. For a local action, its logical time plus 2⁶³ replaces the sequence. Test
/// vectors are in <c>docs/protocol/bytes.md</c>. Everyone who can read the log can predict the draws, so do not use them for secrets.
/// </para>
/// </remarks>
public sealed class ReplayContext
{
    private const string MadeByStore = "A store makes the context. In a test, use the package Scuttlegen.Testing: "
        + "'var next = ReplayContextFactory.CreateSequence();', and pass 'next()' for each action.";

    private readonly SourceTable _sources;
    private readonly StoreId _store;
    private ulong _time;
    private ulong _sequence;
    private long _wallClock;
    private long _serverTime;
    private int _source;
    private int _version = WriterVersion.Default;
    private int _part;
    private int _partCount = 1;
    private string _reducer = "";
    private bool _seeded;
    private DrawStream _draws;
    private bool _isNamed;

    // The named contexts of the running reducer. They all share this dictionary.
    private Dictionary<string, ReplayContext>? _named;

    /// <summary>Cannot be called: a store makes the context. The compiler's error says what a test can use.</summary>
    [Obsolete(MadeByStore, error: true)]
    [System.ComponentModel.EditorBrowsable(System.ComponentModel.EditorBrowsableState.Never)]
    public ReplayContext() => throw new NotSupportedException(MadeByStore);

    internal ReplayContext(StoreId store, SourceTable sources)
    {
        _store = store;
        _sources = sources;
    }

    /// <summary>
    /// The wall-clock time at which the author wrote the update, in UTC, truncated to milliseconds. It comes from the author's clock, so it
    /// may be wrong, and it may go backwards from one update to the next. To compare the order of updates, use <see cref="Stamp"/>.
    /// </summary>
    public DateTimeOffset Timestamp => DateTimeOffset.FromUnixTimeMilliseconds(_wallClock);

    /// <summary>
    /// The time at which the authority decides the update, by its own clock, in UTC, to the millisecond. Use it for deadlines. Every replay
    /// of a confirmed update gets the same value, on every peer.
    /// </summary>
    /// <remarks>
    /// While the update is pending, and in a store without an authority, this is only the author's <see cref="Timestamp"/>. A running
    /// authority never lets it go backwards, unless its clock is corrected by more than ten minutes.
    /// </remarks>
    public DateTimeOffset ServerTime => DateTimeOffset.FromUnixTimeMilliseconds(_serverTime);

    /// <summary>The source that wrote the update.</summary>
    public Source Source => _sources[_source];

    /// <summary>
    /// The update's place in the order of all updates. It is the same on every peer. Actions that were dispatched as one update have the
    /// same stamp, so do not use it as the id of something that an action creates. <see cref="NewGuid"/> makes such ids.
    /// </summary>
    public Stamp Stamp => new(_time, Source);

    /// <summary>
    /// The number of the action among those that were dispatched as one update, from 0. It is 0 if the action was dispatched alone.
    /// </summary>
    public int Part => _part;

    /// <summary>How many actions were dispatched as one update; 1 if the action was dispatched alone.</summary>
    public int PartCount => _partCount;

    /// <summary>
    /// The update's number in its feed, from 1. Together with <see cref="Source"/> it identifies the update, and never changes. It is 0 for
    /// a local action, which is in no feed.
    /// </summary>
    public ulong Sequence => _sequence;

    /// <summary>
    /// Whether this update arrived after a cut had replaced the part of the log in which it belongs. Such an update is reduced after all
    /// updates that the snapshot of the cut covers, not at its usual place in the order. That happens if its author was offline for longer
    /// than <see cref="CutOptions.OlderThan"/>. It is always <see langword="false"/> in a store with an authority.
    /// </summary>
    public bool FollowsCut => _time <= CutTime;

    /// <summary>
    /// The version of the application (<see cref="GossipStoreAttribute.Version"/>) that wrote the update, limited to a range. A version
    /// below <see cref="AccessControl.MinimumVersion"/>, at the update's place in the order, is raised to that minimum. A version above the
    /// latest one that this build knows is lowered to that one. A build knows its store's version, and each version at which one of its
    /// reducers or guards begins or ceases to apply (<see cref="ReducerAttribute.Since"/>, <see cref="ReducerAttribute.Until"/>).
    /// </summary>
    /// <remarks>
    /// The author claims this version, and may lie. An update has version 1 if its author had a store without a version, or if a peer of
    /// Scuttlegen 0.1.0 has written it again after a fork.
    /// </remarks>
    public int Version => _version;

    /// <summary>
    /// The same context with a stream of draws of its own: <c>context["card"].NewGuid()</c>. Its values depend only on the store, the
    /// update, its <see cref="Part"/> and the name. They stay the same if you add other draws, or rename the reducer.
    /// </summary>
    /// <remarks>
    /// Within one call of a reducer or guard, repeated uses of a name continue its stream. Another reducer or guard of the action starts
    /// that stream again, and so gets the same values. <c>context["a"]["b"]</c> is <c>context["a/b"]</c>.
    /// </remarks>
    /// <param name="name">What the values are for. If a released draw gets a name, or another one, its values change in all logs.</param>
    /// <exception cref="ArgumentNullException"><paramref name="name"/> is null.</exception>
    public ReplayContext this[string name]
    {
        // This is an indexer because a new method would hide an application's extension method of the same name.
        get
        {
            ArgumentNullException.ThrowIfNull(name);
            var path = _isNamed ? $"{_reducer}/{name}" : $"/{name}";
            _named ??= [];
            if (_named.TryGetValue(path, out var named)) return named;

            named = (ReplayContext)MemberwiseClone();
            named._reducer = path;
            named._isNamed = true;
            named._seeded = false;
            _named.Add(path, named);
            return named;
        }
    }

    /// <summary>The highest logical time that the log's snapshot covers; 0 if the log was not cut.</summary>
    internal ulong CutTime { get; set; }

    /// <summary>Whether the authority has accepted the update that is being folded.</summary>
    internal bool IsConfirmed => Position < ConfirmedCount;

    /// <summary>How many updates at the beginning of the history an authority has decided.</summary>
    internal int ConfirmedCount { get; set; }

    /// <summary>The places that rejected edits have left before the update that is being folded; <see langword="null"/> if none.</summary>
    internal RejectedPlaces? Places { get; set; }

    /// <summary>The places of refused edits in the state before the update that is being folded; <see langword="null"/> if none.</summary>
    internal RefusedPlaces? RefusedPlaces { get; set; }

    /// <summary>The index in the history of the update that is being folded. Only places before it count.</summary>
    internal int Position { get; set; } = int.MaxValue;

    /// <summary>Whether the updates after the confirmed ones are predictions, on which peers need not agree.</summary>
    internal bool Predicts { get; set; }

    /// <summary>The result of the last guard that returns a reason.</summary>
    internal Sync.IReason? Reason { get; set; }

    /// <summary>The last update that ran out of memory or stack, and could not be skipped.</summary>
    internal LogEntry? Exhausted { get; set; }

    /// <summary>Gets a message if a reducer loses a write. Trials and queries of the history have no such callback.</summary>
    internal Action<string>? WriteLost { get; init; }

    /// <summary>
    /// What a reducer has done that loses data, and what to write instead. Libraries set it. A store refuses to write such an update, but a
    /// stored one replays as it did.
    /// </summary>
    internal string? Mistake { get; set; }

    /// <summary>Whether the update is new, and not logged yet. Only then does anybody read <see cref="Mistake"/>.</summary>
    internal bool IsWriting { get; set; }

    /// <inheritdoc cref="ReplayContexts.ReportLostWrite"/>
    internal void ReportLostWrite(Stamp stamp, string advice)
    {
        if (stamp == Stamp) WriteLost?.Invoke($"The reducer '{_reducer}' has lost a write. {advice}");
    }

    /// <summary>Whether a replay may skip an update that has thrown. If not, it becomes <see cref="Exhausted"/>.</summary>
    internal bool MaySkip(in LogEntry entry, Exception thrown)
    {
        if (!Exhaustion.IsCauseOf(thrown) || (Predicts && (!IsConfirmed || entry.Sequence == 0))) return true;
        Exhausted = entry;
        return false;
    }

    /// <summary>Finds the places that an update left when it was rejected, if that was before the update that is being folded.</summary>
    internal ImmutableArray<EditPlaces> FindPlaces(Source source, ulong sequence) => Places?.Find(source, sequence, Position) ?? [];

    /// <summary>
    /// Draws a version 4 UUID (RFC 9562 §5.4). In new code, write <c>context["card"].NewGuid()</c>. Without a name, all ids in a log change
    /// if a later version of the reducer draws something else first.
    /// </summary>
    public Guid NewGuid() => Draws().NextGuid();

    /// <summary>Draws an integer, each value equally likely.</summary>
    /// <param name="minValue">The smallest value that can be drawn.</param>
    /// <param name="maxValue">One more than the largest value that can be drawn.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="maxValue"/> is not greater than <paramref name="minValue"/>.
    /// </exception>
    public int Next(int minValue, int maxValue)
    {
        if (maxValue <= minValue)
            throw new ArgumentOutOfRangeException(nameof(maxValue), maxValue, $"maxValue must be greater than minValue ({minValue}).");
        return (int)(minValue + (long)Draws().NextBelow((ulong)((long)maxValue - minValue)));
    }

    /// <summary>Draws an integer from 0 up to, not including, <paramref name="maxValue"/>, each value equally likely.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="maxValue"/> is not positive.</exception>
    public int Next(int maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(maxValue);
        return (int)Draws().NextBelow((ulong)maxValue);
    }

    /// <summary>Draws a non-negative integer below <see cref="int.MaxValue"/>, each value equally likely.</summary>
    public int Next() => Next(int.MaxValue);

    /// <summary>Draws an integer, each value equally likely.</summary>
    /// <param name="minValue">The smallest value that can be drawn.</param>
    /// <param name="maxValue">One more than the largest value that can be drawn.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="maxValue"/> is not greater than <paramref name="minValue"/>.
    /// </exception>
    public long NextInt64(long minValue, long maxValue)
    {
        if (maxValue <= minValue)
            throw new ArgumentOutOfRangeException(nameof(maxValue), maxValue, $"maxValue must be greater than minValue ({minValue}).");
        return unchecked(minValue + (long)Draws().NextBelow((ulong)maxValue - (ulong)minValue));
    }

    /// <summary>Draws an integer from 0 up to, not including, <paramref name="maxValue"/>, each value equally likely.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="maxValue"/> is not positive.</exception>
    public long NextInt64(long maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(maxValue);
        return (long)Draws().NextBelow((ulong)maxValue);
    }

    /// <summary>Draws a non-negative integer below <see cref="long.MaxValue"/>, each value equally likely.</summary>
    public long NextInt64() => NextInt64(long.MaxValue);

    /// <summary>Draws 64 random bits.</summary>
    public ulong NextUInt64() => Draws().NextUInt64();

    /// <summary>Draws a number from 0 up to, not including, 1. It is a multiple of 2⁻⁵³, each equally likely.</summary>
    public double NextDouble() => (Draws().NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Draws <see langword="true"/> or <see langword="false"/>, equally likely.</summary>
    public bool NextBoolean() => (Draws().NextUInt64() >> 63) != 0;

    /// <summary>Fills <paramref name="destination"/> with random bytes.</summary>
    public void NextBytes(Span<byte> destination) => Draws().NextBytes(destination);

    /// <summary>Puts <paramref name="items"/> in random order (Fisher–Yates), each permutation equally likely.</summary>
    public void Shuffle<T>(Span<T> items)
    {
        ref var draws = ref Draws();
        for (var last = items.Length - 1; last > 0; last--)
        {
            var other = (int)draws.NextBelow((ulong)last + 1);
            (items[last], items[other]) = (items[other], items[last]);
        }
    }

    /// <summary>Prepares the context for one reducer. Generated code calls this before each reducer that takes the context.</summary>
    /// <param name="entry">The update to be reduced.</param>
    /// <param name="reducer">The reducer's stable name.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Enter(in LogEntry entry, string reducer)
    {
        _time = entry.Time;
        _sequence = entry.Sequence;
        _wallClock = entry.WallClock;
        _serverTime = entry.ServerTime;
        _source = entry.Source;
        _reducer = reducer;
        _seeded = false;
        _named = null;
        _version = WriterVersion.Default;
    }

    /// <summary>Prepares the context for one reducer that reads <see cref="Version"/>.</summary>
    /// <param name="entry">The update to be reduced.</param>
    /// <param name="reducer">The reducer's stable name.</param>
    /// <param name="version">The value for <see cref="Version"/>.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Enter(in LogEntry entry, string reducer, int version)
    {
        Enter(in entry, reducer);
        _version = version;
    }

    /// <summary>Says which of an update's actions is reduced next. Call <see cref="EndParts"/> after the last one.</summary>
    /// <param name="entry">The update.</param>
    /// <param name="part">The number of the action, from 0.</param>
    /// <param name="count">How many actions the update has.</param>
    internal void BeginPart(in LogEntry entry, int part, int count)
    {
        (_part, _partCount) = (part, count);
        RunningPart.Set(new Stamp(entry.Time, _sources[entry.Source]), part);
    }

    /// <summary>
    /// Resets the context after an update with several actions. That is needed because <see cref="BeginPart"/> is not called for updates
    /// with one action.
    /// </summary>
    internal void EndParts()
    {
        (_part, _partCount) = (0, 1);
        RunningPart.Set(default, 0);
    }

    private ref DrawStream Draws()
    {
        if (!_seeded)
        {
            // Put the number of the action into the bits above the sequence, so that each action of an update has draws of its own. A local
            // action has no sequence, so use its logical time, with the top bit set to distinguish it from every sequence.
            var seed = _sequence > 0 ? _sequence | ((ulong)_part << WireLimits.SequenceBits) : _time | (1UL << 63);
            _draws = DrawStream.Create(_store, Source, seed, _reducer);
            _seeded = true;
        }

        return ref _draws;
    }
}
