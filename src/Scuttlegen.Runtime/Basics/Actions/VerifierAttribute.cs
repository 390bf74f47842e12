namespace Scuttlegen;

/// <summary>
/// Marks a static method <c>bool Method(TAction action, Update update)</c> or
/// <c>bool Method(TAction action, Update update, FeedPrefix prefix)</c> as a verifier of one action. If it returns <see langword="false"/>
/// or throws, the update is void: it keeps its sequence, and peers store and relay it, but it changes nothing on any peer
/// (<see cref="UpdateVoided"/>).
/// </summary>
/// <remarks>
/// A verifier gets only the action, its update and the earlier updates of the same feed. So it decides the same on every peer, in whatever
/// order updates arrive. It must be as pure and deterministic as a reducer. For decisions that depend on the state, use a
/// <see cref="GuardAttribute"/>. If a verifier refuses an action that is dispatched on this peer, <c>Dispatch</c> throws an
/// <see cref="ActionRefusedException"/>.
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class VerifierAttribute : Attribute;
