using System.Collections.Immutable;

namespace Scuttlegen.Runtime;

/// <summary>
/// The history of a store at one moment, for tools that do not know the type of the state. The place of an update is its index in the
/// history, from 0. An inspection caches some of the states that it has computed, so use it on one thread at a time.
/// </summary>
internal abstract class HistoryInspection
{
    private protected HistoryInspection()
    {
    }

    /// <summary>Replays a stored log without opening its store, for tests. Signatures are not checked.</summary>
    /// <param name="table">The store's replay table.</param>
    /// <param name="options">The room, genesis, room keys and limits. Storage, transport and signer are ignored.</param>
    /// <param name="storage">The log. This method opens it, and the caller disposes it.</param>
    /// <returns>The history, and the hash of the cut with which it begins. The hash is 0 if the log was not cut.</returns>
    /// <exception cref="InvalidDataException">An update or the snapshot cannot be read.</exception>
    public static Task<(HistoryInspection History, ulong CutHash)> ReadAsync<TState>(
        ReplayTable<TState> table, StoreOptions options, IFeedStorage storage) => ReadAsync(table, options, storage, static _ => false);

    /// <summary>Replays a stored log that may hold unknown or retired kinds. Signatures are not checked.</summary>
    /// <param name="table">The store's replay table.</param>
    /// <param name="options">The room, genesis, room keys and limits. Storage, transport and signer are ignored.</param>
    /// <param name="storage">The log. This method opens it, and the caller disposes it.</param>
    /// <param name="mayBeUnknown">
    /// Is called with the kind of each such update, and returns whether to skip it. A store with an authority skips none.
    /// </param>
    /// <returns>The history, and the hash of the cut with which it begins. The hash is 0 if the log was not cut.</returns>
    /// <exception cref="InvalidDataException">The snapshot, or an update that is not skipped, cannot be read.</exception>
    public static async Task<(HistoryInspection History, ulong CutHash)> ReadAsync<TState>(
        ReplayTable<TState> table, StoreOptions options, IFeedStorage storage, Predicate<string> mayBeUnknown)
    {
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(storage);
        ArgumentNullException.ThrowIfNull(mayBeUnknown);
        var history = await StoredHistory.ReadAsync(table, options, storage, mayBeUnknown).ConfigureAwait(false);
        return (new HistoryInspection<TState>(history), history.Cut?.Hash.Prefix ?? 0);
    }

    /// <inheritdoc cref="History{TState}.Count"/>
    public abstract int Count { get; }

    /// <summary>How many updates the authority has decided; <see langword="null"/> if the store has no authority.</summary>
    public abstract int? ConfirmedCount { get; }

    /// <summary>Whether the history is halted (<see cref="HistoryHalted"/>). Then no states can be computed.</summary>
    public abstract bool IsHalted { get; }

    /// <inheritdoc cref="History{TState}.this"/>
    public abstract Update this[int index] { get; }

    /// <summary>
    /// Whether an update has an action of a kind. <see langword="false"/> if this peer ignores the update, for example because it does not
    /// know the kind or a verifier refuses the update.
    /// </summary>
    /// <param name="index">The place of the update.</param>
    /// <param name="kind">
    /// The index of the kind in the list that consists of <see cref="StoreInspection.Kinds"/>, followed by
    /// <see cref="StoreInspection.LocalKinds"/>.
    /// </param>
    public abstract bool IsOfKind(int index, int kind);

    /// <summary>Whether the reducers for an update's kind may change any of the given slices.</summary>
    /// <param name="index">The place of the update.</param>
    /// <param name="slices">The slices, as a set of bits (<see cref="KindFacts"/>).</param>
    public abstract bool MayWrite(int index, ulong slices);

    /// <summary>
    /// Compares this history with an earlier one of the same store. Returns how many updates at the beginning (<c>First</c>) and at the end
    /// (<c>Last</c>) are the same in both. The numbers may be too low, but never too high.
    /// </summary>
    public abstract (int First, int Last) SharedWith(HistoryInspection earlier);

