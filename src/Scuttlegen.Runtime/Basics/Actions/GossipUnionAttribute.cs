using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// Marks an abstract record or class, or an interface, as a union: each value is one of a fixed list of cases. A value is encoded as a CBOR
/// array of two items: the index of its case, and the case itself.
/// </summary>
/// <remarks>
/// <para>Every case is a sealed class or record, or a struct. It derives from the union or implements it, and can itself be encoded.</para>
/// <para>
/// New cases may only be added at the end of the list. If a peer does not know the case in an update, it stores and relays the update. But
/// the update changes nothing on this peer until its application is upgraded to a version that knows the case.
/// </para>
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Interface, Inherited = false)]
public sealed class GossipUnionAttribute : Attribute
{
    /// <summary>
    /// Declares the cases. The first has index 0. If no cases are given, the type must be closed: all its constructors must be private. Its
    /// cases are then the sealed types that are nested in it and derive from it, in declared order. A closed type is a union even without
    /// the attribute.
    /// </summary>
    /// <param name="cases">The cases in the order of their indices.</param>
    public GossipUnionAttribute(params Type[] cases) => Cases = [.. cases];

    /// <summary>The cases that were given to the constructor, in the order of their indices; empty for a closed type.</summary>
    public ImmutableArray<Type> Cases { get; }
}
