using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>An action that the host has accepted for good, as an effect gets it. It is valid until the handler returns.</summary>
/// <typeparam name="TAction">The type of the action.</typeparam>
/// <typeparam name="TState">The state of a room.</typeparam>
public sealed class Confirmed<TAction, TState>
{
    private readonly EffectCall<TState> _call;

    internal Confirmed(string room, EffectCall<TState> call, IServiceProvider services)
    {
        _call = call;
        Room = room;
        Services = services;
    }

    /// <summary>The action. An old one has passed its <see cref="UpcastAttribute"/> methods, as it has for the reducers.</summary>
    public TAction Action => (TAction)_call.Update.Action!;

    /// <summary>Who has written the action, and when.</summary>
    public Update Update => _call.Update;

    /// <summary>When the host accepted the action. Its guards saw this time, and it stays the same however late the effect runs.</summary>
    public DateTimeOffset ServerTime => _call.ServerTime;

    /// <summary>The state right after the action's update. If that is a group, all its actions have taken effect.</summary>
    public TState State => _call.State;

    /// <summary>The state right after this action. In a group, the later actions have not taken effect yet.</summary>
    public TState StateAfterAction => _call.StateAfterAction;

    /// <summary>The name of the room.</summary>
    public string Room { get; }

    /// <summary>
    /// Identifies this action for this effect, as 32 hexadecimal digits. A handler can run twice, and then gets the same key. Pass it to
    /// other services as their idempotency key.
    /// </summary>
    public string Key => _call.Key;

    /// <summary>A scope of the application's services, for this call alone.</summary>
    public IServiceProvider Services { get; }

    /// <summary>Cancelled when the room has to close, or an operator retries or skips the call.</summary>
    public CancellationToken CancellationToken => _call.CancellationToken;

    /// <summary>Finds the application's id of the user who has written the action, or for whom the host has dispatched it.</summary>
    /// <inheritdoc cref="RoomHost{TState}.FindUserIdAsync" path="/returns|/exception"/>
    public Task<string?> FindUserIdAsync() =>
        Services.GetRequiredService<RoomHost<TState>>().FindUserIdAsync(_call.Author, CancellationToken);

    /// <summary>
    /// Dispatches an action in this room as the host, and waits for its verdict. If an earlier call with this <see cref="Key"/> has had an
    /// equal action accepted, it is not dispatched again, even after a crash. So take its ids from the key, and its times from the update.
    /// </summary>
    /// <remarks>
    /// A later answer may have undone the action, as a refund undoes a charge. So if the action is left out, and the handler does not go on
    /// to repeat all answers that followed it, the host logs an error and lists the call in <see cref="RoomHost{TState}.ListStuckAsync"/>.
    /// To avoid that, say what you mean with <see cref="DispatchAsync(IGossipAction, bool)"/>.
    /// </remarks>
    /// <returns>Why the action was rejected; <see langword="null"/> if it was accepted, now or before.</returns>
    public Task<UnappliedCause?> DispatchAsync(IGossipAction action) => _call.DispatchAsync(action, again: null);

    /// <summary>Dispatches an action in this room as the host, and waits for its verdict. You say whether a retry repeats it.</summary>
    /// <param name="action">The action.</param>
    /// <param name="again">
    /// With <see langword="true"/>, each attempt dispatches the action, such as a charge after a refund. A crash can also repeat an attempt
    /// that has succeeded, so let a guard refuse the action while it is in force. With <see langword="false"/>, an equal action of an
    /// earlier attempt stands for it whatever has followed, and the host does not report that.
    /// </param>
    /// <inheritdoc cref="DispatchAsync(IGossipAction)" path="/returns"/>
    public Task<UnappliedCause?> DispatchAsync(IGossipAction action, bool again) => _call.DispatchAsync(action, again);
}
