using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Records consecutive updates as bytes, and replays such recordings. So a test can repeat what happened in a running store. A recording
/// also holds the state before the updates, and the hash of the state after them.
/// </summary>
/// <remarks>
/// A recording is the CBOR array <c>[version of this format, store id, logical time of the cut or 0, state before, [[kind, version of the
/// application, action, logical time, source, sequence, wall-clock time], …], hash of the state after]</c>. If an update holds several
/// actions, <see cref="GroupCodec"/> writes them. The server's time follows the wall-clock time if they differ.
/// </remarks>
internal static class UpdateRecording
{
    // The version of this format, which is the first item of a recording. A later version gets another number.
    private const int FormatVersion = 1;

    /// <summary>
    /// Records the updates of a history from the place <paramref name="start"/> on. Leaves out local actions, whose sequence is 0, and
    /// updates that this peer ignores, whose kind is <see cref="LogEntry.NoKind"/>.
    /// </summary>
    public static byte[] Record<TState>(History<TState> history, int start, int count)
    {
        var table = history.Table;
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        Span<byte> id = stackalloc byte[StoreId.Size];
        history.Store.CopyTo(id);
        var recorded = Enumerable.Range(start, count)
            .Where(place => history.EntryAt(place) is { Kind: not LogEntry.NoKind, Sequence: > 0 })
            .ToList();
        writer.WriteArrayHeader(6);
        writer.WriteInt32(FormatVersion);
        writer.WriteBytes(id);
        writer.WriteUInt64(history.Cut?.Record.Time ?? 0);
        table.WriteState(history.StateAfter(start), ref writer);
        writer.WriteArrayHeader(recorded.Count);
        var (versions, encoder) = (KindVersions.Of(table), new ActionEncoder<TState>(table));
        foreach (var place in recorded)
        {
            ref readonly var entry = ref history.EntryAt(place);
            var hasServerTime = entry.ServerTime != entry.WallClock;
            writer.WriteArrayHeader(hasServerTime ? 8 : 7);
            writer.WriteString(table.NameOf(entry.Kind));
            if (entry.Action is ActionGroup group)
            {
                writer.WriteInt32(FindVersion(table, versions, [.. group.Parts.Select(static part => part.Kind)]));
                writer.WriteRaw(GroupCodec.Write(group, part => encoder.Encode(table.WithoutVersion(part.Kind), part.Action)));
            }
            else
            {
                writer.WriteInt32(FindVersion(table, versions, [entry.Kind]));
                table.Write(table.WithoutVersion(entry.Kind), entry.Action!, ref writer);
            }

            writer.WriteUInt64(entry.Time);
            writer.WriteSource(history[place].Source);
            writer.WriteUInt64(entry.Sequence);
            writer.WriteInt64(entry.WallClock);
            if (hasServerTime) writer.WriteInt64(entry.ServerTime);
        }

        writer.WriteBytes(Hash(table, history.StateAfter(start + count)));
        return writer.Written.ToArray();
    }

    /// <summary>Applies recorded updates with the reducers of this build.</summary>
    /// <returns>The states before and after the updates, and whether the state after them equals the recorded one.</returns>
    /// <exception cref="WireFormatException">
    /// The bytes are not a recording, or its state or one of its actions does not fit the types of this build.
    /// </exception>
    public static (TState Before, TState After, bool IsAsRecorded) Replay<TState>(ReplayTable<TState> table, ReadOnlySpan<byte> recording)
    {
        var reader = new CborReader(recording);
        reader.ReadArrayHeader(6);
        if (reader.ReadInt32() != FormatVersion)
            throw new WireFormatException(WireFormatError.OutOfRange, 0, "A later version of Scuttlegen has made this recording");
        var store = reader.ReadStoreId();
        var sources = new SourceTable();
        var context = new ReplayContext(store, sources) { CutTime = reader.ReadUInt64() };
        var before = table.ReadState(ref reader);
        var versions = KindVersions.Of(table);
        var kinds = table.Kinds.ToDictionary(static name => name, name => table.Kinds.IndexOf(name));
        var entries = new LogEntry[reader.ReadArrayHeader()];
        for (var i = 0; i < entries.Length; i++)
        {
            var fields = reader.ReadArrayHeader();
            if (fields is not (7 or 8))
                throw new WireFormatException(WireFormatError.OutOfRange, reader.Position, "An update has 7 or 8 fields");
            var (kind, action) = ReadAction(table, kinds, versions, ref reader);
            var time = reader.ReadUInt64();
            var source = sources.GetOrAdd(reader.ReadSource());
            entries[i] = new LogEntry(action, kind, time, reader.ReadUInt64(), reader.ReadInt64(), source);
            if (fields == 8) entries[i] = entries[i] with { ServerTime = reader.ReadInt64() };
        }

        var after = before;
        ReplayLog<TState>.Fold(table, entries, ref after, context);
        return (before, after, reader.ReadBytes().SequenceEqual(Hash(table, after)));
    }

    private static (int Kind, object Action) ReadAction<TState>(
        ReplayTable<TState> table, Dictionary<string, int> kinds, KindVersions? versions, ref CborReader reader)
    {
        var start = reader.Position;
        var name = reader.ReadString();
        var version = reader.ReadInt32();
        if (name == ActionGroup.Kind)
        {
            table.HasGroups = true;
            var group = GroupCodec.Read(table, kinds, reader.SkipValue(), out var unknown) ?? throw IsUnknown(unknown!);
            return (ActionGroup.KindIndex, GroupCodec.Join(table, group.Parts, versions, version));
        }

        if (!kinds.TryGetValue(name, out var kind)) throw IsUnknown(name);
        return (versions?.IndexOf(kind, version) ?? kind, table.Read(kind, ref reader));

        WireFormatException IsUnknown(string kind) =>
            new(WireFormatError.OutOfRange, start, $"The store does not know the kind '{kind}' any more");
    }

    /// <summary>
    /// Finds a version of the application to record for an update: one for which a replay gives the update's actions the same kind indices
    /// (<paramref name="kinds"/>) again. The index of a kind depends on the version if the store treats updates of certain versions
    /// differently, for example with another reducer (<see cref="KindVersions"/>). The version that really wrote the update cannot be
    /// recorded, because a log entry does not name it.
    /// </summary>
    private static int FindVersion<TState>(ReplayTable<TState> table, KindVersions? versions, int[] kinds)
    {
        if (versions is null) return table.ApplicationVersion;

        // Try only the current version, version 1, and the versions at which the index of a kind can change. Each of the VersionedKinds
        // applies to a range of versions, so these are the first version of each range and, if the range ends, the one after it.
        var changes = table.VersionedKinds.SelectMany(
            static kind => kind.Last == int.MaxValue ? new[] { kind.First } : [kind.First, kind.Last + 1]);
        return new[] { table.ApplicationVersion, 1 }.Concat(changes)
            .First(version => kinds.All(kind => versions.IndexOf(table.WithoutVersion(kind), version) == kind));
    }

    private static byte[] Hash<TState>(ReplayTable<TState> table, TState state)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        table.WriteState(state, ref writer);
        return SHA256.HashData(writer.Written);
    }
}
