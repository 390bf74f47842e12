using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Scuttlegen.Rooms;

/// <summary>
/// A room refreshes after its own edits anyway, so their notes are only for other rooms. The released table has no column for that.
/// So the second half of such a note's id is a hash of the first half and of the room.
/// </summary>
internal static class NoteIds
{
    private const int Half = 8;

    private static readonly ConditionalWeakTable<IDbContextTransaction, Origin> Edits = [];

    public static void MarkAsEdit(IDbContextTransaction transaction, Type state, string room) =>
        Edits.AddOrUpdate(transaction, new Origin(state, room));

    public static Guid Create(DbContext db, Type state) =>
        db.Database.CurrentTransaction is { } transaction && Edits.TryGetValue(transaction, out var origin) && origin.State == state
            ? WithRoom(Guid.NewGuid(), origin.Room)
            : Guid.NewGuid();

    public static bool IsNewsFor(MirrorNote note, string room) => note.Id != WithRoom(note.Id, room);

    private static Guid WithRoom(Guid id, string room)
    {
        var bytes = id.ToByteArray();
        SHA256.HashData([.. bytes.AsSpan(0, Half), .. Encoding.UTF8.GetBytes(room)]).AsSpan(0, Half).CopyTo(bytes.AsSpan(Half));

        // With the bits of its variant, it stays a valid UUID.
        bytes[Half] = (byte)((bytes[Half] & 0x3F) | 0x80);
        return new Guid(bytes);
    }

    private sealed record Origin(Type State, string Room);
}
