namespace Scuttlegen;

/// <summary>
/// Writes updates that a guard refuses, or whose reducer throws. A store does not write them, but stored logs and dishonest peers have
/// them, and all peers must treat them alike.
/// </summary>
internal static class UncheckedWrites
{
    public static Stamp DispatchUnchecked<TState>(this Store<TState> store, params IEnumerable<IGossipAction> actions) =>
        store.Driver.Write(ActionGroup.KindIndex, store.Driver.JoinSynchronous(actions), mustTakeEffect: false).StampOrThrow();

    public static ValueTask<Stamp> DispatchUncheckedAsync<TState>(
        this Store<TState> store, IGossipAction action, CancellationToken cancellationToken = default) =>
        WriteResult.StampOrThrowAsync(store.Driver.WriteAsync(store.Driver.Kinds.Join([action]), mustTakeEffect: false, cancellationToken));

    /// <summary>For programs that a test compiles, which cannot see this class.</summary>
    public static Action<IGossipStore, IGossipAction[]> Writer { get; } =
        static (store, actions) => DispatchUnchecked((dynamic)store, actions);

    public static Stamp DispatchUnchecked<TState>(this Replica<TState> replica, int kind, object action, long wallClock) =>
        replica.Write(kind, action, wallClock, mustTakeEffect: false).StampOrThrow();
}
