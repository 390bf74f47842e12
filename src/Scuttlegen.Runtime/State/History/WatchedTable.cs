using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Wraps a replay table, to find out which of this peer's own updates a guard refuses. A replay with this table notes them in
/// <see cref="OwnRefusals"/>. If refusals are not reported, this class only forwards the calls.
/// </summary>
internal sealed class WatchedTable<TState>(ReplayTable<TState> table, OwnRefusals refusals) : ReplayTable<TState>
{
    public override string StoreName => table.StoreName;

    public override ImmutableArray<string> Kinds => table.Kinds;

    public override ImmutableArray<string> LocalKinds => table.LocalKinds;

    public override ImmutableArray<string> Slices => table.Slices;

    public override ImmutableArray<VersionedKind> VersionedKinds => table.VersionedKinds;

    public override int ApplicationVersion => table.ApplicationVersion;

    public override ImmutableArray<string> RetiredKinds => table.RetiredKinds;

    public override ImmutableArray<Type> ActionTypes => table.ActionTypes;

    public override string Contract => table.Contract;

    public override string Rules => table.Rules;

    public override ImmutableArray<Guid> CodeVersions => table.CodeVersions;

    public override TState InitialState => table.InitialState;

    public override bool TakesGenesis => table.TakesGenesis;

    public override ImmutableArray<KindFacts> Facts => table.Facts;

    public override ImmutableArray<KindHooks> Hooks => table.Hooks;

    public override bool HasGuards => table.HasGuards;

    public override bool HasStateCodec => table.HasStateCodec;

    public override bool CanSaveStates => table.CanSaveStates;

    public override int StateVersion => table.StateVersion;

    public override PeerId? OwnerIn(TState state) => table.OwnerIn(state);

    public override bool IsOwnerIn(TState state, PeerId peer) => table.IsOwnerIn(state, peer);

    public override int MinimumVersionIn(TState state) => table.MinimumVersionIn(state);

    public override TState ReduceGenesis(TState state, Genesis genesis) => table.ReduceGenesis(state, genesis);

    public override bool RoundTripsExactly(int kind) => table.RoundTripsExactly(kind);

    public override int GetMaxSize(int kind, object action) => table.GetMaxSize(kind, action);

    public override bool HasMutableParts(int kind) => table.HasMutableParts(kind);

    public override string? RecordedLayoutOf(int kind) => table.RecordedLayoutOf(kind);

    public override void Write(int kind, object action, ref CborWriter writer) => table.Write(kind, action, ref writer);

    public override object Read(int kind, ref CborReader reader) => table.Read(kind, ref reader);

    public override string ReducersOf(int kind) => table.ReducersOf(kind);

    public override bool Verify(int kind, object action, Update update, FeedPrefix prefix, ref string verifier) =>
        table.Verify(kind, action, update, prefix, ref verifier);

    public override object Sign(int kind, object action, SignerContext context, History<TState>? history) =>
        table.Sign(kind, action, context, history);

    public override ValueTask<object> SignAsync(
        int kind, object action, SignerContext context, History<TState>? history, CancellationToken cancellationToken) =>
        table.SignAsync(kind, action, context, history, cancellationToken);

    public override ValueTask<bool> AdmitAsync(
        int kind, object action, Update update, History<TState> history, CancellationToken cancellationToken) =>
        table.AdmitAsync(kind, action, update, history, cancellationToken);

    public override string? FindRefusingGuard(in LogEntry entry, TState state, ReplayContext context) =>
        table.FindRefusingGuard(in entry, state, context);

    public override TState KeepPlaces(TState state, in LogEntry entry, ReplayContext context) => table.KeepPlaces(state, in entry, context);

    internal override bool HasGroups
    {
        get => table.HasGroups;
        set => table.HasGroups = value;
    }

    internal override void NoteRefused(in LogEntry part, string guard)
    {
        if (refusals.IsWatching && refusals.IsOwn(in part)) refusals.Note(in part, guard);
    }

    public override TState Combine(TState kept, TState replayed, ulong slices) => table.Combine(kept, replayed, slices);

    public override bool AreIdentical(TState x, TState y, ulong slices) => table.AreIdentical(x, y, slices);

    public override ImmutableArray<KeyValuePair<string, object?>> GetLocalSlices(TState state) => table.GetLocalSlices(state);

    public override void WriteState(TState state, ref CborWriter writer) => table.WriteState(state, ref writer);

    public override TState ReadState(ref CborReader reader) => table.ReadState(ref reader);

    public override TState ReadSnapshot(int version, ref CborReader reader) => table.ReadSnapshot(version, ref reader);

    public override void Replay(ReadOnlySpan<LogEntry> entries, ref int position, ref TState state, ReplayContext context)
    {
        while (refusals.IsWatching && NextOwn(entries, position, KindFacts.AllSlices) is var own and >= 0)
        {
            if (own > position) table.Replay(entries[..own], ref position, ref state, context);

            // Ask the guards before the update is folded, because they judge the state before it. Record their answer only after the fold
            // has succeeded. A guard may now allow an update that it refused earlier. If a reducer then throws, the update still has no
            // effect, so the application must not be told that it takes effect.
            var guard = FindRefusal(in entries[own], state, context);
            table.Replay(entries[..(own + 1)], ref position, ref state, context);
            refusals.Note(in entries[own], guard);
        }

        table.Replay(entries, ref position, ref state, context);
    }

    public override void ReplaySlices(
        ReadOnlySpan<LogEntry> entries, ref int position, ref TState state, ReplayContext context, ulong slices)
    {
        while (refusals.IsWatching && NextOwn(entries, position, slices) is var own and >= 0)
        {
            if (own > position) table.ReplaySlices(entries[..own], ref position, ref state, context, slices);

            // As in Replay, ask the guards before the update changes the state.
            var guard = FindRefusal(in entries[own], state, context);
            table.ReplaySlices(entries[..(own + 1)], ref position, ref state, context, slices);
            refusals.Note(in entries[own], guard);
        }

        table.ReplaySlices(entries, ref position, ref state, context, slices);
    }

    /// <summary>
    /// The position of this peer's next update that writes any of the slices; -1 if there is none. An update that writes none of them is
    /// skipped: its guard may read slices that this replay does not compute.
    /// </summary>
    private int NextOwn(ReadOnlySpan<LogEntry> entries, int position, ulong slices)
    {
        for (; position < entries.Length; position++)
        {
            ref readonly var entry = ref entries[position];
            if (entry.Kind == LogEntry.NoKind || (table.Facts[entry.Kind].Writes & slices) == 0) continue;
            if (refusals.IsOwn(in entry)) return position;
        }

        return -1;
    }

    private string? FindRefusal(in LogEntry entry, TState state, ReplayContext context)
    {
        try
        {
            return table.FindRefusingGuard(in entry, state, context);
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            // Ignore the exception here. The replay calls the guard again, gets the same exception, and reports it (ReducerThrew).
            return null;
        }
    }
}
