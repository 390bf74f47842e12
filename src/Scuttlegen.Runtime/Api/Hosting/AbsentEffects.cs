using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Reports the effects that this build lacks, if they had unfinished work when they were removed or renamed. The first opening without an
/// effect decides that, and stores it as the CBOR array <c>[position of the cursor, found at or null]</c>.
/// </summary>
internal sealed class AbsentEffects(IKeyValueStorage storage)
{
    /// <summary>Begins the <see cref="Backlog.Consumer"/> of a report.</summary>
    public const string IdPrefix = "absent/";

    private const string NotePrefix = "effect-absent/";

    private ImmutableDictionary<string, Note> _reported = [];

    public IEnumerable<Backlog> Backlogs =>
        from each in Volatile.Read(ref _reported).OrderBy(static each => each.Key, StringComparer.Ordinal)
        let problem = $"The effect '{each.Key}' was removed or renamed before it had finished its work. "
            + "Register it again under that name. Or make up for what it has not done, and then call SkipAsync."
        select new Backlog(IdPrefix + each.Key, DateTimeOffset.FromUnixTimeMilliseconds(each.Value.FoundAt!.Value), problem, true)
        {
            Key = KeyOf(each.Key, each.Value),
        };

    /// <summary>Call this before the opening confirms anything.</summary>
    /// <param name="cursors">The stored cursors of the absent effects.</param>
    /// <param name="isUnfinished">Says whether an effect that was present in the last opening has left work.</param>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    public async Task ReviewAsync(Dictionary<string, EffectCursor> cursors, Func<string, EffectCursor, bool> isUnfinished, long now)
    {
        foreach (var (name, cursor) in cursors)
        {
            // If the cursor has moved since the note, the effect has been back meanwhile.
            var note = await ReadAsync(name).ConfigureAwait(false);
            if (note?.Position != cursor.Position)
                await WriteAsync(name, note = new Note(cursor.Position, isUnfinished(name, cursor) ? now : null)).ConfigureAwait(false);
            if (note.FoundAt is not null) _reported = _reported.Add(name, note);
        }
    }

    /// <summary>Deletes the note about an effect that is back, if the listed keys have one.</summary>
    public async Task NoteBackAsync(string name, IReadOnlyList<string> keys)
    {
        if (keys.Contains(NoteKeyOf(name))) await storage.DeleteValueAsync(NoteKeyOf(name)).ConfigureAwait(false);
    }

    /// <summary>Ends a report. If the effect comes back, it still goes on where it was.</summary>
    /// <returns>Whether a report had this key.</returns>
    public async Task<bool> TryDismissAsync(string key)
    {
        if (Volatile.Read(ref _reported).FirstOrDefault(each => KeyOf(each.Key, each.Value) == key) is not ({ } name, var note))
            return false;
        await WriteAsync(name, note with { FoundAt = null }).ConfigureAwait(false);
        return ImmutableInterlocked.TryRemove(ref _reported, name, out _);
    }

    private static string NoteKeyOf(string name) => NotePrefix + Uri.EscapeDataString(name);

    private static string KeyOf(string name, Note note) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{NoteKeyOf(name)} {note.Position:x16}")), 0, 16);

    private async Task<Note?> ReadAsync(string name)
    {
        if (await storage.ReadValueAsync(NoteKeyOf(name)).ConfigureAwait(false) is not { } bytes) return null;
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(2);
        return new Note(reader.ReadUInt64(), reader.TryReadNull() ? null : BatchHeader.ReadWallClock(ref reader));
    }

    private ValueTask WriteAsync(string name, Note note)
    {
        var writer = new CborWriter(stackalloc byte[FieldSize.Small + (2 * FieldSize.UInt64)]);
        writer.WriteArrayHeader(2);
        writer.WriteUInt64(note.Position);
        if (note.FoundAt is { } foundAt) writer.WriteInt64(foundAt);
        else writer.WriteNull();
        return storage.WriteValueAsync(NoteKeyOf(name), writer.Written.ToArray());
    }

    private sealed record Note(ulong Position, long? FoundAt);
}
