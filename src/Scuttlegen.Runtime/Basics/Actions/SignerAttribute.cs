namespace Scuttlegen;

/// <summary>
/// Marks a static method as the signer of one type of action. The store calls it for each action of that type that is dispatched on this
/// peer, before the action is encoded. The method returns the action to log instead, for example a copy with a signature.
/// </summary>
/// <remarks>
/// <para>
/// The method has the form <c>TAction Method(TAction action, SignerContext context)</c>. It may also be asynchronous: then it returns a
/// <see cref="ValueTask{TResult}"/> or <see cref="Task{TResult}"/> of the action, and may take a <see cref="CancellationToken"/>. An action
/// with an asynchronous signer can only be dispatched with <c>DispatchAsync</c>, and has no <c>CanDispatch</c>. At most
/// <see cref="StoreOptions.MaxPendingSignings"/> such actions are signed at the same time. They are reduced in the order in which
/// <c>DispatchAsync</c> was called.
/// </para>
/// <para>
/// After the context, it may take the <see cref="History{TState}"/> of the store's state. That holds the updates that this peer has logged
/// when the signer is called. It lacks the other actions of the same transaction, and those that are still being signed.
/// </para>
/// <para>
/// A signer runs only on the peer that dispatches, so it need not be pure: it may read a clock, a key or a service. It runs once for each
/// dispatch, and also for each call of <c>CanDispatch</c>, which logs nothing. If a signer throws, only that call fails
/// (<see cref="ActionRefusedException"/>).
/// </para>
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class SignerAttribute : Attribute;

/// <summary>Describes the update that a signer signs. The update has no place in the order yet.</summary>
/// <param name="Source">
/// The source under which this peer writes now. A signature should cover <see cref="Source.Peer"/>, which never changes, but not the
/// incarnation, which may change before the update is durable (<see cref="IncarnationChanged"/>).
/// </param>
/// <param name="StoreId">The store and room.</param>
/// <param name="Timestamp">The wall-clock time that the update will carry, in UTC, to the millisecond.</param>
public readonly record struct SignerContext(Source Source, StoreId StoreId, DateTimeOffset Timestamp);
