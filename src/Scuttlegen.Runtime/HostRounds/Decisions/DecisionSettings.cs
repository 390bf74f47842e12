using System.Collections.Immutable;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>The handlers and services for the decisions of one opening of a room.</summary>
/// <param name="Room">The room's id in the tables. A new room with the name of a deleted one has another.</param>
/// <param name="Tables">The application's database.</param>
/// <param name="Handlers">The application's handlers, in the order in which they were added.</param>
/// <param name="FindUserAsync">Returns the application's id for an author.</param>
/// <param name="CheckOwnerAsync">Throws if the room has been opened again since.</param>
/// <param name="KnownEnd">The <see cref="RoomClaim.End"/> that earlier openings have noted.</param>
internal sealed record DecisionSettings<TState>(
    string Room,
    IDecisionTables Tables,
    ImmutableArray<(EffectRoute Route, Func<DecisionCall<TState>, Task<Outcome>> Handle)> Handlers,
    Func<PeerId, Task<string?>> FindUserAsync,
    Func<Task> CheckOwnerAsync,
    long KnownEnd)
{
    /// <summary>How long a room waits for one transaction.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(30);
}

/// <summary>One call of a decision's handler. The update is one action, after its upcasts; the state is that before its group.</summary>
internal sealed record DecisionCall<TState>(
    Update Update, TState State, string? UserId, DateTimeOffset ServerTime, IServiceProvider Services, CancellationToken CancellationToken);

/// <summary>A handler's verdict, with its answers or its reason.</summary>
internal sealed record Outcome(bool IsAccepted, IGossipAction[] Answers, IReason? Reason);
