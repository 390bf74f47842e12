using System.Buffers;
using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Reads and writes the payload of an update of several actions. It is a CBOR array with one pair for each action, and at least two pairs:
/// <c>[[kind, payload], [kind, payload], …]</c>. Peers that do not know this format keep and relay the update, and apply none of the
/// actions.
/// </summary>
internal static class GroupCodec
{
    /// <summary>The number of items in the array of one action: its kind and its payload.</summary>
    public const int PartItems = 2;

    // The most bytes that the pair of one action takes besides its payload: its array header, its kind, and the heads of kind and payload.
    private const int MaxPartHead = FieldSize.Small + FieldSize.StringHead + WireLimits.MaxKindBytes + FieldSize.StringHead;

    /// <summary>Writes several actions.</summary>
    /// <param name="group">The actions.</param>
    /// <param name="encode">Encodes one action. The result need not be valid after the next call.</param>
    /// <returns>The payload.</returns>
    /// <exception cref="ActionRefusedException">The payload would be too large for an update.</exception>
    public static byte[] Write(ActionGroup group, Func<GroupPart, ReadOnlySpan<byte>> encode)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(WireLimits.MaxPayloadBytes + MaxPartHead);
        try
        {
            var writer = new CborWriter(buffer);
            writer.WriteArrayHeader(group.Count);
            foreach (var part in group.Parts)
            {
                var payload = encode(part);
                if (writer.Length + payload.Length > WireLimits.MaxPayloadBytes) throw TooLarge(group);
                writer.WriteArrayHeader(PartItems);
                writer.WriteString(part.KindName);
                writer.WriteBytes(payload);
            }

            return writer.Length <= WireLimits.MaxPayloadBytes ? writer.Written.ToArray() : throw TooLarge(group);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>Reads several actions.</summary>
    /// <param name="table">Decodes the actions.</param>
    /// <param name="kinds">The index of each kind that the store knows.</param>
    /// <param name="payload">The payload.</param>
    /// <param name="unknown">Receives the first kind that the store does not know; <see langword="null"/> if it knows all.</param>
    /// <param name="skipped">Called with the kind of each action that has members which this version does not know.</param>
    /// <returns>The actions; <see langword="null"/> if the store does not know all of their kinds.</returns>
    /// <exception cref="WireFormatException">The payload is not canonical, or an action cannot be decoded as its kind.</exception>
    public static ActionGroup? Read<TState>(
        ReplayTable<TState> table,
        IReadOnlyDictionary<string, int> kinds,
        ReadOnlySpan<byte> payload,
        out string? unknown,
        Action<int>? skipped = null)
    {
        unknown = null;
        var reader = new CborReader(payload);
        var count = reader.ReadArrayHeader();
        if (count < 2) throw Invalid(0, $"An update of several actions holds at least two, not {count}");
        var parts = ImmutableArray.CreateBuilder<GroupPart>(count);
        for (var i = 0; i < count; i++)
        {
            reader.ReadArrayHeader(PartItems);
            var start = reader.Position;
            var name = reader.ReadString();

            // Refuse a name that is empty, reserved or too long. Reserved names begin with $. The kind of a group is one of them, so a
            // group cannot hold another group. The length is measured with the CBOR head of the name, which takes at most 2 bytes.
            if (name.Length == 0 || name[0] == '$' || reader.Position - start > WireLimits.MaxKindBytes + 2)
                throw Invalid(start, $"'{name}' cannot be the kind of an action in a group");
            var part = reader.ReadBytes();
            if (!kinds.TryGetValue(name, out var kind)) unknown ??= name;
            if (unknown is not null) continue;
            var partReader = new CborReader(part);
            var action = (IGossipAction)table.Read(kind, ref partReader);
            partReader.EnsureEnd();
            if (partReader.HasSkippedMembers) skipped?.Invoke(kind);
            parts.Add(new GroupPart(kind, table.Kinds[kind], action));
        }

        reader.EnsureEnd();
        return unknown is null ? Join(table, parts.MoveToImmutable()) : null;
    }

    /// <summary>Creates a group from decoded actions.</summary>
    /// <param name="table">Knows which slices the actions read and write.</param>
    /// <param name="parts">The actions.</param>
    /// <param name="versions">
    /// Selects the reducers and guards for each action, if they depend on the version of the application that wrote it;
    /// <see langword="null"/> if they are the same for all versions.
    /// </param>
    /// <param name="version">The version of the application that wrote the actions.</param>
    public static ActionGroup Join<TState>(
        ReplayTable<TState> table, ImmutableArray<GroupPart> parts, KindVersions? versions = null, int version = 0)
    {
        if (versions is not null) parts = [.. parts.Select(part => part with { Kind = versions.IndexOf(part.Kind, version) })];
        var (reads, writes) = (0UL, 0UL);
        foreach (var part in parts) (reads, writes) = (reads | table.Facts[part.Kind].Reads, writes | table.Facts[part.Kind].Writes);

        // The actions take effect together or not at all. So the effect of each action depends on all slices that any of them reads or
        // writes, and the group counts as reading all of these.
        return new ActionGroup(parts, new KindFacts(reads | writes, writes));
    }

    private static ActionRefusedException TooLarge(ActionGroup group) => new(
        ActionGroup.Kind,
        $"The {group.Count} actions have more than {WireLimits.MaxPayloadBytes} bytes together, which is the most that one update holds. "
            + "Dispatch fewer actions at once, or add large content as an attachment.",
        InvalidValue.LargeAction);

    private static WireFormatException Invalid(int offset, string detail) => new(WireFormatError.OutOfRange, offset, detail);
}
