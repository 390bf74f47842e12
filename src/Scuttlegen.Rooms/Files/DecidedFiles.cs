using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>The table <c>decided_file</c>: the files that accepted decisions may have named in the application's database.</summary>
internal sealed class DecidedFiles(Database database)
{
    public async Task AddAsync(string room, IEnumerable<Attachment> files)
    {
        foreach (var file in files)
        {
            await database.ExecuteAsync(
                "INSERT INTO decided_file SELECT name, @1 FROM room WHERE name = @0 ON CONFLICT DO NOTHING", room, file.ToString())
                .ConfigureAwait(false);
        }
    }

    public Task<List<Attachment>> ListAsync(string room) => database.QueryAsync(
        "SELECT reference FROM decided_file WHERE room = @0", static row => Attachment.Parse(row.GetString(0), provider: null), room);
}
