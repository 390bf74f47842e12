namespace Scuttlegen;

/// <summary>
/// Marks a record, class or struct as an action that is reduced on this peer only, such as a filter, a selection or a draft. The
/// action gets a <see cref="Stamp"/>, and so a place in the order, but is never gossiped, stored or encoded. So its members may be of any
/// type.
/// </summary>
/// <remarks>
/// Reducers of local actions may write only slices marked <see cref="LocalSliceAttribute"/>. Like all reducers, they run again when an
/// update that arrived late makes the peer replay its history, so they must be pure, too. Local actions are lost when the store is closed.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
public sealed class LocalActionAttribute : Attribute;
