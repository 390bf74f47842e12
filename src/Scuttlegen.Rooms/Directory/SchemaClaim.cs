namespace Scuttlegen.Rooms;

/// <summary>
/// The table <c>room_kind</c>, which keeps a second kind of rooms out of a schema. Kinds that already have logs in one schema stay, and
/// tell their rooms apart by the store ids of these logs.
/// </summary>
/// <param name="database">The database.</param>
/// <param name="store">The name of this host's store.</param>
/// <param name="hasOwner">Whether the genesis of a room is part of its store id.</param>
internal sealed class SchemaClaim(Database database, string store, bool hasOwner)
{
    private const string ListKinds = "SELECT name FROM room_kind";
    private const int NamesPerQuery = 500;

    /// <exception cref="InvalidOperationException">The schema belongs to another kind.</exception>
    public async Task TakeAsync(RoomList rooms)
    {
        if (!database.CanBeShared) return;
        if ((await database.QueryAsync(ListKinds, static row => row.GetString(0)).ConfigureAwait(false)).Contains(store)) return;
        var (hasOwnLogs, hasOtherLogs) = await SurveyAsync(rooms).ConfigureAwait(false);
        await database.InTransactionAsync([nameof(SchemaClaim)], async connection =>
        {
            var others = await connection.QueryAsync($"{ListKinds} WHERE name <> @0", static row => row.GetString(0), store)
                .ConfigureAwait(false);
            if (!hasOwnLogs && (hasOtherLogs || others is not [])) throw Refuse(others);
            return await connection.ExecuteAsync("INSERT INTO room_kind VALUES (@0) ON CONFLICT DO NOTHING", store).ConfigureAwait(false);
        }).ConfigureAwait(false);
    }

    /// <summary>Those of some rooms whose logs belong to another kind.</summary>
    public async Task<HashSet<string>> FindForeignAsync(params List<string> names) => database.CanBeShared
        ? [.. (await FindLogsAsync(names).ConfigureAwait(false)).Where(static log => !log.IsOwn).Select(static log => log.Room)]
        : [];

    private async Task<(bool HasOwn, bool HasOthers)> SurveyAsync(RoomList rooms)
    {
        var (after, hasOthers) = ("", false);
        while (await rooms.FindNamesAsync(after, NamesPerQuery).ConfigureAwait(false) is [.., var last] names)
        {
            var logs = await FindLogsAsync(names).ConfigureAwait(false);
            if (logs.Exists(static log => log.IsOwn)) return (true, hasOthers);
            (after, hasOthers) = (last, hasOthers || logs is not []);
        }

        return (false, hasOthers);
    }

    private Task<List<(string Room, bool IsOwn)>> FindLogsAsync(List<string> names) => database.QueryAsync(
        $"SELECT name, genesis, store FROM room JOIN log ON log.room = name WHERE name IN ({Statements.ListOf(names.Count)})",
        row => (row.GetString(0), new StoreId((byte[])row[2]) == IdOf(row.GetString(0), (byte[])row[1])),
        [.. names]);

    private StoreId IdOf(string room, byte[] genesis) =>
        hasOwner ? StoreId.Create(store, room, Genesis.FromBytes(genesis)) : StoreId.Create(store, room);

    private InvalidOperationException Refuse(List<string> others) => new(
        $"The schema holds the rooms of {(others is [var other, ..] ? $"the store '{other}'" : "another store")}, not of '{store}'. "
        + "Pass each kind of rooms its own schema in UsePostgres. If you have renamed the store, set its old Name in [GossipStore].");
}
