using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// The stored sync status of one log. It is stored under the log's source, because the tabs of a browser share the side store.
/// </summary>
/// <remarks>
/// <c>[has synced, last contact or null, progress or null, [source, sequence, holder, …], last sync, unsent after, restored at,
/// has thrown]</c>. The last four fields may be left out, and the first three of these may be null. Later versions may append fields.
/// </remarks>
/// <param name="HasSynced">Whether the store was up to date once.</param>
/// <param name="LastContact">When the other side last answered.</param>
/// <param name="Progress">The <see cref="RefusalSearch{TState}.Progress"/>; <see langword="null"/> if there was no search.</param>
/// <param name="Marks">How far the other side holds this key's feeds.</param>
internal sealed record SyncRecord(bool HasSynced, DateTimeOffset? LastContact, ulong? Progress, HeldMark[] Marks)
{
    /// <summary>The most marks in one record, which has to fit a value of the side store.</summary>
    public const int MaxMarks = 8192;

    public const string Prefix = "sync/log/";

    private const int Fields = 4, MarkItems = 3, MarkBytes = FieldSize.Source + FieldSize.UInt64 + FieldSize.PeerId;

    /// <summary>When the store was last in sync; <see langword="null"/> if an earlier release has written the record.</summary>
    public DateTimeOffset? LastSync { get; init; }

    /// <inheritdoc cref="OwnFeed.UnsentAfter"/>
    public ulong? UnsentAfter { get; init; }

    /// <inheritdoc cref="SyncAges.RestoredAt"/>
    public DateTimeOffset? RestoredAt { get; init; }

    /// <inheritdoc cref="RefusalSearch{TState}.HasThrown"/>
    public bool HasThrown { get; init; }

    private int AddedFields => this switch
    {
        { HasThrown: true } => 4,
        { RestoredAt: not null } => 3,
        { UnsentAfter: not null } => 2,
        { LastSync: not null } => 1,
        _ => 0,
    };

    public static string KeyOf(Source source) => Prefix + source;

    /// <exception cref="WireFormatException">The bytes are not such a record.</exception>
    public static SyncRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        var added = reader.ReadMessageHeader(Fields);
        var hasSynced = reader.ReadBoolean();
        DateTimeOffset? lastContact = reader.TryReadNull() ? null : reader.ReadDateTimeOffset();
        ulong? progress = reader.TryReadNull() ? null : reader.ReadUInt64();
        var marks = new HeldMark[reader.ReadArrayHeader() / MarkItems];
        for (var i = 0; i < marks.Length; i++) marks[i] = new HeldMark(reader.ReadSource(), reader.ReadUInt64(), reader.ReadPeerId());
        return new SyncRecord(hasSynced, lastContact, progress, marks)
        {
            LastSync = added < 1 || reader.TryReadNull() ? null : reader.ReadDateTimeOffset(),
            UnsentAfter = added < 2 || reader.TryReadNull() ? null : reader.ReadUInt64(),
            RestoredAt = added < 3 || reader.TryReadNull() ? null : reader.ReadDateTimeOffset(),
            HasThrown = added >= 4 && reader.ReadBoolean(),
        };
    }

    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[128 + (Marks.Length * MarkBytes)]);
        writer.WriteArrayHeader(Fields + AddedFields);
        writer.WriteBoolean(HasSynced);
        if (LastContact is { } lastContact) writer.WriteDateTimeOffset(lastContact);
        else writer.WriteNull();
        if (Progress is { } progress) writer.WriteUInt64(progress);
        else writer.WriteNull();
        writer.WriteArrayHeader(Marks.Length * MarkItems);
        foreach (var mark in Marks)
        {
            writer.WriteSource(mark.Source);
            writer.WriteUInt64(mark.Sequence);
            writer.WritePeerId(mark.Holder);
        }

        if (LastSync is { } lastSync) writer.WriteDateTimeOffset(lastSync);
        else if (AddedFields > 1) writer.WriteNull();
        if (UnsentAfter is { } sent) writer.WriteUInt64(sent);
        else if (AddedFields > 2) writer.WriteNull();
        if (RestoredAt is { } restoredAt) writer.WriteDateTimeOffset(restoredAt);
        else if (AddedFields > 3) writer.WriteNull();
        if (HasThrown) writer.WriteBoolean(true);
        return writer.Written.ToArray();
    }
}
