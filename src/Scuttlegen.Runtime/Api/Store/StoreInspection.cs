using System.Collections.Immutable;
using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>
/// Describes a store to development tools, such as the inspector. States and actions come as canonical bytes, whose layout
/// <see cref="Contract"/> describes. So tools need neither reflection nor the types of the application.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StoreInspection
{
    private protected StoreInspection()
    {
    }

    /// <inheritdoc cref="ReplayTable{TState}.StoreName"/>
    internal abstract string StoreName { get; }

    /// <inheritdoc cref="StoreOptions.Room"/>
    internal abstract string Room { get; }

    /// <inheritdoc cref="StoreOptions.PeerName"/>
    internal abstract string? PeerName { get; }

    /// <inheritdoc cref="Store{TState}.Genesis"/>
    internal abstract Genesis? Genesis { get; }

    /// <inheritdoc cref="ReplayTable{TState}.Contract"/>
    internal abstract string Contract { get; }

    /// <inheritdoc cref="ReplayTable{TState}.Kinds"/>
    internal abstract ImmutableArray<string> Kinds { get; }

    /// <inheritdoc cref="ReplayTable{TState}.LocalKinds"/>
    internal abstract ImmutableArray<string> LocalKinds { get; }

    /// <inheritdoc cref="ReplayTable{TState}.ActionTypes"/>
    public abstract ImmutableArray<Type> ActionTypes { get; }

    /// <inheritdoc cref="ReplayTable{TState}.Slices"/>
    internal abstract ImmutableArray<string> Slices { get; }

    /// <summary>
    /// The bit that stands for a slice in <see cref="KindFacts.Reads"/> and <see cref="KindFacts.Writes"/>. All slices from index 63 on
    /// share one bit. All bits are set if <see cref="Slices"/> does not contain <paramref name="name"/>.
    /// </summary>
    internal ulong FindSlice(string name) => Slices.IndexOf(name) is var slice and >= 0 ? 1UL << Math.Min(slice, 63) : KindFacts.AllSlices;

    /// <summary>The history as it is now. It does not change when the store does.</summary>
    internal abstract HistoryInspection GetHistory();

    /// <summary>The feeds that this peer holds, in the order in which it heard of their sources.</summary>
    internal abstract ImmutableArray<FeedInspection> GetFeeds();

    /// <summary>The other peers that are present, ordered by source.</summary>
    internal abstract ImmutableArray<PeerInspection> GetPeers();

    /// <summary>The things that the store and its callers are waiting for, each with the time of its longest wait.</summary>
    internal abstract ImmutableArray<(string What, TimeSpan For)> GetWaits();

    /// <summary>The room keys that this peer lacks, each with the number of batches that it would decrypt.</summary>
    internal abstract ImmutableDictionary<RoomKeyId, int> GetMissingKeys();

    /// <summary>
    /// Calls <paramref name="changed"/> after each change of the history, even if the state stays the same, until the result is disposed.
    /// </summary>
    /// <param name="changed">Called while the store is locked, so it must return at once, and must not use the store.</param>
    internal abstract IDisposable Subscribe(Action changed);

    /// <summary>
    /// Applies recorded updates (<see cref="HistoryInspection.Record"/>) with the reducers of this build. The store does not change.
    /// </summary>
    /// <returns>The states before and after the updates, and whether the state after them equals the recorded one.</returns>
    /// <exception cref="Wire.WireFormatException">
    /// The bytes are not a recording of this store, or the type of the state or of an action has changed since the recording.
    /// </exception>
    internal abstract (object? Before, object? After, bool IsAsRecorded) Replay(ReadOnlySpan<byte> recording);

    /// <summary>Dispatches an action, or several as one update, and completes when the update is durable.</summary>
    /// <param name="actions">The index of each action's kind in <see cref="Kinds"/>, and its canonical bytes.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored all the same.</param>
    /// <exception cref="Wire.WireFormatException">The bytes are not an action of this kind.</exception>
    internal abstract ValueTask<Stamp> DispatchAsync(
        IReadOnlyList<(int Kind, ReadOnlyMemory<byte> Payload)> actions, CancellationToken cancellationToken);
}
