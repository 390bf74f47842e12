namespace Scuttlegen;

/// <summary>
/// Marks a slice as local to this peer. A slice is a property of a store's root state. The attribute stands on the property, or on the
/// positional parameter that declares it. Only reducers of <see cref="LocalActionAttribute"/> actions write a local slice, and reducers and
/// guards of gossiped actions may not read it. So it may differ from peer to peer while all other slices stay equal.
/// It is not stored: each opening begins with its initial value.
/// </summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter, Inherited = false)]
public sealed class LocalSliceAttribute : Attribute;
