using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Tables;

public sealed class PostgresTableTests(PostgreSqlServer server) : TableTests
{
    private protected override Reading[] Refused =>
    [
        new(10, "a\0b"),
        new(11, "far too long"),
        new(12, "\ud800"),
        new(13, Time: DateTimeOffset.UnixEpoch.ToOffset(TimeSpan.FromHours(1))),
    ];

    private protected override async Task<ShopDatabase> CreateAsync()
    {
        var database = await server.CreateDatabaseAsync();
        return new ShopDatabase(options => options.UseNpgsql(database, static npgsql => npgsql.EnableRetryOnFailure()));
    }
}
