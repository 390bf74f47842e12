using System.Collections.Immutable;
using System.Text.Unicode;
using Scuttlegen.Wire;

namespace Scuttlegen.People;

/// <summary>
/// A user of a store, who may write from several devices. Owners describe a person with <see cref="PersonSet"/>. Guards and reducers get
/// the author of an update from <see cref="AccessControl.PersonOf(ReplayContext)"/>. Immutable, compared by value.
/// </summary>
/// <remarks>The canonical bytes are the array <c>[id, name, [role, …]]</c>.</remarks>
public sealed class Person : IEquatable<Person>, ICborCodec<Person>
{
    // The limits decide which updates can be read, so they never change.
    private const int MaxNameLength = 256;
    private const int MaxRoleLength = 128;
    private const int MaxRoles = 64;

    /// <summary>Describes a person.</summary>
    /// <param name="id">The person's id: the peer id of the person's own key, or any other 32 bytes that are unique.</param>
    /// <param name="name">The name to show, with at most 256 characters. It may be empty.</param>
    /// <param name="roles">At most 64 different roles, each with 1 to 128 characters. Order and repetitions do not matter.</param>
    /// <exception cref="ArgumentNullException"><paramref name="name"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentException">
    /// A limit is exceeded, a string has a lone surrogate, or <paramref name="roles"/> or one of its items has the default value.
    /// </exception>
    public Person(PeerId id, string name, ImmutableArray<string> roles)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (roles.IsDefault) throw new ArgumentException("The roles are missing. Pass [] for a person without roles.", nameof(roles));
        (Id, Name, Roles) = (id, name, [.. roles.Distinct().Order(StringComparer.Ordinal)]);
        if (FindFault("A name", name, 0, MaxNameLength) is { } ofName) throw new ArgumentException(ofName, nameof(name));
        if (Roles.Length > MaxRoles)
            throw new ArgumentException($"A person has at most {MaxRoles} roles, not {Roles.Length}.", nameof(roles));
        foreach (var role in Roles)
        {
            if (FindFault("A role", role ?? "", 1, MaxRoleLength) is { } ofRole) throw new ArgumentException(ofRole, nameof(roles));
        }
    }

    /// <summary>A person that no owner has described.</summary>
    internal Person(PeerId id) => (Id, Name, Roles) = (id, "", []);

    /// <summary>The person's id. <see cref="AccessGranted"/> and <see cref="AccessRevoked"/> take it in place of a key.</summary>
    public PeerId Id { get; }

    /// <summary>The name to show; empty if no owner has set one. It need not be unique.</summary>
    public string Name { get; }

    /// <summary>
    /// The application's own roles, such as "Inspector", in ordinal order. Only your guards give them a meaning. Whether the person may
    /// write at all is decided by its <see cref="AccessRole"/>.
    /// </summary>
    public ImmutableArray<string> Roles { get; }

    /// <summary>Whether <see cref="Roles"/> has this role. Letter case matters.</summary>
    public bool IsInRole(string role) => Roles.Contains(role);

    /// <summary>Whether both values have the same id, name and roles.</summary>
    public bool Equals(Person? other) => other is not null && Id == other.Id && Name == other.Name && Roles.SequenceEqual(other.Roles);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Person);

    /// <inheritdoc/>
    public override int GetHashCode() => Id.GetHashCode();

    /// <summary>The name, or the beginning of the id if the name is empty.</summary>
    public override string ToString() => Name.Length > 0 ? Name : Id.ToString("S", null);

    /// <summary>Whether both values have the same id, name and roles, or both are <see langword="null"/>.</summary>
    public static bool operator ==(Person? left, Person? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether the values differ in id, name or roles, or only one is <see langword="null"/>.</summary>
    public static bool operator !=(Person? left, Person? right) => !(left == right);

    static int ICborCodec<Person>.GetMaxSize(Person value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return value.GetMaxSize();
    }

    static void ICborCodec<Person>.Write(ref CborWriter writer, Person value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(3);
        writer.WritePeerId(value.Id);
        value.WriteNameAndRoles(ref writer);
    }

    static Person ICborCodec<Person>.Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(3);
        return ReadNameAndRoles(ref reader, reader.ReadPeerId());
    }

    /// <summary>The most bytes that the id, the head of an array, the name and the roles take.</summary>
    internal int GetMaxSize()
    {
        var size = FieldSize.PeerId + FieldSize.Small + CborSize.OfText(Name) + FieldSize.UInt8;
        foreach (var role in Roles) size += CborSize.OfText(role);
        return size;
    }

    internal void WriteNameAndRoles(ref CborWriter writer)
    {
        writer.WriteString(Name);
        writer.WriteArrayHeader(Roles.Length);
        foreach (var role in Roles) writer.WriteString(role);
    }

    internal static Person ReadNameAndRoles(ref CborReader reader, PeerId id)
    {
        var start = reader.Position;
        var name = reader.ReadString();
        var count = reader.ReadArrayHeader();
        if (name.Length > MaxNameLength || count > MaxRoles)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, start, $"A person has a name of at most {MaxNameLength} characters, and {MaxRoles} roles");
        }

        var roles = ImmutableArray.CreateBuilder<string>(count);
        for (var previous = ""; roles.Count < count; previous = roles[^1])
        {
            start = reader.Position;
            roles.Add(reader.ReadString());
            if (roles[^1].Length > MaxRoleLength || string.CompareOrdinal(previous, roles[^1]) >= 0)
            {
                throw new WireFormatException(
                    WireFormatError.OutOfRange, start, $"Roles have 1 to {MaxRoleLength} characters, and are in ascending order");
            }
        }

        return new Person(id, name, roles.MoveToImmutable());
    }

    private static string? FindFault(string subject, string text, int shortest, int longest)
    {
        if (text.Length < shortest || text.Length > longest) return $"{subject} has {shortest} to {longest} characters, not {text.Length}.";
        var at = Utf16.IndexOfInvalidSubsequence(text);
        return at < 0 ? null : $"{subject} has a lone surrogate at index {at}.";
    }
}
