using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Reads an <see cref="AccessRole"/> from CBOR.</summary>
internal static class AccessRoles
{
    /// <summary>Reads a role.</summary>
    /// <param name="reader">The reader, at the start of the role.</param>
    /// <param name="highest">The highest role that is valid at this place.</param>
    /// <exception cref="WireFormatException">The role is unknown, or higher than <paramref name="highest"/>.</exception>
    public static AccessRole Read(ref CborReader reader, AccessRole highest)
    {
        var start = reader.Position;
        var role = reader.ReadUInt32();
        return role <= (uint)highest
            ? (AccessRole)role
            : throw new WireFormatException(
                WireFormatError.OutOfRange, start, $"The role {role} is not valid here: the highest is {(uint)highest}");
    }
}
