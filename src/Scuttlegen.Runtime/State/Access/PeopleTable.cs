using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.People;

/// <summary>A key that was added to a person, or removed.</summary>
/// <param name="Person">The person's id; the key itself if it was removed and never added.</param>
/// <param name="By">The owner that added the key, or its successor. For a key that was never added, the owner that removed it.</param>
/// <param name="IsRemoved">Whether the key is locked out.</param>
internal readonly record struct Device(PeerId Person, PeerId By, bool IsRemoved);

/// <summary>
/// The persons and devices of an <see cref="AccessControl"/>. No person is a device of another person, so one look-up leads from a key to
/// its person. The canonical bytes are two maps in ascending order: <c>{id: [name, roles]}</c> and <c>{key: [person, by, is removed]}</c>.
/// </summary>
internal sealed class PeopleTable(ImmutableSortedDictionary<PeerId, Person> persons, ImmutableSortedDictionary<PeerId, Device> devices)
{
    // The key, the head of an array, the person, the owner, and the flag.
    private const int MaxDeviceBytes = FieldSize.PeerId + FieldSize.Small + FieldSize.PeerId + FieldSize.PeerId + FieldSize.Small;

    public static PeopleTable Empty { get; } =
        new(ImmutableSortedDictionary<PeerId, Person>.Empty, ImmutableSortedDictionary<PeerId, Device>.Empty);

    public ImmutableSortedDictionary<PeerId, Person> Persons => persons;

    public ImmutableSortedDictionary<PeerId, Device> Devices => devices;

    public bool IsEmpty => persons.IsEmpty && devices.IsEmpty;

    public PeerId PersonIdOf(PeerId key) => devices.TryGetValue(key, out var device) ? device.Person : key;

    /// <summary>Whether the key was ever added to a person.</summary>
    public bool WasAdded(PeerId key) => PersonIdOf(key) != key;

    public bool MayBePerson(PeerId id) => id != default && !WasAdded(id);

    public PeopleTable Set(Person person) => new(persons.SetItem(person.Id, person), devices);

    public PeopleTable Add(PeerId key, PeerId person, PeerId by) => new(
        persons.ContainsKey(person) ? persons : persons.Add(person, new Person(person)),
        devices.Add(key, new Device(person, by, IsRemoved: false)));

    public PeopleTable Remove(PeerId key, PeerId by) => new(
        persons,
        devices.SetItem(key, devices.TryGetValue(key, out var added) ? added with { IsRemoved = true } : new(key, by, IsRemoved: true)));

    /// <summary>Returns a copy in which the devices that <paramref name="from"/> added count as added by <paramref name="to"/>.</summary>
    public PeopleTable Inherit(PeerId from, PeerId to)
    {
        var changed = devices;
        foreach (var (key, device) in devices)
        {
            if (!device.IsRemoved && device.By == from) changed = changed.SetItem(key, device with { By = to });
        }

        return new(persons, changed);
    }

    public bool HasSameEntries(PeopleTable other) => persons.SequenceEqual(other.Persons) && devices.SequenceEqual(other.Devices);

    public int GetMaxSize()
    {
        var size = checked(CborSize.OfHead(persons.Count) + CborSize.OfHead(devices.Count) + (devices.Count * MaxDeviceBytes));
        foreach (var (_, person) in persons) size = checked(size + person.GetMaxSize());
        return size;
    }

    public void Write(ref CborWriter writer)
    {
        writer.WriteMapHeader(persons.Count);
        foreach (var (id, person) in persons)
        {
            writer.WritePeerId(id);
            writer.WriteArrayHeader(2);
            person.WriteNameAndRoles(ref writer);
        }

        writer.WriteMapHeader(devices.Count);
        foreach (var (key, device) in devices)
        {
            writer.WritePeerId(key);
            writer.WriteArrayHeader(3);
            writer.WritePeerId(device.Person);
            writer.WritePeerId(device.By);
            writer.WriteBoolean(device.IsRemoved);
        }
    }

    /// <summary>Reads a table that has entries. An empty table is never written.</summary>
    public static PeopleTable Read(ref CborReader reader)
    {
        var start = reader.Position;
        var read = new PeopleTable(ReadPersons(ref reader), ReadDevices(ref reader));
        if (read.IsEmpty) throw new WireFormatException(WireFormatError.OutOfRange, start, "Persons and devices are left out if empty");
        foreach (var (key, device) in read.Devices)
        {
            if (device.Person == key ? !device.IsRemoved : !read.Persons.ContainsKey(device.Person) || read.Persons.ContainsKey(key))
                throw new WireFormatException(WireFormatError.OutOfRange, start, "A device has no person, or is a person itself");
        }

        return read;
    }

    private static ImmutableSortedDictionary<PeerId, Person> ReadPersons(ref CborReader reader)
    {
        var read = Empty.Persons.ToBuilder();
        ReadOnlySpan<byte> previous = default;
        for (var left = reader.ReadMapHeader(); left > 0; left--)
        {
            var start = reader.Position;
            var id = reader.ReadPeerId();
            reader.RequireAscending(start, ref previous);
            reader.ReadArrayHeader(2);
            read.Add(id, Person.ReadNameAndRoles(ref reader, id));
        }

        return read.ToImmutable();
    }

    private static ImmutableSortedDictionary<PeerId, Device> ReadDevices(ref CborReader reader)
    {
        var read = Empty.Devices.ToBuilder();
        ReadOnlySpan<byte> previous = default;
        for (var left = reader.ReadMapHeader(); left > 0; left--)
        {
            var start = reader.Position;
            var key = reader.ReadPeerId();
            reader.RequireAscending(start, ref previous);
            reader.ReadArrayHeader(3);
            read.Add(key, new Device(reader.ReadPeerId(), reader.ReadPeerId(), reader.ReadBoolean()));
        }

        return read.ToImmutable();
    }
}
