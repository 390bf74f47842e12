using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.People;

namespace Scuttlegen;

/// <content>Persons and their devices: the queries, and the guards and reducers that the store calls.</content>
public sealed partial class AccessControl
{
    /// <summary>The persons that an owner has set or added a device to, by id, in the order of their ids.</summary>
    public ImmutableSortedDictionary<PeerId, Person> Persons => _people.Persons;

    /// <summary>
    /// The person to whom <paramref name="key"/> belongs, even if the key was removed. A key that was never added is its own person, who
    /// has no name and no roles until an owner sets them. So this method also finds a person by id.
    /// </summary>
    public Person PersonOf(PeerId key)
    {
        var id = _people.PersonIdOf(key);
        return Persons.TryGetValue(id, out var person) ? person : new Person(id);
    }

    /// <summary>The person who wrote the update. Store and compare its <see cref="Person.Id"/>, which all its devices share.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="context"/> is <see langword="null"/>.</exception>
    public Person PersonOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return PersonOf(context.Source.Peer);
    }

    /// <summary>Whether <paramref name="key"/> was added to a person (<see cref="DeviceAdded"/>), and has not been removed.</summary>
    public bool IsDevice(PeerId key) => _people.Devices.TryGetValue(key, out var device) && !device.IsRemoved;

    /// <summary>Whether <paramref name="key"/> is locked out for good (<see cref="DeviceRemoved"/>).</summary>
    public bool IsRemoved(PeerId key) => _people.Devices.TryGetValue(key, out var device) && device.IsRemoved;

    /// <summary>
    /// The keys that were added to the person with this id, and have not been removed, in ascending order. Takes O(n) for the n devices of
    /// all persons.
    /// </summary>
    public ImmutableArray<PeerId> DevicesOf(PeerId person) =>
        [.. _people.Devices.Where(entry => entry.Value.Person == person && !entry.Value.IsRemoved).Select(static entry => entry.Key)];

    /// <summary>Whether the author is an owner, and the id may be that of a person.</summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MaySetPerson(AccessControl state, PersonSet action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        return state.IsOwner(context) && state._people.MayBePerson(action.Person.Id);
    }

    /// <summary>Whether the author is an owner, the key is free, and the id may be that of a person.</summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayAddDevice(AccessControl state, DeviceAdded action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        var (key, person) = action;
        var isFree = key != default && !state.IsOwner(key) && !state._people.Devices.ContainsKey(key) && !state.Persons.ContainsKey(key);
        return state.IsOwner(context) && isFree && key != person && state._people.MayBePerson(person);
    }

    /// <summary>Whether the author is an owner, and the key is neither an owner nor removed already.</summary>
    [Guard]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static bool MayRemoveDevice(AccessControl state, DeviceRemoved action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);

        // Only owners above it may take an owner's role. If any owner could remove an owner's key, it could lock the root owner out.
        return state.IsOwner(context) && action.Key != default && !state.IsOwner(action.Key) && !state.IsRemoved(action.Key);
    }

    /// <summary>Sets a person's name and roles.</summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl SetPerson(AccessControl state, PersonSet action)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        return state.With(state.Grants, state._people.Set(action.Person));
    }

    /// <summary>Adds a device to a person. The key loses a role that it had of its own.</summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl AddDevice(AccessControl state, DeviceAdded action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        return state.With(state.Grants.Remove(action.Key), state._people.Add(action.Key, action.Person, context.Source.Peer));
    }

    /// <summary>Locks a key out.</summary>
    [Reducer]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static AccessControl RemoveDevice(AccessControl state, DeviceRemoved action, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(action);
        ArgumentNullException.ThrowIfNull(context);
        return state.With(state.Grants, state._people.Remove(action.Key, context.Source.Peer));
    }

    /// <summary>
    /// Whether persons and devices fit the roles: no added or removed key is an owner, no added key has a grant, and an owner added each
    /// device that is not removed. The reducers preserve this, so only forged or damaged bytes break it.
    /// </summary>
    private bool DevicesFitRoles()
    {
        foreach (var (key, device) in _people.Devices)
        {
            if (OwnRoleOf(key) == AccessRole.Owner || (device.Person != key && Grants.ContainsKey(key))) return false;
            if (!device.IsRemoved && OwnRoleOf(device.By) != AccessRole.Owner) return false;
        }

        return true;
    }
}
