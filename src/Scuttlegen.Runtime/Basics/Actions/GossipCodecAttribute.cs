using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Declares the codec of a type that you cannot change, because the type comes from another library or another source generator:
/// <c>[assembly: GossipCodec&lt;Instant, InstantCodec&gt;]</c>.
/// </summary>
/// <remarks>
/// <para>
/// The type can then be a member, an element or a key in actions and states, in this project and in every project that references it. If
/// both a project and one that it references declare a codec for the type, the project uses its own.
/// </para>
/// <para>All peers must use the same codec. Changing the codec changes the encoded bytes, just as changing a member's type does.</para>
/// </remarks>
/// <typeparam name="T">
/// The type to encode. The codec writes the whole value, not each member. Types that Scuttlegen encodes itself are not allowed, such as
/// numbers, text, enums, arrays, immutable collections and actions.
/// </typeparam>
/// <typeparam name="TCodec">The class or struct that writes and reads the values.</typeparam>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
public sealed class GossipCodecAttribute<T, TCodec> : Attribute
    where TCodec : ICborCodecFor<T>;