    /// <summary>Takes over the states that an earlier inspection has cached, so that they need not be computed again.</summary>
    /// <param name="earlier">An inspection of an earlier history of this store.</param>
    /// <param name="same">How many updates at the beginning are the same in both histories (<see cref="SharedWith"/>).</param>
    public abstract void ReuseStates(HistoryInspection earlier, int same);

    /// <summary>How many updates are at or before <paramref name="stamp"/>. With an authority, an update must have it.</summary>
    public abstract int CountUpTo(Stamp stamp);

    /// <summary>Says why each update of a range changes nothing; <see langword="null"/> for updates that take effect.</summary>
    /// <param name="start">The place of the first update.</param>
    /// <param name="count">The number of updates.</param>
    public abstract IReadOnlyList<UnappliedCause?> Judge(int start, int count);

    /// <summary>The state after the first <paramref name="count"/> updates.</summary>
    /// <returns>
    /// <see langword="null"/> if the state's type has no canonical form, that is, cannot be encoded as bytes. Then use
    /// <see cref="StateAfter"/>.
    /// </returns>
    /// <exception cref="Wire.WireFormatException">A value has no encoding, such as a URI that is a file path.</exception>
    public abstract EncodedValue? EncodeStateAfter(int count);

    /// <summary>The state after the first <paramref name="count"/> updates.</summary>
    public abstract object? StateAfter(int count);

    /// <summary>
    /// The states before and after an update. The second state is computed from the first. So the two differ only in the parts that this
    /// update changes, even if some reducers are not deterministic.
    /// </summary>
    /// <returns><see langword="null"/> if the state's type has no canonical form.</returns>
    /// <exception cref="Wire.WireFormatException">A value has no encoding, such as a URI that is a file path.</exception>
    public abstract (EncodedValue Before, EncodedValue After)? EncodeStep(int index);

    /// <summary>The actions of an update. Empty for local actions, and if this peer ignores the update.</summary>
    public abstract ImmutableArray<EncodedAction> EncodeActions(int index);

    /// <summary>
    /// Records some consecutive updates with the state before them, so that a test can apply them again
    /// (<see cref="StoreInspection.Replay"/>).
    /// </summary>
    /// <exception cref="NotSupportedException">The state's type has no canonical form.</exception>
    public abstract ReadOnlyMemory<byte> Record(int start, int count);

    /// <summary>
    /// Enumerates the changes that the first <paramref name="end"/> updates make, the latest first. As in <see cref="EncodeStep"/>, the
    /// second state of each change is computed from the first.
    /// </summary>
    /// <param name="end">The number of updates.</param>
    /// <param name="stride">How many consecutive updates make one change.</param>
    /// <param name="slices">
    /// The slices to return, as a set of bits (<see cref="KindFacts"/>). In the returned states, all other slices have their initial
    /// values.
    /// </param>
    /// <returns>
    /// For each change, the place of its first update, and the states before and after it. The states are <see langword="null"/> if the
    /// change leaves <paramref name="slices"/> as they were.
    /// </returns>
    /// <exception cref="NotSupportedException">The state's type has no canonical form.</exception>
    public abstract IEnumerable<(int Start, (EncodedValue Before, EncodedValue After)? States)> EncodeChangesBackwards(
        int end, int stride, ulong slices);
}

/// <summary>A value in its canonical bytes.</summary>
/// <param name="Bytes">The bytes.</param>
/// <param name="Objects">
/// The values that tools cannot read from the bytes alone, because <see cref="StoreInspection.Contract"/> does not describe them: objects
/// whose types have codecs of their own, and enums, whose names the contract lacks. The key is the position of the value's first byte.
/// </param>
internal sealed record EncodedValue(ReadOnlyMemory<byte> Bytes, IReadOnlyDictionary<int, object> Objects)
{
    /// <summary>The local slices of a state, by their names. They have no canonical bytes.</summary>
    public ImmutableArray<KeyValuePair<string, object?>> LocalSlices { get; init; } = [];
}

/// <summary>An action in its canonical bytes.</summary>
/// <param name="Kind">The name of its kind.</param>
/// <param name="Value">The action.</param>
internal sealed record EncodedAction(string Kind, EncodedValue Value);
