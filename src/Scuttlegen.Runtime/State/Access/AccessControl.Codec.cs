using System.Collections.Immutable;
using Scuttlegen.People;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// The CBOR codec. The canonical bytes are the array <c>[root owner or null, default role, {peer: [role, by]}, minimum version]</c>, where
/// <c>by</c> is the peer that gave the role. The peers are in ascending order. The minimum version is left out if it is 1. Once there is a
/// person or a device, the array has the minimum version in any case, and then the two maps of the <see cref="PeopleTable"/>.
/// </content>
public sealed partial class AccessControl : ICborCodec<AccessControl>
{
    // The head of the array, the root owner, and the default role.
    private const int MaxHeadBytes = FieldSize.Small + FieldSize.PeerId + FieldSize.Small;

    // The peer, the head of an array, the role, and the peer that gave it.
    private const int MaxGrantBytes = FieldSize.PeerId + FieldSize.Small + FieldSize.Small + FieldSize.PeerId;
    private const int RequiredFields = 3;
    private const int FieldsWithVersion = 4;
    private const int FieldsWithPlaces = 5;
    private const int FieldsWithPeople = 6;
    private const int AllFields = 7;

    static int ICborCodec<AccessControl>.GetMaxSize(AccessControl value)
    {
        ArgumentNullException.ThrowIfNull(value);

        var grants = checked(CborSize.OfHead(value.Grants.Count) + (value.Grants.Count * MaxGrantBytes));
        return checked(MaxHeadBytes + grants + FieldSize.UInt32 + value._people.GetMaxSize() + (value._places?.GetMaxSize() ?? 0));
    }

    static void ICborCodec<AccessControl>.Write(ref CborWriter writer, AccessControl value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var fields = (HasPeople: !value._people.IsEmpty, HasPlaces: value._places is not null) switch
        {
            (true, true) => AllFields,
            (true, false) => FieldsWithPeople,
            (false, true) => FieldsWithPlaces,
            (false, false) => value.MinimumVersion > 1 ? FieldsWithVersion : RequiredFields,
        };
        writer.WriteArrayHeader(fields);
        if (value.RootOwner is { } owner) writer.WritePeerId(owner);
        else writer.WriteNull();
        writer.WriteUInt32((uint)value.DefaultRole);
        writer.WriteMapHeader(value.Grants.Count);
        foreach (var (peer, grant) in value.Grants)
        {
            writer.WritePeerId(peer);
            writer.WriteArrayHeader(2);
            writer.WriteUInt32((uint)grant.Role);
            writer.WritePeerId(grant.By);
        }

        if (fields > RequiredFields) writer.WriteUInt32((uint)value.MinimumVersion);
        if (!value._people.IsEmpty) value._people.Write(ref writer);
        value._places?.Write(ref writer);
    }

    static AccessControl ICborCodec<AccessControl>.Read(ref CborReader reader)
    {
        var start = reader.Position;
        var fields = reader.ReadArrayHeader();
        if (fields is < RequiredFields or > AllFields)
            throw new WireFormatException(WireFormatError.OutOfRange, start, $"An access control has 3 to 7 fields, not {fields}");
        reader.Enter();
        PeerId? owner = reader.TryReadNull() ? null : reader.ReadPeerId();
        var defaultRole = AccessRoles.Read(ref reader, AccessRole.Writer);
        var grants = ReadGrants(ref reader);
        var minimumVersion = fields == RequiredFields ? 1 : ReadMinimumVersion(ref reader, fields == FieldsWithVersion ? 2u : 1u);
        var people = fields >= FieldsWithPeople ? PeopleTable.Read(ref reader) : PeopleTable.Empty;
        var places = fields is FieldsWithPlaces or AllFields ? RefusedPlaces.Read(ref reader) : null;
        reader.Leave();
        var read = new AccessControl(owner, defaultRole, grants, people, places, minimumVersion);
        if (!read.IsTree())
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, start, "Some roles were not given by the root owner or by an owner below it");
        }

        return read.DevicesFitRoles()
            ? read
            : throw new WireFormatException(WireFormatError.OutOfRange, start, "A device has a role of its own, or no owner added it");
    }

    private static int ReadMinimumVersion(ref CborReader reader, uint lowest)
    {
        var start = reader.Position;
        var version = reader.ReadUInt64();
        return version >= lowest && version <= int.MaxValue
            ? (int)version
            : throw new WireFormatException(
                WireFormatError.OutOfRange, start, $"A minimum version in the bytes is from {lowest} to {int.MaxValue}, not {version}");
    }

    private static ImmutableSortedDictionary<PeerId, AccessGrant> ReadGrants(ref CborReader reader)
    {
        var count = reader.ReadMapHeader();
        reader.Enter();
        var grants = NoGrants.ToBuilder();
        ReadOnlySpan<byte> previous = default;
        for (var i = 0; i < count; i++)
        {
            var start = reader.Position;
            var peer = reader.ReadPeerId();
            reader.RequireAscending(start, ref previous);
            reader.ReadArrayHeader(2);
            grants.Add(peer, new AccessGrant(AccessRoles.Read(ref reader, AccessRole.Owner), reader.ReadPeerId()));
        }

        reader.Leave();
        return grants.ToImmutable();
    }

    /// <summary>
    /// Whether every role was given by the root owner, or by an owner whose own role goes back to the root owner in the same way. The
    /// reducers preserve this, so only forged or damaged bytes break it. Each owner is visited once, so the check takes O(n log n).
    /// </summary>
    private bool IsTree()
    {
        // Without a root owner, nobody may have a role. The root owner itself must have no grant, because nobody gave it its role.
        if (RootOwner is not { } root) return DefaultRole == AccessRole.None && Grants.IsEmpty && _people.IsEmpty;
        if (Grants.ContainsKey(root)) return false;
        var underRoot = new HashSet<PeerId> { root };
        var path = new List<PeerId>();
        foreach (var (_, grant) in Grants)
        {
            if (grant.Role == AccessRole.None) continue;
            path.Clear();
            for (var owner = grant.By; !underRoot.Contains(owner); owner = Grants[owner].By)
            {
                // Either a peer that is not an owner gave the role, or the path runs in a cycle: it has more steps than there are peers.
                if (!Grants.TryGetValue(owner, out var above) || above.Role != AccessRole.Owner || path.Count > Grants.Count) return false;
                path.Add(owner);
            }

            underRoot.UnionWith(path);
        }

        return true;
    }
}
