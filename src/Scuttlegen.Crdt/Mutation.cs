namespace Scuttlegen.Crdt;

/// <summary>
/// The result of a CRDT's mutator: the new value and a delta. It converts implicitly to the new value, because reducers need no deltas:
/// <c>state with { Tags = state.Tags.Add(action.Tag, context) }</c>.
/// </summary>
/// <typeparam name="TValue">The type of the CRDT.</typeparam>
/// <typeparam name="TDelta">The type of its deltas.</typeparam>
/// <param name="Value">
/// The new value: the old value with <paramref name="Delta"/> merged in. The exception is a last-writer-wins write that replaces an earlier
/// write of the same update. Both have one stamp, so a merge would keep the greater value instead.
/// </param>
/// <param name="Delta">
/// The change to send to other replicas. It is usually the empty delta if nothing changed. A removal that was already applied still returns
/// its delta.
/// </param>
public readonly record struct Mutation<TValue, TDelta>(TValue Value, TDelta Delta)
    where TDelta : ICrdt<TDelta>
{
    /// <summary>The new value alone.</summary>
    public static implicit operator TValue(Mutation<TValue, TDelta> mutation) => mutation.Value;
}
