namespace Scuttlegen.People;

/// <summary>
/// An owner sets a person's name and the application's roles, in place of the previous ones. The update takes effect only if, at its place
/// in the order, its author is an owner and the id is not the key of another person's device. It gives no right to write: dispatch
/// <see cref="AccessGranted"/> with the person's id for that.
/// </summary>
/// <param name="Person">The person.</param>
[GossipAction("access.personSet")]
public sealed partial record PersonSet(Person Person) : IOpenAction;

/// <summary>
/// An owner adds a device to a person, for good. From then on the key has the person's <see cref="AccessRole"/> in place of its own, but
/// the device of an owner is only a writer. The update takes effect only if, at its place in the order, its author is an owner.
/// </summary>
/// <param name="Key">
/// The device's peer id. The update changes nothing if this key was ever added or removed, is an owner, or is the id of a person in
/// <see cref="AccessControl.Persons"/>.
/// </param>
/// <param name="Person">
/// The person's id. No <see cref="PersonSet"/> need come first. The update changes nothing if this is <paramref name="Key"/>, or the key of
/// another person's device.
/// </param>
[GossipAction("access.deviceAdded")]
public sealed partial record DeviceAdded(PeerId Key, PeerId Person) : IOpenAction;

/// <summary>
/// An owner locks a key out, for good. The key then has <see cref="AccessRole.None"/>, whatever the default role is, and even its
/// <see cref="IOpenAction"/>s change nothing. The person keeps its role and its other devices. The update takes effect only if, at its
/// place in the order, its author is an owner, and the key is neither an owner nor removed already.
/// </summary>
/// <remarks>
/// In a store with an authority, all updates of the key that are decided after this one are rejected, whatever their stamps. In other
/// stores the key can still write updates with earlier logical times, as after <see cref="AccessRevoked"/>.
/// </remarks>
/// <param name="Key">The device's peer id. It need not have been added.</param>
[GossipAction("access.deviceRemoved")]
public sealed partial record DeviceRemoved(PeerId Key) : IOpenAction;
