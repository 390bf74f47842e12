namespace Scuttlegen;

/// <summary>
/// Marks a static method as an admission of one action. When another peer sends a batch of updates that contains such an action, the store
/// calls the method before it accepts the batch. If the method returns <see langword="false"/>, the batch is not accepted yet. This peer
/// then neither stores nor relays the batch or later ones of the same feed, and asks other peers for them again later.
/// </summary>
/// <remarks>
/// <para>
/// The method has the form <c>bool Method(TAction action, Update update, History&lt;TState&gt; history)</c>. It may also be asynchronous:
/// then it returns a <see cref="ValueTask{TResult}"/> or <see cref="Task{TResult}"/> of <see cref="bool"/>, and may take a
/// <see cref="CancellationToken"/>.
/// </para>
/// <para>
/// Each peer decides for itself. So an admission need not be pure, and may call services. <c>history</c> is the current history of this
/// peer, and may differ from that of other peers. Because peers may decide differently, an admission can only delay a batch, never refuse
/// it for good. Peers reach the same state once all their admissions have accepted the batch. To refuse an update on all peers, use a
/// <see cref="VerifierAttribute"/> or a <see cref="GuardAttribute"/>.
/// </para>
/// <para>
/// If an admission throws, the batch is not accepted yet either (<see cref="AdmissionThrew"/>). Admissions are not called for this peer's
/// own updates, nor for updates that are read from the storage.
/// </para>
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class AdmissionAttribute : Attribute;
