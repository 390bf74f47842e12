namespace Scuttlegen;

/// <summary>
/// Determines on which thread, and when, a subscriber is called with new states. In all cases, a subscriber gets one call at a time, and
/// never an older state than in the call before. The store is not locked during the call.
/// </summary>
public sealed class Delivery
{
    private readonly Action<Action>? _post;
    private readonly SynchronizationContext? _context;

    private Delivery(Action<Action>? post, SynchronizationContext? context = null) => (_post, _context) = (post, context);

    /// <summary>
    /// Calls the subscriber in a background loop of the store. Several changes in quick succession may lead to a single call, with the
    /// newest state. A slow subscriber delays the other subscribers in this loop, but does not delay <c>Dispatch</c>. This is the default
    /// where no <see cref="SynchronizationContext"/> is current.
    /// </summary>
    public static Delivery Batched { get; } = new(null);

    /// <summary>
    /// Calls the subscriber on the thread that changed the state. For an action of this peer, that is the thread that dispatches it, and
    /// <c>Dispatch</c> returns after the call. For updates of other peers, it is a thread of the store, which waits for the subscriber. Use
    /// this delivery only for subscribers that take microseconds.
    /// </summary>
    /// <remarks>
    /// If an earlier call is still running, <c>Dispatch</c> returns without waiting for the subscriber. That call may be running on another
    /// thread, or may itself have called <c>Dispatch</c>. Once it ends, the subscriber is called with the newest state.
    /// </remarks>
    public static Delivery Immediate { get; } = new(null);

    /// <summary>
    /// Posts the calls to <paramref name="context"/>, one at a time. If a newer state arrives before a posted call has begun, that call
    /// gets the newer state.
    /// </summary>
    public static Delivery On(SynchronizationContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return new Delivery(call => context.Post(static call => ((Action)call!)(), call), context);
    }

    /// <summary>
    /// Starts each call as a task on <paramref name="scheduler"/>, one at a time. If a newer state arrives before a task has begun, that
    /// task gets the newer state.
    /// </summary>
    public static Delivery On(TaskScheduler scheduler)
    {
        ArgumentNullException.ThrowIfNull(scheduler);
        return new Delivery(
            call => _ = Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.DenyChildAttach, scheduler));
    }

    /// <summary>Posts to the current <see cref="SynchronizationContext"/>. If there is none, this is <see cref="Batched"/>.</summary>
    internal static Delivery Captured => SynchronizationContext.Current is { } current ? On(current) : Batched;

    internal bool IsImmediate => ReferenceEquals(this, Immediate);

    /// <summary>Whether calls go to a synchronization context or task scheduler, instead of running on the notifying thread.</summary>
    internal bool IsPosted => _post is not null;

    /// <summary>Whether calls go to the <see cref="SynchronizationContext"/> that is current now.</summary>
    internal bool IsCurrent => _context is not null && _context == SynchronizationContext.Current;

    /// <summary>Posts a call. Only for deliveries that are <see cref="IsPosted"/>.</summary>
    internal void Post(Action call) => _post!(call);
}
