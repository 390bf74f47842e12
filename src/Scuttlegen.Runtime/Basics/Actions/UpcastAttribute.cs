namespace Scuttlegen;

/// <summary>
/// Marks a static method <c>TNew Method(TOld action)</c> that converts actions of an old type to the type that has replaced it. Reducers
/// and guards then need only the new type.
/// </summary>
/// <remarks>
/// <para>
/// The method runs each time an action of the old type is reduced, so it must be as pure and deterministic as a reducer. If it throws, the
/// update changes nothing. If the new type has been replaced, too, its own upcast runs next.
/// </para>
/// <para>
/// The log keeps old updates as they are: the history shows the old kind and the old action, and verifiers of the old type judge them. So
/// keep the old type in the project. The store can still dispatch actions of the old type. Do that as long as other peers may run a version
/// of the application that does not know the new type.
/// </para>
/// <para>
/// The random values that a reducer draws, such as new ids, depend on the reducer's name and on the update's kind. An old update keeps its
/// old kind, but now has another reducer. To keep its ids, give that reducer the name of the former one with
/// <see cref="DrawsAsAttribute"/>.
/// </para>
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class UpcastAttribute : Attribute;
