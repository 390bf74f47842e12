using System.Collections.Immutable;
using System.Text;

namespace Scuttlegen.Rooms;

/// <summary>What a user may do in a room. The host writes it into the room's <see cref="AccessControl"/>, where guards read it.</summary>
public sealed record RoomAccess
{
    /// <summary>Describes a user's access.</summary>
    /// <param name="role">
    /// <see cref="AccessRole.Writer"/> or <see cref="AccessRole.Reader"/>. Only the host owns a room, so give administrators one of
    /// <paramref name="roles"/>.
    /// </param>
    /// <param name="name">The name that all members see, with at most 256 characters.</param>
    /// <param name="roles">The application's own roles, such as "Inspector": at most 64, each with 1 to 128 characters.</param>
    /// <exception cref="ArgumentException">The role is another one, or a limit is exceeded.</exception>
    public RoomAccess(AccessRole role, string name, params IEnumerable<string> roles)
    {
        if (role is not (AccessRole.Reader or AccessRole.Writer))
            throw new ArgumentOutOfRangeException(nameof(role), role, "A user is a Reader or a Writer. Return null to keep the user out.");
        (Role, Name, Roles) = (role, name, new People.Person(default, name, [.. roles]).Roles);
    }

    /// <summary>Whether the user may write, or only read.</summary>
    public AccessRole Role { get; }

    /// <summary>The name that all members see.</summary>
    public string Name { get; }

    /// <summary>The application's own roles, in ordinal order.</summary>
    public ImmutableArray<string> Roles { get; }

    /// <summary>Whether both values have the same role, name and roles.</summary>
    public bool Equals(RoomAccess? other) =>
        other is not null && Role == other.Role && Name == other.Name && Roles.SequenceEqual(other.Roles);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Role, Name, Roles.Length);

    private bool PrintMembers(StringBuilder builder)
    {
        builder.Append("Role = ").Append(Role).Append(", Name = ").Append(Name).Append(", Roles = [").AppendJoin(", ", Roles).Append(']');
        return true;
    }
}
